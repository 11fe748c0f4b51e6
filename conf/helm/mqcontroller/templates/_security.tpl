{{/*
What the release's own objects say about it, as YAML. It is empty for a new release, and for a renderer that cannot read the cluster.

  secured    "true" or "false"
  defaults   the version whose default values the release keeps

Releases of 0.7.0 and earlier have no such labels. The result is kept among the values, because each lookup is a request.
*/}}
{{- define "mqcontroller.installed" -}}
{{- if not (hasKey .Values "installed") }}
{{- $name := include "mqcontroller.fullname" . }}
{{- $installed := dict }}
{{- with lookup "v1" "ConfigMap" .Release.Namespace $name }}
{{- $labels := .metadata.labels | default dict }}
{{- $secured := get $labels "mqcontroller/secured" }}
{{- if not $secured }}
{{- $pod := dig "spec" "template" "spec" dict (lookup "apps/v1" "StatefulSet" $.Release.Namespace $name) }}
{{- $secured = toJson $pod | contains "/opt/rocketmq/conf/tools.yml" | toString }}
{{- end }}
{{- $installed = dict "secured" $secured "defaults" (get $labels "mqcontroller/defaults" | default "0.7.0") }}
{{- end }}
{{- $_ := set .Values "installed" $installed }}
{{- end }}
{{- with .Values.installed }}{{ toYaml . }}{{ end }}
{{- end }}

{{/* Not empty if the renderer is known to read the cluster. Kubernetes puts this ConfigMap into every namespace. */}}
{{- define "mqcontroller.readsCluster" -}}
{{- if or (include "mqcontroller.installed" .) (lookup "v1" "ConfigMap" .Release.Namespace "kube-root-ca.crt") }}true{{ end }}
{{- end }}

{{/* The version whose default values the release has. It changes only with a default that an installed release must not get. */}}
{{- define "mqcontroller.defaults" -}}
{{- (include "mqcontroller.installed" . | fromYaml).defaults | default "0.8.0" }}
{{- end }}

{{/* The name of the value "secured". The chart rocketmq has its own, for the whole cluster. */}}
{{- define "mqcontroller.securedName" -}}
{{- if (.Values.global).rocketmq }}global.rocketmq.{{ end }}secured
{{- end }}

{{/* What the values say about securing the release: true, false or auto. */}}
{{- define "mqcontroller.securedValue" -}}
{{- $value := ((.Values.global).rocketmq | default .Values).secured }}
{{- ternary $value "auto" (kindIs "bool" $value) }}
{{- end }}

{{/* Not empty if the chart secures the release. */}}
{{- define "mqcontroller.secured" -}}
{{- $value := include "mqcontroller.securedValue" . }}
{{- $before := (include "mqcontroller.installed" . | fromYaml).secured }}
{{- if and $before (not (has $value (list "auto" $before))) }}
{{- /* A restarted Pod could not talk to the others, so the rollout would stop halfway. */}}
{{- fail (printf "%s differs from the installed release; remove it from the values, or see docs/kubernetes.md" (include "mqcontroller.securedName" .)) }}
{{- end }}
{{- $hasOwnAuthentication := and (not (.Values.global).rocketmq) (include "mqcontroller.configuresAuthentication" .) }}
{{- if eq "true" ($before | default (ternary (empty $hasOwnAuthentication | toString) $value (eq $value "auto"))) }}true{{ end }}
{{- end }}

{{/* Not empty if the values may set authenticationEnabled. A controller rejects a key that its file and its environment contradict. */}}
{{- define "mqcontroller.configuresAuthentication" -}}
{{- if or (hasKey (.Values.configuration | default dict) "authenticationEnabled") .Values.environmentSecrets }}true{{ end }}
{{- end }}

{{/* The name of the Secret with the credentials of a secured release, and otherwise nothing. */}}
{{- define "mqcontroller.credentialsSecret" -}}
{{- if include "mqcontroller.secured" . }}
{{- ((.Values.global).rocketmq | default .Values).credentialsSecret | default (printf "%s-credentials" (include "mqcontroller.fullname" .)) }}
{{- end }}
{{- end }}

{{/* The variables with which a controller of a secured release requires authentication. */}}
{{- define "mqcontroller.authenticationEnv" -}}
- {name: MQCONTROLLER_AUTHENTICATIONENABLED, value: force}
{{- range list "innerClientAuthenticationCredentials" "initAuthenticationUser" }}
- name: MQCONTROLLER_{{ upper . }}
  valueFrom: {secretKeyRef: {name: {{ include "mqcontroller.credentialsSecret" $ | quote }}, key: {{ . }}}}
{{- end }}
{{- end }}

{{/* The effective value of "tls", as YAML. */}}
{{- define "mqcontroller.tls" -}}
{{- if include "mqcontroller.secured" . }}
{{- $generated := ((.Values.global).rocketmq).tlsSecret | default (printf "%s-tls" (include "mqcontroller.fullname" .)) }}
{{- dict "mode" "enforcing" "secret" (.Values.tls.secret | default $generated) | toYaml }}
{{- else }}
{{- toYaml .Values.tls }}
{{- end }}
{{- end }}

{{/*
The value "configuration" as YAML, with the hosts that the release trusts.

An unsecured release must serve brokers whose Pods change their addresses. The chart rocketmq has a name that resolves to its Pods. This
chart alone does not know its brokers, so it stays open until the values name them. The names of the controllers' Service are listed only
so that the HTTP port accepts them in the Host header.
*/}}
{{- define "mqcontroller.configuration" -}}
{{- $keys := .Values.configuration | default dict | deepCopy }}
{{- $secured := include "mqcontroller.secured" . }}
{{- if or $secured (.Values.global).rocketmq (hasKey $keys "trustedHosts") (include "mqcontroller.configuresAuthentication" .) }}
{{- $name := include "mqcontroller.fullname" . }}
{{- $service := printf "%s.%s.svc" $name .Release.Namespace }}
{{- $pods := and (not $secured) (.Values.global).rocketmq (printf "%s-pods.%s.svc" .Release.Name .Release.Namespace) }}
{{- $hosts := list $name $service (print $service ".cluster.local") $pods $keys.trustedHosts }}
{{- $_ := set $keys "trustedHosts" (compact $hosts | join ",") }}
{{- else }}
{{- $_ := set $keys "authenticationEnabled" false }}
{{- end }}
{{- toYaml $keys }}
{{- end }}
