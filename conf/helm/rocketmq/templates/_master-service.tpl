{{/* A group's Service and EndpointSlice. All of their ports lead to the master's one port. */}}
{{- define "rocketmq.masterService" -}}
{{- $service := .values.service }}
{{- /* Behind an advertised address, only the user knows which further ports are open. */}}
{{- $count := $service.ports | default (empty .address | ternary 4 1) | int }}
{{- if and .address (gt $count 1) (eq $service.type "NodePort") (not $service.nodePort) }}
{{- fail (printf "groups.%s: service.ports needs consecutive node ports; set service.nodePort to the first" .group) }}
{{- end }}
{{- $more := list }}
{{- range $i := untilStep 1 $count 1 }}
{{- $port := dict "name" (printf "alternate-%d" $i) "port" (add $.port $i) }}
{{- if and $.address $service.nodePort }}
{{- $_ := set $port "nodePort" (add $service.nodePort $i) }}
{{- end }}
{{- $more = append $more $port }}
{{- end }}
{{- /* Old Java clients send to the "VIP channel", two ports below the registered one. */}}
{{- range $i := until (empty .address | ternary (min 2 $count) 0 | int) }}
{{- $more = append $more (dict "name" (printf "vip-%d" $i) "port" (add $.port $i -2)) }}
{{- end -}}
# It has no selector, because the master writes its own address into the EndpointSlice.
{{ include "rocketmq.service" . }}
      targetPort: {{ .listenPort }}
    {{- range $more }}
    - {{ set . "targetPort" $.listenPort | toJson }}
    {{- end }}
---
# It has no "endpoints", which each upgrade would reset.
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
{{ include "rocketmq.metadata" . }}
    kubernetes.io/service-name: {{ .name }}
    endpointslice.kubernetes.io/managed-by: mqcontroller-agent
addressType: IPv4
ports:
  {{- range prepend $more (dict "name" "broker") }}
  - {name: {{ .name }}, port: {{ $.listenPort }}, protocol: TCP}
  {{- end }}
{{- end }}
