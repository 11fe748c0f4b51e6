{{- define "mqcontroller.name" -}}
{{- default .Chart.Name .Values.nameOverride | trunc 40 | trimSuffix "-" }}
{{- end }}

{{/* Names of pods and of the headless service have a suffix, and a host's name has at most 63 letters. */}}
{{- define "mqcontroller.fullname" -}}
{{- $name := include "mqcontroller.name" . -}}
{{- if .Values.fullnameOverride -}}
{{- .Values.fullnameOverride | trunc 50 | trimSuffix "-" }}
{{- else if contains $name .Release.Name -}}
{{- .Release.Name | trunc 50 | trimSuffix "-" }}
{{- else -}}
{{- printf "%s-%s" .Release.Name $name | trunc 50 | trimSuffix "-" }}
{{- end }}
{{- end }}

{{- define "mqcontroller.selectorLabels" -}}
app.kubernetes.io/name: {{ include "mqcontroller.name" . }}
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{- define "mqcontroller.labels" -}}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/component: controller
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{ include "mqcontroller.selectorLabels" . }}
{{- end }}

{{- define "mqcontroller.image" -}}
{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
{{- end }}

{{/* Host and port of the controller with this number: (list . 0). With the namespace, because brokers elsewhere are told it, too. */}}
{{- define "mqcontroller.address" -}}
{{- $root := index . 0 -}}
{{- $name := include "mqcontroller.fullname" $root -}}
{{ $name }}-{{ index . 1 }}.{{ $name }}-headless.{{ $root.Release.Namespace }}.svc:9877
{{- end }}

{{- define "mqcontroller.addresses" -}}
{{- $addresses := list -}}
{{- range $i := until (int .Values.replicas) -}}
{{- $addresses = append $addresses (include "mqcontroller.address" (list $ $i)) -}}
{{- end -}}
{{ join ";" $addresses }}
{{- end }}
