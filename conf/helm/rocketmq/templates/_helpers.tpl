{{/*
Most helpers take a workload: (dict "root" $ "name" "RELEASE-namesrv" "component" "namesrv" "values" .Values.nameServer).
*/}}

{{/* Not empty if the release is secured. */}}
{{- define "rocketmq.secured" -}}
{{- include "mqcontroller.secured" .Subcharts.mqcontroller }}
{{- end }}

{{/* The groups by name, each with the defaults under "broker" filled in, as YAML. */}}
{{- define "rocketmq.groups" -}}
{{- $groups := dict }}
{{- range $group, $own := .Values.groups }}
{{- if kindIs "map" $own }}
{{- $name := printf "%s-%s" $.Release.Name $group }}
{{- if gt (len $name) 52 }}
{{- fail (printf "groups.%s: the StatefulSet's name %s has more than 52 characters; shorten the group or the release" $group $name) }}
{{- end }}
{{- if regexMatch "^(namesrv(-[0-9]+)?|mqcontroller(-headless)?|proxy|pods|rollout)$" $group }}
{{- fail (printf "groups.%s: the chart uses this name for something else; choose another" $group) }}
{{- end }}
{{- $values := mergeOverwrite (deepCopy $.Values.broker) $own }}
{{- $hasDefaultReplicas := eq (toString ($values.replicas | default "auto")) "auto" }}
{{- if $hasDefaultReplicas }}
{{- $_ := set $values "replicas" (include "mqcontroller.defaults" $.Subcharts.mqcontroller | eq "0.7.0" | ternary 2 3) }}
{{- end }}
{{- $address := $values.service.advertisedAddress }}
{{- range $other, $earlier := $groups }}
{{- if and $address (eq $earlier.address $address) }}
{{- fail (printf "groups.%s and groups.%s both advertise %s; give each its own service.advertisedAddress" $other $group $address) }}
{{- end }}
{{- end }}
{{- /* "helm upgrade --reuse-values" brings no defaults for newer values. */}}
{{- $hasService := dig "enabled" true $values.service }}
{{- if and $address (not $hasService) }}
{{- fail (printf "groups.%s: service.advertisedAddress needs the Service; remove it, or set service.enabled" $group) }}
{{- end }}
{{- $_ := set $groups $group (dict "name" $name "group" $group "component" "broker" "address" $address "hasService" $hasService
      "hasDefaultReplicas" $hasDefaultReplicas "values" $values) }}
{{- end }}
{{- end }}
{{- toYaml $groups }}
{{- end }}

{{- define "rocketmq.nameServers" -}}
{{- range $i := until (int .Values.nameServer.replicas) }}
{{- if $i }};{{ end }}{{ $.Release.Name }}-namesrv-{{ $i }}.{{ $.Release.Namespace }}.svc:9876
{{- end }}
{{- end }}

{{- define "rocketmq.selectorLabels" -}}
app.kubernetes.io/name: rocketmq
app.kubernetes.io/instance: {{ .root.Release.Name | quote }}
app.kubernetes.io/component: {{ .component }}
{{- with .group }}
mqcontroller/group: {{ quote . }}
{{- end }}
{{- end }}

{{/* Ends inside "labels", so that the caller can add to them. */}}
{{- define "rocketmq.metadata" -}}
metadata:
  name: {{ .name }}
  labels:
    helm.sh/chart: {{ printf "%s-%s" .root.Chart.Name .root.Chart.Version | replace "+" "_" }}
    app.kubernetes.io/version: {{ .root.Chart.AppVersion | quote }}
    app.kubernetes.io/managed-by: {{ .root.Release.Service }}
    {{- include "rocketmq.selectorLabels" . | nindent 4 }}
{{- end }}

