{{- $groups := list }}
{{- range include "rocketmq.groups" . | fromYaml }}
{{- $clusterIp := printf "$(%s_SERVICE_HOST):" (.name | upper | replace "-" "_") }}
{{- $host := regexReplaceAll "[0-9]+$" .address "" | default $clusterIp }}
{{- $groups = append $groups (printf "%s=%s" .group (ternary $host "" .hasService)) }}
{{- end }}
{{- with dict "root" $ "name" (printf "%s-round-trip" .Release.Name) "component" "test" "signs" true "values" .Values.nameServer }}
# "helm test RELEASE" sends a message to each group through its Service, and consumes it.
apiVersion: v1
kind: Pod
{{ include "rocketmq.metadata" . }}
  annotations:
    helm.sh/hook: test
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  {{- include "rocketmq.pod" . | nindent 2 }}
  restartPolicy: Never
  volumes: {{- include "rocketmq.volumes" . | nindent 4 }}
  containers:
    - {{ include "rocketmq.container" . | indent 6 | trim }}
      args: {{ concat (list "round-trip" $.Values.clusterName) $groups | toJson }}
      volumeMounts: {{- include "rocketmq.volumeMounts" . | nindent 8 }}
      env: {{- include "rocketmq.env" . | nindent 8 }}
      resources:
        requests: {cpu: 250m, memory: 384Mi}
        limits: {memory: 384Mi}
{{- end }}
