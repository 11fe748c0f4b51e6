{{/* The keys of broker.conf that the chart sets, as YAML. */}}
{{- define "rocketmq.brokerKeys" -}}
brokerClusterName: {{ quote .root.Values.clusterName }}
brokerName: {{ quote .group }}
namesrvAddr: {{ include "rocketmq.nameServers" .root }}
enableControllerMode: true
controllerAddr: {{ include "mqcontroller.addresses" .root.Subcharts.mqcontroller }}
storePathRootDir: /var/lib/mqcontroller/store
listenPort: {{ .listenPort }}
haListenPort: {{ add1 .listenPort }}
probeListenPort: 10913
masterService: {{ ternary .name "" .hasService | quote }}
masterServiceAddress: {{ quote .address }}
{{- if .root.Values.monitoring.enabled }}
metricsExporterType: PROM
metricsPromExporterPort: 5557
{{- end }}
{{- if include "rocketmq.secured" .root }}
useTLS: true
authenticationEnabled: true
authorizationEnabled: true
authenticationMetadataProvider: org.apache.rocketmq.auth.authentication.provider.LocalAuthenticationMetadataProvider
authorizationMetadataProvider: org.apache.rocketmq.auth.authorization.provider.LocalAuthorizationMetadataProvider
{{- end }}
{{- end }}

{{/*
The replicationTls of a secured group. A new group enforces it, and an existing one keeps its mode. A renderer that cannot see the cluster,
such as Argo CD's, cannot tell the two apart if the values say "secured: true", and then gets the mode that suits both.
*/}}
{{- define "rocketmq.replicationTls" -}}
{{- $namespace := .root.Release.Namespace }}
{{- $installed := dig "data" "broker.conf" "" (lookup "v1" "ConfigMap" $namespace .name) }}
{{- $before := regexFind "(?m)^replicationTls = .*" $installed | trimPrefix "replicationTls = " }}
{{- $controllers := .root.Subcharts.mqcontroller }}
{{- $isNew := and (not $installed) (or (eq (include "mqcontroller.securedValue" $controllers) "auto") (include "mqcontroller.readsCluster" $controllers)) }}
{{- $mode := ternary "enforcing" "permissive" (or (not (empty $isNew)) (eq $before "enforcing")) }}
{{- if hasKey .values.configuration "replicationTls" }}
{{- $mode = regexReplaceAll "^(false|disabled)$" (toString .values.configuration.replicationTls | lower) "off" }}
{{- end }}
{{- if and $installed (has (list ($before | default "off") $mode) (list (list "off" "enforcing") (list "enforcing" "off"))) }}
{{- fail (printf "groups.%s: replicationTls would go from %s to %s, so a restarted broker could not replicate with the others; first upgrade with broker.configuration.replicationTls=permissive" .group ($before | default "off") $mode) }}
{{- end }}
{{- $mode }}
{{- end }}

{{/*
The agent's defaults that images up to 0.7.0 lack, as YAML, where such an image may read the file. An installed group keeps those that
its file has, because a container that restarts during an upgrade reads the new file with the old image.
*/}}
{{- define "rocketmq.keysForOldImages" -}}
{{- $installed := dig "data" "broker.conf" "" (lookup "v1" "ConfigMap" .root.Release.Namespace .name) | splitList "\n" }}
{{- $defaults := dict "allAckInSyncStateSet" true "flushDiskType" "SYNC_FLUSH" "cleanFileForciblyEnable" false "failUnconfirmedSends" true }}
{{- if ge (int .values.replicas) 3 }}
{{- $_ := set $defaults "minInSyncReplicas" 2 }}
{{- end }}
{{- $isOld := regexMatch `^0\.[0-7]\.` (toString .root.Values.image.tag) }}
{{- range $key, $value := $defaults }}
{{- if or $isOld (has (printf "%s = %v" $key $value) $installed) }}
{{ $key }}: {{ $value }}
{{- end }}
{{- end }}
{{- end }}

{{- define "rocketmq.brokerConf" -}}
{{- $keys := include "rocketmq.brokerKeys" . | fromYaml }}
{{- $fromEnvironment := list "brokerIP1" "brokerIP2" "innerClientAuthenticationCredentials" "initAuthenticationUser" }}
{{- if .values.zoneFromNode }}
{{- $fromEnvironment = append $fromEnvironment "brokerZone" }}
{{- end }}
{{- $reserved := concat (keys $keys) $fromEnvironment | join " " | lower | splitList " " }}
{{- $keys = merge $keys (include "rocketmq.keysForOldImages" . | fromYaml) }}
{{- range $key, $value := .values.configuration }}
{{- if has (lower $key) $reserved }}
{{- fail (printf "groups.%s: the chart manages the key %s; remove it from configuration" $.group $key) }}
{{- end }}
{{- $_ := set $keys $key $value }}
{{- end }}
{{- if include "rocketmq.secured" .root }}
{{- $_ := set $keys "replicationTls" (include "rocketmq.replicationTls" .) }}
{{- end }}
{{- if gt (int $keys.minInSyncReplicas) (int .values.replicas) }}
{{- fail (printf "groups.%s: minInSyncReplicas exceeds replicas, so every send would fail; lower it first" .group) }}
{{- end }}
{{- range $key, $value := $keys }}
{{- /* Helm reads numbers as floats, and would print 1000000 as 1e+06. */}}
{{ $key }} = {{ if kindIs "string" $value }}{{ $value }}{{ else }}{{ toJson $value }}{{ end }}
{{- end }}
{{- end }}
