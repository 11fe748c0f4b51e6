{{- /* The chart rocketmq renders it with its own values. */}}
{{- if not (.Values.global).rocketmq }}
{{- include "mqcontroller.prepare" (dict "root" $) }}
{{- end }}
