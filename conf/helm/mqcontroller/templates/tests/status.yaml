{{- /* The chart rocketmq has its own test. */ -}}
{{- if not (.Values.global).rocketmq -}}
{{- $tls := include "mqcontroller.tls" . | fromYaml -}}
{{- $secured := include "mqcontroller.secured" . -}}
{{- $isOpen := eq (toString (include "mqcontroller.configuration" . | fromYaml).authenticationEnabled) "false" -}}
{{- $arguments := list "mqctl" "--endpoints" (include "mqcontroller.addresses" . | replace ";" ",") -}}
{{- if $secured -}}
{{- $arguments = concat $arguments (list "--ca=/tls/ca.crt" "--cert=/tls/tls.crt" "--key=/tls/tls.key") -}}
{{- else if eq $tls.mode "enforcing" -}}
{{- $arguments = append $arguments "--tls" -}}
{{- end -}}
# "helm test RELEASE" checks that all controllers are running and have a leader. Where its Pod is not trusted, it only lists them.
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
      args: {{ concat $arguments (ternary (list "node" "list") (list "health") (not (or $secured $isOpen))) | toJson }}
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities: {drop: [ALL]}
  {{- if $secured }}
      volumeMounts: [{name: tls, mountPath: /tls}]
  volumes: [{name: tls, secret: {secretName: {{ quote $tls.secret }}, defaultMode: 0440}}]
  {{- end }}
{{- end }}
