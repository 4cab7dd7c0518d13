# Three nodes of your broker, reachable only inside the cluster.
# tag::service[]
apiVersion: v1
kind: Service
metadata: {name: my-broker-1}
spec:
  selector: {statefulset.kubernetes.io/pod-name: my-broker-1}
  publishNotReadyAddresses: true
  ports: [{name: clients, port: 9092}, {name: voters, port: 9093}]
# end::service[]
---
apiVersion: v1
kind: Service
metadata: {name: my-broker-2}
spec:
  selector: {statefulset.kubernetes.io/pod-name: my-broker-2}
  publishNotReadyAddresses: true
  ports: [{name: clients, port: 9092}, {name: voters, port: 9093}]
---
apiVersion: v1
kind: Service
metadata: {name: my-broker-3}
spec:
  selector: {statefulset.kubernetes.io/pod-name: my-broker-3}
  publishNotReadyAddresses: true
  ports: [{name: clients, port: 9092}, {name: voters, port: 9093}]
---
# tag::nodes[]
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: my-broker}
spec:
  replicas: 3                          # must match the voters below
  ordinals: {start: 1}
  podManagementPolicy: Parallel        # no pod waits for another to start
  selector: {matchLabels: {app: my-broker}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 1Gi}}
  # end::nodes[]
  # tag::pod[]
  template:
    metadata: {labels: {app: my-broker}}
    spec:
      automountServiceAccountToken: false
      securityContext: {runAsNonRoot: true, runAsUser: 10001, runAsGroup: 10001, fsGroup: 10001}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector: {matchLabels: {app: my-broker}}
      containers:
        - name: broker
          image: my-broker:1
          imagePullPolicy: Never       # you load the image yourself
          volumeMounts: [{name: data, mountPath: /data}]
          resources: {requests: {cpu: 250m}, limits: {memory: 512Mi}}
          readinessProbe: {tcpSocket: {port: 9092}, initialDelaySeconds: 15, periodSeconds: 2}
          # end::pod[]
          # tag::start[]
          env:
            - name: ID
              valueFrom:
                fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}
            - name: SETTINGS
              value: |
                node.id=$(ID)
                listeners=PLAINTEXT://0.0.0.0:9092,CONTROLLER://0.0.0.0:9093
                advertised.listeners=PLAINTEXT://my-broker-$(ID):9092
                log.dirs=/data/node
                controller.quorum.voters=1@my-broker-1:9093,2@my-broker-2:9093,3@my-broker-3:9093
          command:
            - sh
            - -c
            - |
              # getent exits with 2 while a name is unknown
              while getent hosts my-broker-1 my-broker-2 my-broker-3; [ $? = 2 ]; do sleep 1; done
              echo "$SETTINGS" > /tmp/node.properties
              exec java -Xmx256m -jar /opt/my-broker.jar /tmp/node.properties
          # end::start[]
---
# tag::budget[]
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: my-broker}
spec:
  minAvailable: 2
  selector: {matchLabels: {app: my-broker}}
# end::budget[]
