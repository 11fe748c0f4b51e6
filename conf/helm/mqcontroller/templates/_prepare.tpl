{{/*
The Job that runs before a release's other objects are written, unless the renderer has seen that the release is installed. It creates
missing Secrets, and stops a renderer that cannot read the cluster from giving an installed release the defaults of a new one.

  root       the context of this chart
  defaulted  the names of further values that have their default
  tlsSecret  the Secret for the generated certificate, if it is not the controllers'
*/}}
{{- define "mqcontroller.prepare" -}}
{{- $root := .root }}
{{- $values := $root.Values }}
{{- $namespace := $root.Release.Namespace }}
{{- $controllers := include "mqcontroller.fullname" $root }}
{{- $secured := include "mqcontroller.secured" $root }}
{{- $assumed := dict }}
{{- range .defaulted }}
{{- $_ := set $assumed . (printf "mqcontroller/defaults=%s" (include "mqcontroller.defaults" $root)) }}
{{- end }}
{{- $isSecuredByDefault := and $secured (eq (include "mqcontroller.securedValue" $root) "auto") }}
{{- if $isSecuredByDefault }}
{{- $_ := set $assumed (include "mqcontroller.securedName" $root) "mqcontroller/secured=true" }}
{{- end }}
{{- $names := keys $assumed | sortAlpha | join " and " }}

{{- if include "mqcontroller.installed" $root }}
{{- else if and $assumed $root.Release.IsUpgrade (not (include "mqcontroller.readsCluster" $root)) }}
{{- fail (printf "this is an upgrade, but the installed release cannot be read; use --dry-run=server, or set %s as installed" $names) }}
{{- else if regexMatch `^0\.[0-7]\.` (toString $values.image.tag) }}
{{- if $isSecuredByDefault }}
{{- fail (printf "an image of %s cannot generate the Secrets; create them and set %s to true, or set it to false" $values.image.tag (include "mqcontroller.securedName" $root)) }}
{{- end }}
{{- else if or $secured $assumed }}
{{- $name := printf "%s-prepare" $controllers }}
{{- $arguments := list "prepare-release" (print "--release=" $root.Release.Name) (print "--record=" $controllers) }}
{{- range $value, $label := $assumed }}
{{- $arguments = append $arguments (printf "--assume=%s=%s" $value $label) }}
{{- end }}
{{- $tlsSecret := .tlsSecret | default (include "mqcontroller.tls" $root | fromYaml).secret }}
{{- $credentialsSecret := include "mqcontroller.credentialsSecret" $root }}
{{- if $secured }}
{{- $arguments = concat $arguments (list (print "--tls-secret=" $tlsSecret) (print "--credentials-secret=" $credentialsSecret)
      (printf "--host=*.%s.svc" $namespace) (printf "--host=*.%s-headless.%s.svc" $controllers $namespace)) }}
{{- end }}
apiVersion: v1
kind: ServiceAccount
{{ include "mqcontroller.prepareMetadata" (list $root $name -3) }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
{{ include "mqcontroller.prepareMetadata" (list $root $name -3) }}
rules:
  - {apiGroups: [""], resources: [configmaps], verbs: [get], resourceNames: [{{ $controllers }}]}
  {{- if $secured }}
  - {apiGroups: [""], resources: [secrets], verbs: [get], resourceNames: {{ list $tlsSecret $credentialsSecret | toJson }}}
  # Kubernetes cannot limit this verb to names.
  - {apiGroups: [""], resources: [secrets], verbs: [create]}
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
{{ include "mqcontroller.prepareMetadata" (list $root $name -2) }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}}
subjects:
  - {kind: ServiceAccount, name: {{ $name }}, namespace: {{ quote $namespace }}}
---
apiVersion: batch/v1
kind: Job
{{ include "mqcontroller.prepareMetadata" (list $root $name -1) }}
    helm.sh/hook-output-log-policy: hook-failed
spec:
  backoffLimit: 2
  template:
    spec:
      restartPolicy: Never
      serviceAccountName: {{ $name }}
      automountServiceAccountToken: true
      enableServiceLinks: false
      securityContext: {{ $values.podSecurityContext | default dict | toJson }}
      {{- range $key, $value := pick $values "imagePullSecrets" "nodeSelector" "tolerations" "priorityClassName" }}
      {{- if $value }}
      {{ $key }}: {{ toJson $value }}
      {{- end }}
      {{- end }}
      containers:
        - name: prepare
          image: {{ include "mqcontroller.image" $root }}
          imagePullPolicy: {{ $values.image.pullPolicy }}
          args: {{ toJson $arguments }}
          resources:
            requests: {cpu: 100m, memory: 192Mi}
            limits: {memory: 192Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
{{- end }}
{{- end }}

{{/* (list CONTEXT NAME WEIGHT). Ends inside "annotations". */}}
{{- define "mqcontroller.prepareMetadata" -}}
metadata:
  name: {{ index . 1 }}
  labels: {{- include "mqcontroller.labels" (index . 0) | nindent 4 }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-weight: {{ index . 2 | quote }}
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    # Argo CD ignores Helm's hooks in a release that has hooks of its own.
    argocd.argoproj.io/hook: PreSync
    argocd.argoproj.io/sync-wave: {{ index . 2 | quote }}
    argocd.argoproj.io/hook-delete-policy: BeforeHookCreation,HookSucceeded
{{- end }}
