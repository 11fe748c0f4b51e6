{{- define "rocketmq.monitoringMetadata" -}}
{{ include "rocketmq.metadata" (dict "root" .root "name" (printf "%s-%s" .root.Release.Name .suffix) "component" "monitoring") }}
    {{- with .root.Values.monitoring.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
{{- end }}

{{- if .Values.monitoring.enabled }}
{{- if .Values.mqcontroller.serviceMonitor.enabled }}
{{- fail "monitoring.enabled includes the controllers, which would be scraped twice; remove mqcontroller.serviceMonitor.enabled" }}
{{- end }}
{{- /* The alerts and the dashboard expect the job mqcontroller. */}}
{{- range $component, $target := dict "controller" (list "http" "mqcontroller") "broker" (list "metrics" "rocketmq-broker") }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
{{ include "rocketmq.monitoringMetadata" (dict "root" $ "suffix" $component) }}
spec:
  selector:
    matchLabels:
      app.kubernetes.io/instance: {{ $.Release.Name | quote }}
      app.kubernetes.io/component: {{ $component }}
  podMetricsEndpoints:
    - port: {{ first $target }}
      path: /metrics
      interval: {{ $.Values.monitoring.interval }}
      relabelings:
        - {targetLabel: job, replacement: {{ last $target }}}
---
{{- end }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
{{ include "rocketmq.monitoringMetadata" (dict "root" $ "suffix" "alerts") }}
spec: {{- .Files.Get "files/rules.yml" | nindent 2 }}
{{- end }}
