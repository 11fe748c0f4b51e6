{{- $controllers := include "mqcontroller.fullname" .Subcharts.mqcontroller }}
{{- $sets := list (dict "name" $controllers "values" .Values.mqcontroller) }}
{{- $sets = append $sets (dict "name" (printf "%s-namesrv" .Release.Name) "values" .Values.nameServer) }}
{{- range include "rocketmq.groups" . | fromYaml }}
{{- $sets = append $sets . }}
{{- end }}
{{- $names := list }}
{{- $pods := list }}
{{- range $set := $sets }}
{{- $names = append $names $set.name }}
{{- range until (int $set.values.replicas) }}
{{- $pods = append $pods (printf "%s-%d" $set.name .) }}
{{- end }}
{{- end }}

{{- with dict "root" $ "name" (printf "%s-rollout" .Release.Name) "component" "rollout" "usesApi" true "values" .Values.nameServer }}
{{ include "rocketmq.role" . }}
rules:
  - {apiGroups: [apps], resources: [statefulsets], verbs: [get], resourceNames: {{ toJson $names }}}
  - {apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [get], resourceNames: {{ toJson $names }}}
  - {apiGroups: [""], resources: [pods], verbs: [get], resourceNames: {{ toJson $pods }}}
  - {apiGroups: [""], resources: [pods/eviction], verbs: [create], resourceNames: {{ toJson $pods }}}
---
# Restarts outdated Pods one at a time, and completes when all Pods are ready.
apiVersion: batch/v1
kind: Job
{{ include "rocketmq.metadata" . }}
  annotations:
    helm.sh/hook: post-install,post-upgrade,post-rollback
    helm.sh/hook-delete-policy: before-hook-creation
    # Argo CD would otherwise wait for the broken Pod that only this Job replaces.
    argocd.argoproj.io/hook: Sync
    argocd.argoproj.io/hook-delete-policy: BeforeHookCreation
spec:
  activeDeadlineSeconds: {{ int $.Values.rollout.timeoutSeconds }}
  ttlSecondsAfterFinished: 86400
  template:
    metadata:
      labels: {{- include "rocketmq.selectorLabels" . | nindent 8 }}
    spec:
      {{- include "rocketmq.pod" . | nindent 6 }}
      restartPolicy: Never
      containers:
        - {{ include "rocketmq.container" . | indent 10 | trim }}
          args: {{ prepend $names "rolling-restart" | toJson }}
          resources:
            requests: {cpu: 20m, memory: 192Mi}
            limits: {memory: 192Mi}
{{- end }}
