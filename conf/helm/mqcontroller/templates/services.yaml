# One name for tools and the console. Brokers list each controller, as NOTES.txt shows.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "mqcontroller.fullname" . }}
  labels: {{- include "mqcontroller.labels" . | nindent 4 }}
spec:
  selector: {{- include "mqcontroller.selectorLabels" . | nindent 4 }}
  ports:
    - {name: controller, port: 9877, targetPort: controller}
    - {name: http, port: 9880, targetPort: http}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ include "mqcontroller.fullname" . }}-headless
  labels: {{- include "mqcontroller.labels" . | nindent 4 }}
    mqcontroller/metrics: "true"
spec:
  clusterIP: None
  # The first start needs all controllers, so they must find each other before they are ready.
  publishNotReadyAddresses: true
  selector: {{- include "mqcontroller.selectorLabels" . | nindent 4 }}
  ports:
    - {name: controller, port: 9877, targetPort: controller}
    - {name: http, port: 9880, targetPort: http}
