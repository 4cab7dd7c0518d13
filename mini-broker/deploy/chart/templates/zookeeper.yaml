{{- if (include "mini-broker.coordination" . | fromYaml).startsZooKeeper -}}
{{- $name := include "mini-broker.zookeeper.name" . -}}
{{- $selector := printf "app.kubernetes.io/name: zookeeper\napp.kubernetes.io/instance: %s" $name -}}
{{- $labels := merge (fromYaml $selector) (omit (include "mini-broker.labels" . | fromYaml) "app.kubernetes.io/version") | toYaml -}}
{{- $container := dict "Values" (merge (dict "imagePullPolicy" "IfNotPresent") .Values.zookeeper) -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
  labels: {{- $labels | nindent 4 }}
data:
  zoo.cfg: |
    dataDir=/data
    clientPort=2181
    tickTime=2000
    initLimit=5
    syncLimit=2
    autopurge.purgeInterval=1
    admin.enableServer=false
    4lw.commands.whitelist=ruok,srvr
    # a new pod's own name may not lead to it yet
    quorumListenOnAllIPs=true
    {{- range $index := until 3 }}
    server.{{ add1 $index }}={{ $name }}-{{ $index }}.{{ $name }}:2888:3888
    {{- end }}
  start.sh: | {{- .Files.Get "start-zookeeper.sh" | trim | nindent 4 }}
---
# As for the brokers: the servers need each other's names to become ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels: {{- $labels | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- $selector | nindent 4 }}
  ports:
    - {name: clients, port: 2181}
    - {name: empty, port: 2182}
    - {name: followers, port: 2888}
    - {name: election, port: 3888}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
  labels: {{- $labels | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- $selector | nindent 6 }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels: {{- $labels | nindent 4 }}
spec:
  replicas: 3
  serviceName: {{ $name }}
  podManagementPolicy: Parallel
  minReadySeconds: {{ toJson .Values.minReadySeconds }}
  selector:
    matchLabels: {{- $selector | nindent 6 }}
  template:
    metadata:
      labels: {{- $selector | nindent 8 }}
    spec:
      {{- include "mini-broker.podSpec" . | nindent 6 }}
      {{- include "mini-broker.placement" (dict "Values" .Values "selector" $selector) | trim | nindent 6 }}
      containers:
        - name: zookeeper
          {{- include "mini-broker.container" $container | nindent 10 }}
          command: [sh, /mnt/config/start.sh]
          env:
            - {name: SERVICE, value: {{ $name }}}
            - name: INDEX
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
          ports:
            - {name: clients, containerPort: 2181}
          # A server answers "ruok" even without a majority, but has a mode only while it leads or follows.
          startupProbe:
            exec:
              command: [sh, -c, echo ruok | nc -w 5 127.0.0.1 2181 | grep imok]
            periodSeconds: 3
            timeoutSeconds: 10
            failureThreshold: 1200
          livenessProbe:
            exec:
              command: [sh, -c, echo ruok | nc -w 5 127.0.0.1 2181 | grep imok]
            periodSeconds: 20
            timeoutSeconds: 10
            failureThreshold: 6
          readinessProbe:
            exec:
              command: [sh, -c, echo srvr | nc -w 5 127.0.0.1 2181 | grep Mode]
            initialDelaySeconds: {{ include "mini-broker.readinessDelay" . }}
            periodSeconds: 5
            timeoutSeconds: 10
            failureThreshold: 1
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: config, mountPath: /mnt/config, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: config, configMap: {name: {{ $name }}}}
        - {name: tmp, emptyDir: {}}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- if not (kindIs "invalid" .Values.storage.className) }}
        storageClassName: {{ .Values.storage.className | quote }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.zookeeper.storageSize }}
{{- if (include "mini-broker.security" . | fromYaml).hasPolicy }}
---
# ZooKeeper asks for no login, so only its own servers and the brokers may reach it.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}
  labels: {{- $labels | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- $selector | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {{- $selector | nindent 14 }}
    - ports: [{port: 2181}]
      from:
        - podSelector:
            matchLabels: {{- include "mini-broker.selector" . | nindent 14 }}
{{- end }}
{{- end }}
