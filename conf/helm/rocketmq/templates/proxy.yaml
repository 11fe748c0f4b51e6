{{- define "rocketmq.proxyKeys" -}}
proxyMode: cluster
rocketMQClusterName: {{ quote .Values.clusterName }}
grpcServerPort: 8081
remotingListenPort: 8080
{{- if include "rocketmq.secured" . }}
tlsTestModeEnable: false
tlsCertPath: /etc/rocketmq-tls/tls.crt
tlsKeyPath: /tmp/tls.pem
# The proxy calls the brokers as their super user, so it must check the clients itself.
enableAclRpcHookForClusterMode: true
authenticationEnabled: true
authorizationEnabled: true
authenticationMetadataProvider: org.apache.rocketmq.proxy.auth.ProxyAuthenticationMetadataProvider
authorizationMetadataProvider: org.apache.rocketmq.proxy.auth.ProxyAuthorizationMetadataProvider
{{- end }}
{{- end }}

{{- if .Values.proxy.enabled }}
{{- $name := printf "%s-proxy" .Release.Name }}
{{- $keys := mergeOverwrite (dict "tlsCertWatchIntervalMs" 5000 "remotingAccessAddr" (printf "%s.%s.svc" $name .Release.Namespace))
      .Values.proxy.configuration (include "rocketmq.proxyKeys" . | fromYaml) }}
{{- with dict "root" $ "name" $name "component" "proxy" "port" 8081 "signs" true "values" .Values.proxy "configuration" (toPrettyJson $keys) }}
apiVersion: v1
kind: ConfigMap
{{ include "rocketmq.metadata" . }}
data:
  rmq-proxy.json: | {{- .configuration | nindent 4 }}
---
{{ include "rocketmq.service" . }}
    - {name: remoting, port: 8080}
  selector: {{- include "rocketmq.selectorLabels" . | nindent 4 }}
---
{{ include "rocketmq.disruptionBudget" . }}
---
apiVersion: apps/v1
kind: Deployment
{{ include "rocketmq.metadata" . }}
spec:
  replicas: {{ .values.replicas }}
  selector:
    matchLabels: {{- include "rocketmq.selectorLabels" . | nindent 6 }}
  template:
    {{- include "rocketmq.podMetadata" . | nindent 4 }}
    spec:
      {{- include "rocketmq.pod" . | nindent 6 }}
      {{- include "rocketmq.spread" . | indent 6 }}
      volumes: {{- include "rocketmq.volumes" . | nindent 8 }}
      terminationGracePeriodSeconds: 60
      containers:
        - {{ include "rocketmq.container" . | indent 10 | trim }}
          {{- $wrapper := ternary (list "with-tls-bundle" "/etc/rocketmq-tls" "/tmp/tls.pem") list (eq (include "rocketmq.secured" $) "true") }}
          args: {{ concat $wrapper (list "mqproxy" "-pc" "/etc/rocketmq/rmq-proxy.json") | toJson }}
          {{- include "rocketmq.resources" . | nindent 10 }}
          volumeMounts: {{- include "rocketmq.volumeMounts" . | nindent 12 }}
          env: {{- include "rocketmq.env" . | nindent 12 }}
          ports:
            - {name: grpc, containerPort: 8081}
            - {name: remoting, containerPort: 8080}
          # The proxy opens this port last.
          readinessProbe:
            tcpSocket: {port: remoting}
            periodSeconds: 2
          livenessProbe:
            tcpSocket: {port: grpc}
            periodSeconds: 10
            failureThreshold: 12
          lifecycle:
            # The pause lets the endpoints drop this Pod.
            preStop: {exec: {command: [sleep, "3"]}}
{{- end }}
{{- end }}
