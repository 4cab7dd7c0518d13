# Three brokers on Kubernetes. This file has a namespace of its own; a line with --- begins the next object.
# Each broker runs in a pod of its own: mini-broker-0, mini-broker-1 and mini-broker-2.

apiVersion: v1
kind: Namespace
metadata:
  name: fleet
---
# A headless service (clusterIP: None) gives each pod a name in DNS: POD.mini-broker
apiVersion: v1
kind: Service
metadata:
  namespace: fleet
  name: mini-broker
spec:
  clusterIP: None
  publishNotReadyAddresses: true        # the brokers must find each other before they are ready
  selector:
    app: mini-broker
  ports:
    - name: clients
      port: 9092
    - name: quorum
      port: 9093
---
# The settings that all brokers share. The image turns KAFKA_NODE_ID into node.id, as Kafka's own image does.
apiVersion: v1
kind: ConfigMap
metadata:
  namespace: fleet
  name: mini-broker
data:
  KAFKA_PROCESS_ROLES: broker,controller
  KAFKA_CONTROLLER_QUORUM_VOTERS: 0@mini-broker-0.mini-broker:9093,1@mini-broker-1.mini-broker.fleet.svc:9093,2@mini-broker-2.mini-broker:9093
  KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
  KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:9092,CONTROLLER://0.0.0.0:9093
  KAFKA_LOG_DIRS: /var/lib/mini-broker
  KAFKA_DEFAULT_REPLICATION_FACTOR: "3"
  KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: "3"
  KAFKA_MIN_INSYNC_REPLICAS: "2"
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  namespace: fleet
  name: mini-broker
spec:
  replicas: 3
  serviceName: mini-broker
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app: mini-broker
  template:                             # each pod is made from this
    metadata:
      labels:
        app: mini-broker
    spec:
      terminationGracePeriodSeconds: 60
      securityContext:
        fsGroup: 10001                  # so that the broker, which is not root, may write to its disk
      affinity:
        podAntiAffinity:                # no two brokers on the same machine
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app: mini-broker
      containers:
        - name: broker
          image: mini-broker
          imagePullPolicy: IfNotPresent
          envFrom:
            - configMapRef:
                name: mini-broker
          env:
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: KAFKA_NODE_ID
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: KAFKA_ADVERTISED_LISTENERS
              value: PLAINTEXT://$(POD_NAME).mini-broker.$(POD_NAMESPACE).svc.cluster.local:9092
          ports:
            - name: clients
              containerPort: 9092
            - name: quorum
              containerPort: 9093
          livenessProbe:
            exec:
              command: [java, "@probe", "9093"]
            periodSeconds: 20
            timeoutSeconds: 10
            failureThreshold: 6
          readinessProbe:
            exec:
              command: [java, "@probe", "--ready", "9092"]
            initialDelaySeconds: 35
            periodSeconds: 10
            timeoutSeconds: 10
          volumeMounts:
            - name: data
              mountPath: /var/lib/mini-broker
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 10Gi
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  namespace: fleet
  name: mini-broker
spec:
  selector:
    matchLabels:
      app: mini-broker
  maxUnavailable: 1
