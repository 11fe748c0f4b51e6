{{- range include "rocketmq.groups" . | fromYaml }}
{{- $_ := merge . (dict "port" 10911 "usesApi" true "signs" true) }}
{{- $_ = set . "root" $ }}
{{- /*
Each group listens on its own ports. Until a new master is elected, the EndpointSlice keeps the address of the last one. If a broker
of another group got that address and accepted the connections, its clients would stay with the wrong store.
*/}}
{{- $_ = set . "listenPort" (add 11000 (mul 4 (mod (printf "%s/%s" $.Release.Namespace .name | adler32sum | int64) 4999))) }}
{{- $_ = set . "configuration" (include "rocketmq.brokerConf" . | trim) }}
---
apiVersion: v1
kind: ConfigMap
{{ include "rocketmq.metadata" . }}
data:
  broker.conf: | {{- .configuration | nindent 4 }}
{{- if .hasService }}
---
{{ include "rocketmq.masterService" . }}
{{- end }}
{{- if .values.zoneFromNode }}
---
{{ include "rocketmq.nodeReader" . }}
{{- end }}
---
{{ include "rocketmq.role" . }}
rules:
  - {apiGroups: [discovery.k8s.io], resources: [endpointslices], resourceNames: [{{ .name }}], verbs: [get, update]}
  - {apiGroups: [""], resources: [services], resourceNames: [{{ .name }}], verbs: [get]}
  {{- if $.Values.openShift }}
  - {apiGroups: [discovery.k8s.io], resources: [endpointslices/restricted], verbs: [create]}
  {{- end }}
---
{{ include "rocketmq.disruptionBudget" . }}
---
{{ include "rocketmq.statefulSet" . }}
      # On SIGTERM a master hands its role over, and forwards its clients for up to 35 s.
      terminationGracePeriodSeconds: 120
      {{- if .values.zoneFromNode }}
      # Once for each Pod, so that a restart of the broker needs no API server.
      initContainers:
        - {{ include "rocketmq.container" (dict "root" $ "component" "zone") | indent 10 | trim }}
          args: [sh, -c, 'node-zone "$NODE_NAME" > /tmp/zone']
          {{- include "rocketmq.resources" . | nindent 10 }}
          volumeMounts: [{name: tmp, mountPath: /tmp}]
          env: [{name: NODE_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}]
      {{- end }}
      containers:
        - {{ include "rocketmq.container" . | indent 10 | trim }}
          {{- if .values.zoneFromNode }}
          args: [sh, -c, 'read -r zone < /tmp/zone && exec env MQBROKER_brokerZone="$zone" broker-init']
          {{- end }}
          {{- include "rocketmq.resources" . | nindent 10 }}
          volumeMounts: {{- include "rocketmq.volumeMounts" . | nindent 12 }}
          env: {{- include "rocketmq.env" . | nindent 12 }}
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: NODE_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
            # Replicas reach each other by Pod address, so replication needs neither DNS nor a ready Pod.
            - {name: MQBROKER_brokerIP1, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            - {name: MQBROKER_brokerIP2, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            {{- if include "rocketmq.secured" $ }}
            {{- range list "innerClientAuthenticationCredentials" "initAuthenticationUser" }}
            - name: MQBROKER_{{ . }}
              valueFrom: {secretKeyRef: {name: {{ quote $.Values.global.rocketmq.credentialsSecret }}, key: {{ . }}}}
            {{- end }}
            {{- end }}
          ports:
            - {name: broker, containerPort: {{ .listenPort }}}
            - {name: replication, containerPort: {{ add1 .listenPort }}}
            - {name: probes, containerPort: 10913}
            - {name: metrics, containerPort: 5557}
          # A day, because a restart would begin the store's recovery again.
          startupProbe:
            httpGet: {path: /startupz, port: probes}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 43200
          # A minute covers the restart of a crashed broker inside the container.
          livenessProbe:
            httpGet: {path: /livez, port: probes}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          # Readiness routes no traffic. It stops evictions, so it fails immediately.
          readinessProbe:
            httpGet: {path: /readyz, port: probes}
            periodSeconds: 1
            timeoutSeconds: 3
            failureThreshold: 1
  volumeClaimTemplates:
    - metadata: {name: store}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .values.persistence.storageClass }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests: {storage: {{ .values.persistence.size }}}
{{- end }}
