{{- $name := include "mini-broker.name" . -}}
{{- $many := gt (int .Values.replicas) 1 -}}
{{- $outside := ne .Values.outside.type "None" -}}
{{- $coordination := include "mini-broker.coordination" . | fromYaml -}}
{{- $existing := lookup "apps/v1" "StatefulSet" .Release.Namespace $name -}}
{{- $file := lookup "v1" "ConfigMap" .Release.Namespace $name | dig "data" "server.properties" "" -}}
{{- if and $file (ne (regexMatch "(?m)^coordination=zookeeper" $file) $coordination.usesZooKeeper) -}}
{{- fail (printf "coordination: the cluster uses %s, and its metadata cannot be moved. Keep that value, or create a new cluster and copy the topics" ($coordination.usesZooKeeper | ternary "raft" "zookeeper")) -}}
{{- end -}}
{{- if and $existing $coordination.usesZooKeeper -}}
{{- if ne (contains (printf "=%s-0." (include "mini-broker.zookeeper.name" .)) $file) $coordination.startsZooKeeper | and $file -}}
{{- fail (printf "zookeeper.connect: the metadata cannot be moved to or from the chart's own servers. The cluster has %s" (regexFind "zookeeper.connect=.*" $file)) -}}
{{- else if lt (int .Values.replicas) (int $existing.spec.replicas) -}}
{{- fail (printf "replicas: the cluster has %v brokers, and the chart removes none, because their partitions would lose replicas" $existing.spec.replicas) -}}
{{- end -}}
{{- else if $existing -}}
{{- /* while nodes with the old and the new list of voters run together, each list could elect a leader of its own */ -}}
{{- $voters := empty $file | ternary (int $existing.spec.replicas) (regexFind "controller.quorum.voters=.*" $file | splitList "," | len) -}}
{{- if ne (int $existing.spec.replicas) $voters -}}
{{- fail (printf "replicas: the cluster has %d nodes, but was scaled to %v. Scale it back with \"kubectl scale statefulset %s --namespace %s --replicas=%[1]d\", and upgrade again" $voters $existing.spec.replicas $name .Release.Namespace) -}}
{{- else if ne (int .Values.replicas) $voters -}}
{{- fail (printf "replicas: the cluster has %d nodes, and their number cannot change; create a new cluster and copy the topics" $voters) -}}
{{- end -}}
{{- end -}}
{{- /* Kubernetes would reject the StatefulSet, but only after the config map has named directories that no pod has */ -}}
{{- $volumes := include "mini-broker.volumes" . | fromJsonArray -}}
{{- if $existing -}}
{{- $before := list -}}
{{- range $existing.spec.volumeClaimTemplates }}{{ $before = append $before .metadata.name }}{{ end -}}
{{- $after := list -}}
{{- range $volumes }}{{ $after = append $after .name }}{{ end -}}
{{- if not (deepEqual $before $after) -}}
{{- fail (printf "storage.more: the nodes have the volumes %v, and a StatefulSet cannot change them. First run \"kubectl delete statefulset %s --namespace %s --cascade=orphan\", which keeps all pods and their data, and upgrade again. Then delete the pods one at a time, beginning with %s-0" $before $name .Release.Namespace $name) -}}
{{- end -}}
{{- end -}}
{{- $security := include "mini-broker.security" . | fromYaml -}}
{{- include "mini-broker.checkSecrets" . -}}
{{- /* the first node with the other protocol would never become ready, so the update would not reach the others */ -}}
{{- if and $existing $many (ne (toJson $existing.spec.template.spec | contains "NODE_PASSWORD") $security.everywhere) -}}
{{- fail (printf "security: nodes with and without TLS cannot talk to each other, so all of them must stop. First run \"kubectl delete statefulset %s --namespace %s --cascade=foreground\", which keeps the data, and upgrade again.%s" $name .Release.Namespace ($security.everywhere | ternary " Or add --set security.inside=PLAINTEXT, which protects only the ports for clients outside, and needs no stop" "")) -}}
{{- end -}}
{{- /* env -i: the options of the broker's JVM are in variables, and would also apply to the probe's */ -}}
{{- $probe := print `env, -i, /opt/java/bin/java, "@probe"` ($security.everywhere | ternary ", --tls" "") -}}
{{- $metrics := dig "metrics" "enabled" false .Values.AsMap -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels: {{- include "mini-broker.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.replicas }}
  serviceName: {{ $name }}
  # all at once, because the first node waits for a majority; updates are still done one by one
  podManagementPolicy: Parallel
  minReadySeconds: {{ toJson .Values.minReadySeconds }}
  selector:
    matchLabels: {{- include "mini-broker.selector" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "mini-broker.podLabels" . | nindent 8 }}
      annotations:
        # a changed configuration restarts the nodes, one by one
        checksum/config: {{ (include (print $.Template.BasePath "/configmap.yaml") . | fromYaml).data | toYaml | sha256sum }}
        {{- if include "mini-broker.isLatest" . }}
        # so does each upgrade, because the image may have been rebuilt under the same name
        mini-broker/revision: {{ .Release.Revision | quote }}
        {{- end }}
        {{- $annotations := $metrics | ternary (dict "prometheus.io/scrape" "true" "prometheus.io/port" "9404") dict }}
        {{- range $key, $value := mergeOverwrite $annotations (.Values.podAnnotations | default dict) }}
        {{ quote $key }}: {{ kindIs "string" $value | ternary $value (toJson $value) | quote }}
        {{- end }}
    spec:
      {{- include "mini-broker.podSpec" . | nindent 6 }}
      terminationGracePeriodSeconds: {{ toJson .Values.terminationGracePeriodSeconds }}
      {{- include "mini-broker.placement" (dict "Values" .Values "selector" (include "mini-broker.selector" .)) | trim | nindent 6 }}
      {{- with .Values.rackLabel }}
      # Copies the settings, and adds broker.rack. Only this container gets a token.
      initContainers:
        - name: rack
          {{- include "mini-broker.container" $ | nindent 10 }}
          command: [java, -cp, tools, deploy.Rack, $(MACHINE), {{ quote . }}, /mnt/rack, /mnt/shared/config]
          env:
            - name: MACHINE
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
          volumeMounts:
            - {name: rack, mountPath: /mnt/rack}
            - {name: config, mountPath: /mnt/shared/config}
      {{- end }}
      containers:
        - name: broker
          {{- include "mini-broker.container" . | nindent 10 }}
          {{- if $metrics }}
          command: [java, "@jvm.options", "@metrics", "@broker"]
          {{- end }}
          # An operator creates this config map to confirm that a volume is lost. Unlike a new setting, that restarts no pod.
          envFrom:
            - configMapRef:
                name: {{ $name }}-repair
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
            {{- $advertised := printf "%s://$(POD_NAME).%s.$(POD_NAMESPACE).svc:9092" $security.listener $name }}
            {{- if $outside }}
            - name: HOST_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.hostIP
            {{- $port := eq .Values.outside.type "NodePort" | ternary (printf "%d$(KAFKA_NODE_ID)" (div .Values.outside.firstNodePort 10)) "9094" }}
            {{- $advertised = printf "%s,OUTSIDE://%s:%s" $advertised .Values.outside.host $port }}
            {{- end }}
            - name: KAFKA_ADVERTISED_LISTENERS
              value: {{ $advertised | quote }}
            {{- if $security.secret }}
            {{- include "mini-broker.securityVariables" . | trim | nindent 12 }}
            {{- end }}
            {{- with .Values.javaOptions }}
            - name: JDK_JAVA_OPTIONS
              value: {{ . | quote }}
            {{- end }}
          ports:
            - name: clients
              containerPort: 9092
            - name: quorum
              containerPort: 9093
            {{- if $metrics }}
            - name: metrics
              containerPort: 9404
            {{- end }}
            {{- if $outside }}
            - name: outside
              containerPort: 9094
            {{- end }}
          {{- if $coordination.hasQuorum }}
          # Port 9093 answers soon after the start, even if the other nodes are missing. So neither of the first two probes
          # stops a node that waits for a majority, or one that recovers its logs.
          startupProbe:
            exec:
              command: [{{ $probe }}, "9093"]
            periodSeconds: 3
            timeoutSeconds: 10
            failureThreshold: 40
          livenessProbe:
            exec:
              command: [{{ $probe }}, "9093"]
            periodSeconds: 20
            timeoutSeconds: 10
            failureThreshold: 6
          {{- else }}
          # Without a quorum, there is only port 9092. It answers after all logs were recovered, which may take long after a crash.
          startupProbe:
            exec:
              command: [{{ $probe }}, "9092"]
            periodSeconds: 3
            timeoutSeconds: 10
            failureThreshold: 1200
          livenessProbe:
            exec:
              command: [{{ $probe }}, "9092"]
            periodSeconds: 20
            timeoutSeconds: 10
            failureThreshold: 6
          {{- end }}
          # Ready means in contact with the controller, and caught up. Updates and drains wait for that, but clients do not.
          readinessProbe:
            exec:
              command: [{{ $probe | replace "-i," "-i, PROBE_READY=true," }}, "9092"]
            {{- if $many }}
            # until then, DNS may give the other nodes the address of the previous pod
            initialDelaySeconds: {{ include "mini-broker.readinessDelay" . }}
            {{- end }}
            periodSeconds: 5
            timeoutSeconds: 10
            failureThreshold: 1
          volumeMounts:
            {{- range $volumes }}
            - name: {{ .name }}
              mountPath: {{ .path }}
            {{- end }}
            - name: config
              mountPath: /mnt/shared/config
              readOnly: true
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: config
          {{- if .Values.rackLabel }}
          emptyDir: {}
        - name: rack
          projected:
            sources:
              - configMap: {name: {{ $name }}}
              - configMap: {name: kube-root-ca.crt}
              - serviceAccountToken: {path: token, expirationSeconds: 600}
          {{- else }}
          configMap:
            name: {{ $name }}
          {{- end }}
        # the codecs of kafka-clients put their native code here
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    {{- range $volumes }}
    - metadata:
        name: {{ .name }}
      spec:
        accessModes: [ReadWriteOnce]
        {{- if not (kindIs "invalid" .className) }}
        storageClassName: {{ .className | quote }}
        {{- end }}
        resources:
          requests:
            storage: {{ .size }}
    {{- end }}
