{{- $tls := include "mqcontroller.tls" . | fromYaml -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "mqcontroller.fullname" . }}
  labels: {{- include "mqcontroller.labels" . | nindent 4 }}
    # An upgrade keeps both.
    mqcontroller/secured: {{ include "mqcontroller.secured" . | default "false" | quote }}
    mqcontroller/defaults: {{ include "mqcontroller.defaults" . | quote }}
data:
  # All controllers share this file. Each finds itself among the peers by its host name.
  controller.conf: |
    {{- $peers := list }}
    {{- range $i := until (int .Values.replicas) }}
    {{- $peers = append $peers (printf "%s-%s" (get $.Values.ids (toString $i) | default (printf "n%d" $i)) (include "mqcontroller.address" (list $ $i))) }}
    {{- end }}
    controllerDLegerGroup = {{ .Values.group }}
    controllerDLegerPeers = {{ join ";" $peers }}
    controllerStorePath = /var/lib/mqcontroller
    httpListenPort = 9880
    tls.server.mode = {{ $tls.mode }}
    {{- if $tls.secret }}
    tls.enable = true
    tls.server.certPath = /etc/mqcontroller-tls/tls.crt
    tls.server.keyPath = /etc/mqcontroller-tls/tls.key
    tls.server.trustCertPath = /etc/mqcontroller-tls/ca.crt
    {{- end }}
    {{- range $key, $value := include "mqcontroller.configuration" . | fromYaml }}
    {{- /* Helm reads the numbers of a values file as floats, and would print 1000000 as 1e+06. */}}
    {{ $key }} = {{ if kindIs "float64" $value }}{{ toJson $value }}{{ else }}{{ $value }}{{ end }}
    {{- end }}
