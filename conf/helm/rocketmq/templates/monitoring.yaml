{{- define "rocketmq.monitoringMetadata" -}}
{{ include "rocketmq.metadata" (dict "root" .root "name" (printf "%s-%s" .root.Release.Name .suffix) "component" "monitoring") }}
    {{- with .root.Values.monitoring.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
{{- end }}

{{/* The alert rules, limited to the series of this release and labelled with it. */}}
{{- define "rocketmq.rules" -}}
{{- $selector := printf "namespace=%q,release=%q" .Release.Namespace .Release.Name }}
{{- $rules := .Files.Get "files/rules.yml" | fromYaml }}
{{- range $rules.groups }}
{{- range .rules }}
{{- $_ := set . "expr" (regexReplaceAll `\b(up|mqcontroller_\w+)\b` .expr (printf "${1}{%s}" $selector) | replace "}{" ",") }}
{{- $_ = set .annotations "runbook_url" (replace "up{" (printf "up{%s," $selector) .annotations.runbook_url) }}
{{- $_ = merge .labels (dict "namespace" $.Release.Namespace "release" $.Release.Name) }}
{{- end }}
{{- end }}
{{- toYaml $rules }}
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
        - {targetLabel: release, replacement: {{ quote $.Release.Name }}}
---
{{- end }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
{{ include "rocketmq.monitoringMetadata" (dict "root" $ "suffix" "alerts") }}
spec: {{- include "rocketmq.rules" . | nindent 2 }}
{{- end }}
