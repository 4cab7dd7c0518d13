# Three brokers on Kubernetes. This file describes five objects; a line with --- begins the next one.
# Each broker runs in a pod of its own: mini-broker-0, mini-broker-1 and mini-broker-2.

# Clients connect to this service first.
apiVersion: v1
kind: Service
metadata:
  name: mini-broker
spec:
  selector:
    app: mini-broker
  ports:
    - port: 9092
---
# A headless service (clusterIP: None) gives each pod a name in DNS: POD.brokers
apiVersion: v1
kind: Service
metadata:
  name: brokers
spec:
  clusterIP: None
  publishNotReadyAddresses: true        # the brokers must find each other before they are ready
  selector:
    app: mini-broker
  ports:
    - name: clients
      port: 9092
    - name: controller
      port: 9093
---
# The settings that all brokers share. The image turns KAFKA_NODE_ID into node.id, as Kafka's own image does.
apiVersion: v1
kind: ConfigMap
metadata:
  name: mini-broker
data:
  service: brokers
  KAFKA_PROCESS_ROLES: broker,controller
  KAFKA_CONTROLLER_QUORUM_VOTERS: 0@mini-broker-0.brokers:9093,1@mini-broker-1.brokers:9093,2@mini-broker-2.brokers:9093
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
  name: mini-broker
spec:
  replicas: 3
  updateStrategy:
    rollingUpdate:
      maxUnavailable: 1
  serviceName: brokers
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app: mini-broker
  template:                             # each pod is made from this
    metadata:
      labels:
        env: test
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
        - name: tools
          image: mini-broker
          command: [sleep, infinity]
        - name: broker
          image: mini-broker
          imagePullPolicy: IfNotPresent
          envFrom:
            - configMapRef:
                name: mini-broker
          env:
            - name: SERVICE
              valueFrom:
                configMapKeyRef: {name: mini-broker, key: service}
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: KAFKA_NODE_ID
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: KAFKA_ADVERTISED_LISTENERS
              value: >
                PLAINTEXT://$(POD_NAME).$(SERVICE):9092
          ports:
            - name: clients
              containerPort: 9092
            - name: controller
              containerPort: 9093
          startupProbe:
            tcpSocket:
              port: controller
            failureThreshold: 30
          livenessProbe:
            exec:
              command: [/opt/java/bin/java, "@/opt/mini-broker/probe", "9093"]
            periodSeconds: 20
            timeoutSeconds: 10
            failureThreshold: 6
          readinessProbe:
            exec:
              command:
                - sh
                - -c
                - |
                  java @probe --ready 9093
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
  name: mini-broker
spec:
  selector:
    matchExpressions:
      - {key: app, operator: In, values: [mini-broker]}
  maxUnavailable: 1
