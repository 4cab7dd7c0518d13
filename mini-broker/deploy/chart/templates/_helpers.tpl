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
