{{- $defaulted := list }}
{{- range include "rocketmq.groups" . | fromYaml }}
{{- if .hasDefaultReplicas }}
{{- $defaulted = list "broker.replicas" }}
{{- end }}
{{- end }}
{{- include "mqcontroller.prepare" (dict "root" .Subcharts.mqcontroller "defaulted" $defaulted "tlsSecret" .Values.global.rocketmq.tlsSecret) }}
