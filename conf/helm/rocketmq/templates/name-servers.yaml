{{- with dict "root" $ "name" (printf "%s-namesrv" .Release.Name) "component" "namesrv" "port" 9876 "values" .Values.nameServer }}
{{ include "rocketmq.service" . }}
  selector: {{- include "rocketmq.selectorLabels" . | nindent 4 }}
{{- range $i := until (int .values.replicas) }}
{{- $pod := printf "%s-namesrv-%d" $.Release.Name $i }}
---
# Brokers register with every name server. Unlike a Pod's address, that of a Service is never stale in a DNS cache.
apiVersion: v1
kind: Service
{{ include "rocketmq.metadata" (dict "root" $ "name" $pod "component" "namesrv") }}
spec:
  publishNotReadyAddresses: true
  selector: {statefulset.kubernetes.io/pod-name: {{ $pod }}}
  ports:
    - {name: namesrv, port: 9876}
{{- end }}
---
{{ include "rocketmq.disruptionBudget" . }}
---
{{ include "rocketmq.statefulSet" . }}
      containers:
        - {{ include "rocketmq.container" . | indent 10 | trim }}
          args: [mqnamesrv]
          {{- include "rocketmq.resources" . | nindent 10 }}
          volumeMounts: {{- include "rocketmq.volumeMounts" . | nindent 12 }}
          env: {{- include "rocketmq.env" . | nindent 12 }}
          ports:
            - {name: namesrv, containerPort: 9876}
          # The brokers register every 10 s. The delay keeps clients away until the routes are complete.
          readinessProbe:
            tcpSocket: {port: namesrv}
            periodSeconds: 2
            successThreshold: 7
          livenessProbe:
            tcpSocket: {port: namesrv}
            periodSeconds: 10
            failureThreshold: 12
{{- end }}
