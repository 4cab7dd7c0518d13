# The service that counts readings. It needs the secret "kafka" and the topics: see topics.yaml.
# tag::set[]
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: counts
spec:
  replicas: 3
  serviceName: counts
  podManagementPolicy: Parallel          # updates still go one by one
  selector:
    matchLabels: {app: counts}
  # tag::volume[]
  volumeClaimTemplates:
    - metadata: {name: state}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 5Gi}
  # end::volume[]
  template:
    metadata:
      labels: {app: counts}
    spec:
      terminationGracePeriodSeconds: 60
      containers:
        - name: counts
          image: shipping:1
          envFrom:
            - secretRef: {name: kafka}   # the address, and perhaps a login
          env:
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            # taking over
            # tag::taking-over[]
            - {name: LEAVE_GROUP, value: "true"}
            - {name: KAFKA_GROUP_INSTANCE_ID, value: $(POD_NAME)}
            - {name: KAFKA_HEARTBEAT_INTERVAL_MS, value: "1000"}
            - {name: KAFKA_NUM_STANDBY_REPLICAS, value: "2"}
            - {name: KAFKA_PROBING_REBALANCE_INTERVAL_MS, value: "60000"}
            # end::taking-over[]
            # a broker that falls silent
            - {name: KAFKA_REQUEST_TIMEOUT_MS, value: "10000"}
            - {name: KAFKA_PRODUCER_TRANSACTION_TIMEOUT_MS, value: "35000"}
            - {name: KAFKA_ADMIN_METADATA_MAX_AGE_MS, value: "10000"}
            # state
            - {name: KAFKA_STATE_DIR, value: /state/streams}
            - {name: KAFKA_ENABLE_TRANSACTIONAL_STATESTORES, value: "true"}
            # queries
            - {name: KAFKA_APPLICATION_SERVER, value: "$(POD_IP):8080"}
            - {name: KAFKA_DEFAULT_INTERACTIVE_QUERY_ISOLATION_LEVEL, value: READ_COMMITTED}
            - {name: HTTP_INTERFACE, value: 0.0.0.0}
            # memory
            - {name: JDK_JAVA_OPTIONS, value: -Xmx256m}
            - {name: ROCKSDB_MB, value: "128"}
          resources:
            requests: {cpu: 250m, memory: 768Mi}
            limits: {memory: 768Mi}
          startupProbe: {httpGet: {path: /alive, port: 8080}, periodSeconds: 2, timeoutSeconds: 5, failureThreshold: 150}
          livenessProbe: {httpGet: {path: /alive, port: 8080}, periodSeconds: 10, timeoutSeconds: 5, failureThreshold: 6}
          readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 5, timeoutSeconds: 5}
          volumeMounts:
            - {name: state, mountPath: /state}
            - {name: tmp, mountPath: /tmp}
          # end::set[]
          lifecycle:
            preStop:
              exec: {command: [sleep, "3"]}          # until the Service sends no more queries to this pod
          terminationMessagePolicy: FallbackToLogsOnError
          securityContext:
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
      volumes:
        - {name: tmp, emptyDir: {}}
      securityContext:
        runAsNonRoot: true
        fsGroup: 10001                   # a new volume belongs to root
        seccompProfile: {type: RuntimeDefault}
      enableServiceLinks: false          # a Service named "kafka" would add variables that look like our settings
      automountServiceAccountToken: false
      # A standby on the same machine fails together with its task.
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app: counts}
      # So does one in the same zone. Not a second constraint: on machines without a zone, that would disable the first one.
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: topology.kubernetes.io/zone
                labelSelector:
                  matchLabels: {app: counts}
---
# Leads to any ready pod. Queries need no login, so do not publish it outside of the cluster.
apiVersion: v1
kind: Service
metadata:
  name: counts
spec:
  selector: {app: counts}
  ports:
    - {name: http, port: 8080}
---
# A drain stops the next pod only when the previous one has caught up.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: counts
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: counts}
