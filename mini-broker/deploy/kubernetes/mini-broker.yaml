---
# Source: mini-broker/templates/disruption.yaml
# While machines are drained, at most one node is missing. The others are a majority, so the cluster goes on.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: mini-broker
  labels:
    app.kubernetes.io/name: mini-broker
    app.kubernetes.io/instance: mini-broker
    app.kubernetes.io/version: "27-SNAPSHOT"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: mini-broker-0.1.0
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: mini-broker
      app.kubernetes.io/instance: mini-broker

---
# Source: mini-broker/templates/serviceaccount.yaml
# The broker never talks to Kubernetes, so its container gets no token. The account has no rights, except with rackLabel.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: mini-broker
  labels:
    app.kubernetes.io/name: mini-broker
    app.kubernetes.io/instance: mini-broker
    app.kubernetes.io/version: "27-SNAPSHOT"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: mini-broker-0.1.0
automountServiceAccountToken: false

---
# Source: mini-broker/templates/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: mini-broker
  labels:
    app.kubernetes.io/name: mini-broker
    app.kubernetes.io/instance: mini-broker
    app.kubernetes.io/version: "27-SNAPSHOT"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: mini-broker-0.1.0
data:
  # the same for all nodes; node.id and advertised.listeners are variables of each pod
  server.properties: |
    process.roles=broker,controller
    log.dirs=/var/lib/mini-broker

    # All interfaces: the address of a pod is not known before it starts, and 127.0.0.1 cannot be reached from outside of the pod.
    listeners=PLAINTEXT://0.0.0.0:9092,CONTROLLER://0.0.0.0:9093
    controller.quorum.voters=0@mini-broker-0.mini-broker:9093,1@mini-broker-1.mini-broker:9093,2@mini-broker-2.mini-broker:9093
    controller.listener.names=CONTROLLER
    listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,OUTSIDE:PLAINTEXT
    inter.broker.listener.name=PLAINTEXT
    controller.quorum.first.election.unanimous=true
    default.replication.factor=3
    min.insync.replicas=2
    offsets.topic.replication.factor=3

---
# Source: mini-broker/templates/services.yaml
# Gives each pod a name in DNS, also before it is ready: a node becomes ready only after it has found the others by these names.
apiVersion: v1
kind: Service
metadata:
  name: mini-broker
  labels:
    app.kubernetes.io/name: mini-broker
    app.kubernetes.io/instance: mini-broker
    app.kubernetes.io/version: "27-SNAPSHOT"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: mini-broker-0.1.0
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: mini-broker
    app.kubernetes.io/instance: mini-broker
  ports:
    - name: clients
      port: 9092
    - name: quorum
      port: 9093

---
# Source: mini-broker/templates/statefulset.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: mini-broker
  labels:
    app.kubernetes.io/name: mini-broker
    app.kubernetes.io/instance: mini-broker
    app.kubernetes.io/version: "27-SNAPSHOT"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: mini-broker-0.1.0
spec:
  replicas: 3
  serviceName: mini-broker
  # all at once, because the first node waits for a majority; updates are still done one by one
  podManagementPolicy: Parallel
  minReadySeconds: 20
  selector:
    matchLabels:
      app.kubernetes.io/name: mini-broker
      app.kubernetes.io/instance: mini-broker
  template:
    metadata:
      labels:
        app.kubernetes.io/name: mini-broker
        app.kubernetes.io/instance: mini-broker
        app.kubernetes.io/version: "27-SNAPSHOT"
      annotations:
        # a changed configuration restarts the nodes, one by one
        checksum/config: 55bb5165b5e411fc7655f8100bb59768ea9781ce49c37879764679ae67f21c39
        # so does each upgrade, because the image may have been rebuilt under the same name
        mini-broker/revision: "1"
    spec:
      serviceAccountName: mini-broker
      automountServiceAccountToken: false
      # otherwise a service with the name "kafka" would add variables such as KAFKA_PORT, and the broker would read them as settings
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      terminationGracePeriodSeconds: 60
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: mini-broker
                    app.kubernetes.io/instance: mini-broker
      # also over the zones of a cloud, as far as possible
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: mini-broker
              app.kubernetes.io/instance: mini-broker
      containers:
        - name: broker
          image: "mini-broker:latest"
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 250m
              memory: 1Gi
          # An operator creates this config map to confirm that a volume is lost. Unlike a new setting, that restarts no pod.
          envFrom:
            - configMapRef:
                name: mini-broker-repair
                optional: true
          env:
            - name: KAFKA_NODE_ID
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: KAFKA_ADVERTISED_LISTENERS
              value: "PLAINTEXT://$(POD_NAME).mini-broker.$(POD_NAMESPACE).svc:9092"
          ports:
            - name: clients
              containerPort: 9092
            - name: quorum
              containerPort: 9093
          # Port 9093 answers soon after the start, even if the other nodes are missing. So neither of the first two probes
          # stops a node that waits for a majority, or one that recovers its logs.
          startupProbe:
            exec:
              command: [env, -i, /opt/java/bin/java, "@probe", "9093"]
            periodSeconds: 3
            timeoutSeconds: 10
            failureThreshold: 40
          livenessProbe:
            exec:
              command: [env, -i, /opt/java/bin/java, "@probe", "9093"]
            periodSeconds: 20
            timeoutSeconds: 10
            failureThreshold: 6
          # Ready means in contact with the controller, and caught up. Updates and drains wait for that, but clients do not.
          readinessProbe:
            exec:
              command: [env, -i, PROBE_READY=true, /opt/java/bin/java, "@probe", "9092"]
            # until then, DNS may give the other nodes the address of the previous pod
            initialDelaySeconds: 35
            periodSeconds: 5
            timeoutSeconds: 10
            failureThreshold: 1
          volumeMounts:
            - name: data
              mountPath: /var/lib/mini-broker
            - name: config
              mountPath: /mnt/shared/config
              readOnly: true
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: config
          configMap:
            name: mini-broker
        # the codecs of kafka-clients put their native code here
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 10Gi
