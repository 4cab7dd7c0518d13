{{/*
The name of all objects: mini-broker, or mini-broker-RELEASE. Kubernetes adds up to 11 characters for pods and revisions, and
allows 63 without dots. A name that had to be changed gets a hash, so that two releases never share one.
*/}}
{{- define "mini-broker.name" -}}
{{- $wanted := hasPrefix "mini-broker" .Release.Name | ternary .Release.Name (printf "mini-broker-%s" .Release.Name) -}}
{{- $name := $wanted | replace "." "-" | trunc 50 -}}
{{- if eq $name $wanted -}}
{{- $name -}}
{{- else -}}
{{- printf "%s-%s" ($name | trunc 41 | trimSuffix "-") (sha256sum $wanted | trunc 8) -}}
{{- end -}}
{{- end -}}

{{- define "mini-broker.selector" -}}
app.kubernetes.io/name: mini-broker
app.kubernetes.io/instance: {{ include "mini-broker.name" . }}
{{- end -}}

{{- define "mini-broker.podLabels" -}}
{{ include "mini-broker.selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
{{- end -}}

{{/* Not for pods: a new version of the chart would restart them, even if nothing else has changed. */}}
{{- define "mini-broker.labels" -}}
{{ include "mini-broker.podLabels" . }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" | trunc 63 | trimAll "-_." }}
{{- end -}}

{{/* The volumes of each node, as a JSON list. The first one keeps its name and its path, whatever is added. */}}
{{- define "mini-broker.volumes" -}}
{{- $first := dict "name" "data" "path" "/var/lib/mini-broker" "size" .Values.storage.size "className" .Values.storage.className -}}
{{- $volumes := list $first -}}
{{- $names := list -}}
{{- range .Values.storage.more -}}
{{- if has .name $names -}}
{{- fail (printf "storage.more: two volumes have the name %s" .name) -}}
{{- end -}}
{{- $names = append $names .name -}}
{{- $volume := dict "name" (printf "data-%s" .name) "path" (printf "/var/lib/mini-broker-%s" .name) -}}
{{- $_ := set $volume "size" (.size | default $first.size) -}}
{{- $_ := set $volume "className" (hasKey . "className" | ternary .className $first.className) -}}
{{- $volumes = append $volumes $volume -}}
{{- end -}}
{{- toJson $volumes -}}
{{- end -}}

{{/*
The value of a setting in a properties file. Helm reads each number of a values file as a float, which is exact up to 2^53; the
largest long, which often means "no limit", becomes 2^63. In a text, the escapes of properties files keep their meaning, and any
other backslash is doubled, because Java would drop it.
*/}}
{{- define "mini-broker.property" -}}
{{- if kindIs "string" .value -}}
{{- $text := regexReplaceAll `(\\[\\nrtf=: ]|\\u[[:xdigit:]]{4})|(\\)` (trimSuffix "\n" .value) "${1}${2}${2}" -}}
{{- regexReplaceAll `\r?\n` $text `\n` -}}
{{- else if eq (toJson .value) "9223372036854776000" -}}
9223372036854775807
{{- else if and (kindIs "float64" .value) (ge .value 9007199254740992.0) (regexMatch `\d{15}[1-9]|e` (toJson .value)) -}}
{{- fail (printf "settings: Helm rounds a number as large as that of %s; put it in quotes" .name) -}}
{{- else -}}
{{- toJson .value -}}
{{- end -}}
{{- end -}}

{{/* Not empty if the image has the tag "latest" or none, so that its name stays the same when it is rebuilt. */}}
{{- define "mini-broker.isLatest" -}}
{{- if regexMatch `^[^:]+(:latest)?$` (base .Values.image) }}true{{ end -}}
{{- end -}}

{{/* What all pods have in common. */}}
{{- define "mini-broker.podSpec" -}}
serviceAccountName: {{ include "mini-broker.name" . }}
automountServiceAccountToken: false
# otherwise a service with the name "kafka" would add variables such as KAFKA_PORT, and the broker would read them as settings
enableServiceLinks: false
securityContext:
  runAsNonRoot: true
  {{- if not .Values.platformChoosesUser }}
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  {{- end }}
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile:
    type: RuntimeDefault
{{- range $field := list "imagePullSecrets" "nodeSelector" "tolerations" }}
{{- with get $.Values.AsMap $field }}
{{ $field }}: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}
{{- end -}}

{{/* Keeps the pods of one StatefulSet apart. It takes their "selector", and the "Values". */}}
{{- define "mini-broker.placement" -}}
{{- with .Values.priorityClassName }}
priorityClassName: {{ quote . }}
{{- end }}
affinity:
  podAntiAffinity:
    {{- if eq .Values.antiAffinity "required" }}
    requiredDuringSchedulingIgnoredDuringExecution:
      - topologyKey: kubernetes.io/hostname
        labelSelector:
          matchLabels: {{- .selector | nindent 12 }}
    {{- else }}
    preferredDuringSchedulingIgnoredDuringExecution:
      - weight: 100
        podAffinityTerm:
          topologyKey: kubernetes.io/hostname
          labelSelector:
            matchLabels: {{- .selector | nindent 14 }}
    {{- end }}
# also over the zones of a cloud, as far as possible
topologySpreadConstraints:
  - topologyKey: topology.kubernetes.io/zone
    maxSkew: 1
    whenUnsatisfiable: ScheduleAnyway
    labelSelector:
      matchLabels: {{- .selector | nindent 8 }}
{{- end -}}

{{/* What all containers have in common. */}}
{{- define "mini-broker.container" -}}
image: {{ .Values.image | quote }}
imagePullPolicy: {{ .Values.imagePullPolicy }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop: [ALL]
{{- /* Kubernetes rejects a request above the limit, so each of the two is the default of the other */}}
{{- $resources := .Values.resources | default dict }}
{{- $limit := coalesce (dig "limits" "memory" "" $resources) (dig "requests" "memory" "" $resources) "1Gi" }}
{{- $memory := dict "limits" (dict "memory" $limit) "requests" (dict "memory" (dig "requests" "memory" $limit $resources)) }}
resources: {{- merge (deepCopy $resources) $memory | toYaml | nindent 2 }}
{{- end -}}

{{/* Seconds before the first readiness probe. Before 1.34, Kubernetes ignores minReadySeconds if pods are started in parallel. */}}
{{- define "mini-broker.readinessDelay" -}}
{{- $pause := semverCompare "<1.34.0-0" .Capabilities.KubeVersion.Version | ternary .Values.minReadySeconds 0 -}}
{{- dig "readinessDelaySeconds" 35 .Values.AsMap | add $pause -}}
{{- end }}