{{/* The metadata of a Pod template. A change of the workload's "configuration" makes its Pods outdated. */}}
{{- define "rocketmq.podMetadata" -}}
metadata:
  labels: {{- include "rocketmq.selectorLabels" . | nindent 4 }}
  annotations:
    mqcontroller/restarted-at: {{ .root.Values.global.rocketmq.restartedAt | toString | quote }}
    {{- with .configuration }}
    checksum/configuration: {{ sha256sum . }}
    {{- end }}
    {{- with .values.podAnnotations }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
{{- end }}

{{/* The part of a Pod's spec that all Pods share. With "usesApi", it has the service account of the workload's name. */}}
{{- define "rocketmq.pod" -}}
enableServiceLinks: {{ eq .component "test" }}
automountServiceAccountToken: {{ .usesApi | default false }}
{{- if .usesApi }}
serviceAccountName: {{ .name }}
{{- end }}
securityContext: {{- toYaml .root.Values.podSecurityContext | nindent 2 }}
{{- range $key, $value := merge (pick .values "nodeSelector" "tolerations" "priorityClassName") (pick .root.Values "imagePullSecrets") }}
{{- if $value }}
{{ $key }}: {{ toJson $value }}
{{- end }}
{{- end }}
{{- end }}

{{- define "rocketmq.spread" -}}
{{- $selector := dict "matchLabels" (include "rocketmq.selectorLabels" . | fromYaml) }}
{{- $node := dict "topologyKey" "kubernetes.io/hostname" "labelSelector" $selector }}
{{- $required := eq .values.antiAffinity "required" | ternary (list $node) (list) }}
{{- $preferred := $required | empty | ternary (list (dict "weight" 100 "podAffinityTerm" $node)) (list) }}
{{- if .group }}
{{- /* Clients pause for longer if the controllers' leader or their name server is lost with the master. */}}
{{- $controllers := include "mqcontroller.selectorLabels" .root.Subcharts.mqcontroller }}
{{- $nameServers := include "rocketmq.selectorLabels" (dict "root" .root "component" "namesrv") }}
{{- range list $controllers $nameServers }}
{{- $other := set (deepCopy $node) "labelSelector" (dict "matchLabels" (fromYaml .)) }}
{{- $preferred = append $preferred (dict "weight" 30 "podAffinityTerm" $other) }}
{{- end }}
{{- end }}
{{- if ne .values.antiAffinity "none" }}
affinity:
  podAntiAffinity:
    {{- with $required }}
    requiredDuringSchedulingIgnoredDuringExecution: {{ toJson . }}
    {{- end }}
    {{- with $preferred }}
    preferredDuringSchedulingIgnoredDuringExecution: {{ toJson . }}
    {{- end }}
{{- end }}
{{- if ne .values.zoneSpread "none" }}
topologySpreadConstraints:
  - topologyKey: topology.kubernetes.io/zone
    maxSkew: 1
    whenUnsatisfiable: {{ eq .values.zoneSpread "required" | ternary "DoNotSchedule" "ScheduleAnyway" }}
    labelSelector: {{ toJson $selector }}
{{- end }}
{{- end }}

{{- define "rocketmq.container" -}}
name: {{ .component }}
image: {{ .root.Values.image.repository }}:{{ .root.Values.image.tag | default .root.Chart.AppVersion }}
imagePullPolicy: {{ .root.Values.image.pullPolicy }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
{{- end }}

{{- define "rocketmq.resources" -}}
{{- $resources := .values.resources | default dict | deepCopy }}
{{- if not (or (dig "requests" "memory" "" $resources) (dig "limits" "memory" "" $resources)) }}
{{- $memory := dict "memory" (printf "%dMi" (add (mul .values.heapMegabytes 2) 512)) }}
{{- $resources = merge $resources (dict "requests" $memory "limits" $memory) }}
{{- end -}}
resources: {{ toJson $resources }}
{{- end }}

{{/* The environment of a container, with which mqadmin works there too. */}}
{{- define "rocketmq.env" -}}
{{- if regexMatch "-Xm[sx]" .values.javaOptions }}
{{- fail (printf "%s: javaOptions sets the heap; use heapMegabytes, which also sets the container's memory" .name) }}
{{- end }}
{{- $heap := int .values.heapMegabytes -}}
- {name: NAMESRV_ADDR, value: {{ include "rocketmq.nameServers" .root | quote }}}
- {name: JAVA_OPTS, value: {{ printf "-Xms%dm -Xmx%dm %s" $heap $heap .values.javaOptions | trim | quote }}}
{{- if include "rocketmq.secured" .root }}
- name: JAVA_OPT_EXT
  value: >-
    -Dtls.enable=true -Dtls.server.mode=enforcing -Dtls.test.mode.enable=false
    -Dtls.server.certPath=/etc/rocketmq-tls/tls.crt -Dtls.server.keyPath=/etc/rocketmq-tls/tls.key
    -Dtls.client.authServer=true -Dtls.client.trustCertPath=/etc/rocketmq-tls/ca.crt
{{- end }}
{{- end }}

{{/* With "signs", RocketMQ's tools find the brokers' credentials, whose JSON is also a valid tools.yml. */}}
{{- define "rocketmq.volumeMounts" -}}
- {name: tmp, mountPath: /tmp}
- {name: {{ eq .component "broker" | ternary "store" "tmp" }}, mountPath: /var/lib/mqcontroller}
{{- if .configuration }}
- {name: configuration, mountPath: /etc/rocketmq}
{{- end }}
{{- if include "rocketmq.secured" .root }}
- {name: tls, mountPath: /etc/rocketmq-tls}
{{- if .signs }}
- {name: credentials, mountPath: /opt/rocketmq/conf/tools.yml, subPath: innerClientAuthenticationCredentials}
{{- end }}
{{- end }}
{{- end }}

{{- define "rocketmq.volumes" -}}
- {name: tmp, emptyDir: {}}
{{- if .configuration }}
- {name: configuration, configMap: {name: {{ .name }}}}
{{- end }}
{{- $shared := .root.Values.global.rocketmq }}
{{- if include "rocketmq.secured" .root }}
- {name: tls, secret: {secretName: {{ quote $shared.tlsSecret }}, defaultMode: 0440}}
{{- if .signs }}
- {name: credentials, secret: {secretName: {{ quote $shared.credentialsSecret }}, defaultMode: 0440}}
{{- end }}
{{- end }}
{{- end }}

{{/* The Service of a workload, with its "port". Ends inside "ports". */}}
{{- define "rocketmq.service" -}}
apiVersion: v1
kind: Service
{{ include "rocketmq.metadata" . }}
  {{- with .values.service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .values.service.type }}
  ports:
    - name: {{ .component }}
      port: {{ .port }}
      {{- with .values.service.nodePort }}
      nodePort: {{ . }}
      {{- end }}
{{- end }}

{{- define "rocketmq.disruptionBudget" -}}
apiVersion: policy/v1
kind: PodDisruptionBudget
{{ include "rocketmq.metadata" . }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "rocketmq.selectorLabels" . | nindent 6 }}
{{- end }}

{{/* The beginning of a StatefulSet. Ends inside the Pod's spec. */}}
{{- define "rocketmq.statefulSet" -}}
apiVersion: apps/v1
kind: StatefulSet
{{ include "rocketmq.metadata" . }}
spec:
  serviceName: {{ .root.Release.Name }}-pods
  replicas: {{ .values.replicas }}
  # A Pod may need a later one to become ready.
  podManagementPolicy: Parallel
  # The rollout Job restarts the Pods.
  updateStrategy: {type: OnDelete}
  selector:
    matchLabels: {{- include "rocketmq.selectorLabels" . | nindent 6 }}
  template:
    {{- include "rocketmq.podMetadata" . | nindent 4 }}
    spec:
      {{- include "rocketmq.pod" . | nindent 6 }}
      {{- include "rocketmq.spread" . | indent 6 }}
      volumes: {{- include "rocketmq.volumes" . | nindent 8 }}
{{- end }}

{{/* A service account and its Role. The caller continues with the rules. */}}
{{- define "rocketmq.role" -}}
apiVersion: v1
kind: ServiceAccount
{{ include "rocketmq.metadata" . }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
{{ include "rocketmq.metadata" . }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ .name }}}
subjects:
  - {kind: ServiceAccount, name: {{ .name }}, namespace: {{ .root.Release.Namespace | quote }}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
{{ include "rocketmq.metadata" . }}
{{- end }}

{{/* Lets a workload's service account read nodes. These objects have no namespace, so their name includes it. */}}
{{- define "rocketmq.nodeReader" -}}
{{- $role := set (omit . "name") "name" (printf "%s.%s" .name .root.Release.Namespace) -}}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
{{ include "rocketmq.metadata" $role }}
rules:
  - {apiGroups: [""], resources: [nodes], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
{{ include "rocketmq.metadata" $role }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ $role.name }}}
subjects:
  - {kind: ServiceAccount, name: {{ .name }}, namespace: {{ .root.Release.Namespace | quote }}}
{{- end }}
