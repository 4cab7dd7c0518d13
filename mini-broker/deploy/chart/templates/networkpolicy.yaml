{{- if (include "mini-broker.security" . | fromYaml).hasPolicy -}}
{{- $clients := dig "networkPolicy" "clients" (list (dict "podSelector" dict)) .Values.AsMap -}}
{{- $scrapers := dig "networkPolicy" "metrics" (list (dict "namespaceSelector" dict)) .Values.AsMap -}}
# A rule without "from" is for everybody, so an empty list in the values gives no rule.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "mini-broker.name" . }}
  labels: {{- include "mini-broker.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "mini-broker.selector" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: 9092}, {port: 9093}]
      from:
        - podSelector:
            matchLabels: {{- include "mini-broker.selector" . | nindent 14 }}
    {{- with $clients }}
    - ports: [{port: 9092}]
      from: {{- toYaml . | nindent 8 }}
    {{- end }}
    {{- if and $scrapers (dig "metrics" "enabled" false .Values.AsMap) }}
    - ports: [{port: 9404}]
      from: {{- toYaml $scrapers | nindent 8 }}
    {{- end }}
    {{- if ne .Values.outside.type "None" }}
    - ports: [{port: 9094}]
    {{- end }}
{{- end }}
