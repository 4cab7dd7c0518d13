{{/*
The values of security, and what follows from them, as YAML. Each has its default here, too, because "helm upgrade --reuse-values"
does not read values.yaml.
*/}}
{{- define "mini-broker.security" -}}
{{- $secret := dig "security" "secret" "" .Values.AsMap -}}
{{- $certificateSecret := dig "security" "certificateSecret" "" .Values.AsMap -}}
{{- if and $certificateSecret (not $secret) -}}
{{- fail "security.certificateSecret has no effect without security.secret, which has the passwords" -}}
{{- end -}}
{{- $inside := empty $secret | ternary "PLAINTEXT" (dig "security" "inside" "SASL_SSL" .Values.AsMap) -}}
{{- $policy := dig "networkPolicy" "enabled" nil .Values.AsMap -}}
secret: {{ quote $secret }}
certificateSecret: {{ $certificateSecret | default $secret | quote }}
outside: {{ empty $secret | ternary "PLAINTEXT" "SASL_SSL" }}
inside: {{ $inside }}
everywhere: {{ eq $inside "SASL_SSL" }}
listener: {{ eq $inside "SASL_SSL" | ternary "INSIDE" "PLAINTEXT" }}
hasPolicy: {{ kindIs "bool" $policy | ternary $policy (not (empty $secret)) }}
{{- end -}}

{{/* The lines of server.properties that have nothing secret, as YAML. */}}
{{- define "mini-broker.securitySettings" -}}
{{- $security := include "mini-broker.security" . | fromYaml -}}
{{- $settings := .Values.settings | default dict -}}
{{- if $security.secret -}}
authorizer.class.name: org.apache.kafka.metadata.authorizer.StandardAuthorizer
{{- $nodes := $security.everywhere | ternary "User:node" "User:ANONYMOUS" }}
super.users: {{ list $nodes "User:admin" (get $settings "super.users") | compact | join ";" | quote }}
{{- if or $security.everywhere (ne .Values.outside.type "None") }}
sasl.enabled.mechanisms: {{ get $settings "sasl.enabled.mechanisms" | default "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512" | quote }}
ssl.keystore.type: PEM
{{- end }}
{{- if $security.everywhere }}
ssl.truststore.type: PEM
sasl.mechanism.inter.broker.protocol: PLAIN
{{- if gt (int .Values.replicas) 1 }}
sasl.mechanism.controller.protocol: PLAIN
listener.name.controller.sasl.enabled.mechanisms: PLAIN
{{- end }}
{{- end }}
{{- end -}}
{{- end -}}

{{/* The other settings. The kubelet fills them in, so no key and no password is in a manifest, or in Helm's record of the release. */}}
{{- define "mini-broker.securityVariables" -}}
{{- $security := include "mini-broker.security" . | fromYaml -}}
{{- $keys := dict "KAFKA_SSL_KEYSTORE_CERTIFICATE_CHAIN" "tls.crt" "KAFKA_SSL_KEYSTORE_KEY" "tls.key" "ADMIN_PASSWORD" "admin-password" -}}
{{- $admin := `user_admin="$(ADMIN_PASSWORD)"` -}}
{{- $node := `username="node" password="$(NODE_PASSWORD)" user_node="$(NODE_PASSWORD)"` -}}
{{- $users := dict -}}
{{- if ne .Values.outside.type "None" }}{{ $_ := set $users "OUTSIDE" $admin }}{{ end -}}
{{- if $security.everywhere -}}
{{- $keys = merge $keys (dict "KAFKA_SSL_TRUSTSTORE_CERTIFICATES" "ca.crt" "NODE_PASSWORD" "node-password") -}}
{{- $_ := set $users "INSIDE" (print $node " " $admin) -}}
{{- if gt (int .Values.replicas) 1 }}{{ $_ := set $users "CONTROLLER" $node }}{{ end -}}
{{- end -}}
{{- range $variable, $key := $keys }}
- name: {{ $variable }}
  valueFrom:
    secretKeyRef:
      name: {{ hasSuffix "-password" $key | ternary $security.secret $security.certificateSecret | quote }}
      key: {{ $key }}
{{- end }}
{{- range $listener, $options := $users }}
- name: KAFKA_LISTENER_NAME_{{ $listener }}_PLAIN_SASL_JAAS_CONFIG
  value: org.apache.kafka.common.security.plain.PlainLoginModule required {{ $options }};
{{- end }}
{{- end -}}

{{/* Names a mistake in a secret before a pod fails because of it. A secret that does not exist yet is none: the pods wait for it. */}}
{{- define "mini-broker.checkSecrets" -}}
{{- if (include "mini-broker.security" . | fromYaml).secret -}}
{{- range include "mini-broker.securityVariables" . | fromYamlArray -}}
{{- $source := dig "valueFrom" "secretKeyRef" dict . -}}
{{- with and $source (lookup "v1" "Secret" $.Release.Namespace $source.name) -}}
{{- $text := dig "data" $source.key "" . | b64dec -}}
{{- $what := printf "security: %s in the secret %s" $source.key $source.name -}}
{{- if not $text -}}
{{- fail (print $what " is missing or empty") -}}
{{- else if and (hasSuffix "-password" $source.key) (regexMatch `["\\\r\n]` $text) -}}
{{- fail (print $what " has a double quote, a backslash or a line end. A file often ends with one; use --from-literal") -}}
{{- else if and (eq $source.key "tls.key") (not (contains "BEGIN PRIVATE KEY" $text)) -}}
{{- fail (print $what " must be PKCS#8 without a password. \"openssl pkey -in FILE\" converts it, and cert-manager has privateKey.encoding: PKCS8") -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}
