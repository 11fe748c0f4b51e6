{{- /* The chart rocketmq has its own test. */ -}}
{{- if not (.Values.global).rocketmq -}}
{{- $tls := include "mqcontroller.tls" . | fromYaml -}}
{{- $secured := include "mqcontroller.secured" . -}}
{{- $isOpen := eq (toString (include "mqcontroller.configuration" . | fromYaml).authenticationEnabled) "false" -}}
{{- $arguments := list "mqctl" "--endpoints" (include "mqcontroller.addresses" . | replace ";" ",") -}}
{{- if $secured -}}
{{- $arguments = list "mqctl" "-c" "/etc/mqcontroller/controller.conf" -}}
{{- else if eq $tls.mode "enforcing" -}}
{{- $arguments = append $arguments "--tls" -}}
{{- end -}}
{{- /* No broker need exist yet. An image up to 0.7.0 lacks the option, and accepts that without it. */ -}}
{{- $health := ternary (list "health") (list "health" "--controllers") (regexMatch `^0\.[0-7]\.` (toString .Values.image.tag)) -}}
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
  enableServiceLinks: false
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
      args: {{ concat $arguments (ternary (list "node" "list") $health (not (or $secured $isOpen))) | toJson }}
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities: {drop: [ALL]}
  {{- if $secured }}
      # mqctl reads a controller's configuration, for its credentials.
      env:
        - {name: MQCONTROLLER_CONTROLLERDLEGERSELFID, value: {{ get .Values.ids "0" | default "n0" | quote }}}
        {{- include "mqcontroller.authenticationEnv" . | nindent 8 }}
      volumeMounts:
        - {name: configuration, mountPath: /etc/mqcontroller}
        - {name: tls, mountPath: /etc/mqcontroller-tls}
  volumes:
    - {name: configuration, configMap: {name: {{ include "mqcontroller.fullname" . }}}}
    - {name: tls, secret: {secretName: {{ quote $tls.secret }}, defaultMode: 0440}}
  {{- end }}
{{- end }}
