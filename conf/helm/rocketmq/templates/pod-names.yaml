# Gives the Pods of the StatefulSets their DNS names.
apiVersion: v1
kind: Service
{{ include "rocketmq.metadata" (dict "root" $ "name" (printf "%s-pods" .Release.Name) "component" "pods") }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/instance: {{ .Release.Name | quote }}
