# All values with their defaults. values.schema.json rejects unknown values.

# The number of controllers. Three tolerate one failure, and five tolerate two. After the first installation, a change also needs
# mqctl commands: see docs/kubernetes.md.
replicas: 3

# Controller ids by pod number, such as {"1": n1b}. The defaults are n0, n1 and so on. A controller that has lost its volume
# needs a new id: see docs/kubernetes.md.
ids: {}

image:
  # The image is not published. Load it on the nodes, or push it to your own registry and name it here.
  repository: mqcontroller
  # Default: the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

# Resource names begin with the release name, unless these values override it.
nameOverride: ""
fullnameOverride: ""

# controllerDLegerGroup, the name of the controller cluster. It cannot be changed later.
group: group1

# Requires TLS and authentication: true, false or auto. It cannot be changed later. With auto, an installed release keeps its value, and
# a new one is secured unless it has environmentSecrets or configuration.authenticationEnabled.
secured: auto
# Has innerClientAuthenticationCredentials and initAuthenticationUser. A secured release generates it if it is missing.
# Default: NAME-credentials.
credentialsSecret: ""

# Additional keys for controller.conf (docs/configuration.md). The chart sets the peers, the store and the ports.
# An unsecured release serves every client, until trustedHosts names the range of the brokers' Pods.
configuration:
  logFormat: json

# Secrets with keys that must not appear in a ConfigMap. Each entry is a key with the prefix MQCONTROLLER_, such as
# MQCONTROLLER_INNERCLIENTAUTHENTICATIONCREDENTIALS and MQCONTROLLER_INITAUTHENTICATIONUSER (docs/security.md).
environmentSecrets: []

tls:
  # A secret with tls.crt, tls.key and ca.crt, as cert-manager creates it. The certificate must be valid for all controllers:
  # *.NAME-headless.NAMESPACE.svc. A secured release generates it if it is missing, by default as NAME-tls. Otherwise the controllers
  # use self-signed certificates without it.
  secret: ""
  # disabled, permissive (with and without TLS) or enforcing. A secured release always enforces TLS.
  mode: permissive

persistence:
  size: 5Gi
  # Default: the cluster's default class. Each decision waits for a disk sync, so a local SSD is best.
  storageClass: ""

# JVM options. The default heap of 256 MB is enough for 10,000 groups.
javaOptions: ""
resources:
  requests: {cpu: 250m, memory: 512Mi}
  limits: {memory: 768Mi}

# RollingUpdate restarts the controllers even while one of them is down. OnDelete leaves the restarts to you, or to the chart rocketmq.
updateStrategy: RollingUpdate

# Keeps controllers on separate nodes: preferred (if there are enough nodes), required (always) or none.
antiAffinity: preferred
# Replaces the antiAffinity rule.
affinity: {}
nodeSelector: {}
tolerations: []
topologySpreadConstraints: []
priorityClassName: ""

podAnnotations: {}
podLabels: {}
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  seccompProfile: {type: RuntimeDefault}

serviceAccount:
  # The controllers do not use the Kubernetes API. Default: the namespace's default account, without its token.
  name: ""

disruptionBudget:
  enabled: true

# For the Prometheus operator. The job is named mqcontroller, as the alerts and the Grafana dashboard expect.
serviceMonitor:
  enabled: false
  interval: 15s
  labels: {}
