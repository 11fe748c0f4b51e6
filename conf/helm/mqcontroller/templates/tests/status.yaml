{{- /* This Pod has no credentials. The chart rocketmq has its own test. */ -}}
{{- if not (include "mqcontroller.credentialsSecret" .) -}}
# "helm test RELEASE" checks that all controllers are running and have a leader.
apiVersion: v1
kind: Pod
metadata:
  name: {{ include "mqcontroller.fullname" . }}-test
  labels:
    helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" }}
  annotations:
    helm.sh/hook: test
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  restartPolicy: Never
  automountServiceAccountToken: false
  {{- with .Values.imagePullSecrets }}
  imagePullSecrets: {{- toYaml . | nindent 4 }}
  {{- end }}
  {{- with .Values.podSecurityContext }}
  securityContext: {{- toYaml . | nindent 4 }}
  {{- end }}
  containers:
    - name: mqctl
      image: {{ include "mqcontroller.image" . }}
      imagePullPolicy: {{ .Values.image.pullPolicy }}
      args: [mqctl, --endpoints, "{{ include "mqcontroller.fullname" . }}:9877"{{ if eq .Values.tls.mode "enforcing" }}, --tls{{ end }}, health]
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities: {drop: [ALL]}
{{- end }}
