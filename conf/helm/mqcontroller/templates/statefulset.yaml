{{- $tls := include "mqcontroller.tls" . | fromYaml -}}
{{- $name := include "mqcontroller.fullname" . }}
{{- $credentials := include "mqcontroller.credentialsSecret" . }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels: {{- include "mqcontroller.labels" . | nindent 4 }}
spec:
  serviceName: {{ $name }}-headless
  replicas: {{ .Values.replicas }}
  podManagementPolicy: Parallel
  # Without a type, the API server adds rollingUpdate, which then prevents a change to OnDelete.
  updateStrategy: {type: {{ .Values.updateStrategy | default "RollingUpdate" }}}
  selector:
    matchLabels: {{- include "mqcontroller.selectorLabels" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "mqcontroller.labels" . | nindent 8 }}
        {{- with .Values.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      annotations:
        # A configuration change restarts the controllers one at a time.
        checksum/configuration: {{ include (print $.Template.BasePath "/configmap.yaml") . | sha256sum }}
        {{- with ((.Values.global).rocketmq).restartedAt }}
        mqcontroller/restarted-at: {{ toString . | quote }}
        {{- end }}
        {{- with .Values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      terminationGracePeriodSeconds: 60
      automountServiceAccountToken: false
      # Service variables would begin with MQCONTROLLER_ and be mistaken for configuration keys.
      enableServiceLinks: false
      {{- with .Values.serviceAccount.name }}
      serviceAccountName: {{ . }}
      {{- end }}
      {{- with .Values.imagePullSecrets }}
      imagePullSecrets: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ . }}
      {{- end }}
      {{- with .Values.nodeSelector }}
      nodeSelector: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.tolerations }}
      tolerations: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.topologySpreadConstraints }}
      topologySpreadConstraints: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- if .Values.affinity }}
      affinity: {{- toYaml .Values.affinity | nindent 8 }}
      {{- else if eq .Values.antiAffinity "required" }}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {{- include "mqcontroller.selectorLabels" . | nindent 18 }}
      {{- else if eq .Values.antiAffinity "preferred" }}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {{- include "mqcontroller.selectorLabels" . | nindent 20 }}
      {{- end }}
      {{- with .Values.podSecurityContext }}
      securityContext: {{- toYaml . | nindent 8 }}
      {{- end }}
      containers:
        - name: mqcontroller
          image: {{ include "mqcontroller.image" . }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          {{- if or .Values.javaOptions $credentials }}
          env:
            {{- with .Values.javaOptions }}
            - {name: JAVA_OPTS, value: {{ . | quote }}}
            {{- end }}
            {{- if $credentials }}
            # mqctl finds the brokers' credentials there.
            - {name: ROCKETMQ_HOME, value: /opt/rocketmq}
            {{- include "mqcontroller.authenticationEnv" . | nindent 12 }}
            {{- end }}
          {{- end }}
          {{- with .Values.environmentSecrets }}
          envFrom:
            {{- range . }}
            - secretRef: {name: {{ . }}}
            {{- end }}
          {{- end }}
          ports:
            - {name: controller, containerPort: 9877}
            - {name: http, containerPort: 9880}
          startupProbe:
            httpGet: {path: /livez, port: http}
            periodSeconds: 2
            failureThreshold: 60
          livenessProbe:
            httpGet: {path: /livez, port: http}
            periodSeconds: 5
            timeoutSeconds: 2
          readinessProbe:
            httpGet: {path: /readyz, port: http}
            periodSeconds: 2
            timeoutSeconds: 2
          lifecycle:
            preStop:
              # The drain transfers leadership and fails the readiness probe. The pause lets the endpoints drop this pod. The pod
              # stops even if no other controller can take over. -c supplies this controller's address and credentials.
              exec:
                command:
                  - /entrypoint
                  - sh
                  - -c
                  - mqctl -c /etc/mqcontroller/controller.conf --timeout 3s node drain "$MQCONTROLLER_CONTROLLERDLEGERSELFID"; sleep 3
          {{- with .Values.resources }}
          resources: {{- toYaml . | nindent 12 }}
          {{- end }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: store, mountPath: /var/lib/mqcontroller}
            - {name: configuration, mountPath: /etc/mqcontroller}
            - {name: tmp, mountPath: /tmp}
            {{- if $credentials }}
            - {name: credentials, mountPath: /opt/rocketmq/conf/tools.yml, subPath: innerClientAuthenticationCredentials}
            {{- end }}
            {{- if $tls.secret }}
            - {name: tls, mountPath: /etc/mqcontroller-tls}
            {{- end }}
      volumes:
        - name: configuration
          configMap: {name: {{ $name }}}
        - name: tmp
          emptyDir: {}
        {{- with $credentials }}
        - name: credentials
          secret: {secretName: {{ quote . }}, defaultMode: 0440}
        {{- end }}
        {{- with $tls.secret }}
        - name: tls
          secret: {secretName: {{ . }}, defaultMode: 0440}
        {{- end }}
  volumeClaimTemplates:
    - metadata: {name: store}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.persistence.storageClass }}
        storageClassName: {{ . }}
        {{- end }}
        resources:
          requests: {storage: {{ .Values.persistence.size }}}
