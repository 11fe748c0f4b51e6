# All values with their defaults. values.schema.json rejects unknown values. docs/kubernetes.md has the procedures.

# These also apply to the controllers.
global:
  rocketmq:
    # Requires TLS and authentication: true, false or auto. It cannot be changed later. With auto, a new release is secured, and an
    # installed one keeps its value. A secured release generates the two Secrets below if they are missing.
    secured: auto
    # Has tls.crt, tls.key (PKCS #8) and ca.crt.
    tlsSecret: rocketmq-tls
    # Has innerClientAuthenticationCredentials and initAuthenticationUser, as in broker.conf.
    credentialsSecret: rocketmq-credentials
    # Any change of this text restarts all Pods, one at a time.
    restartedAt: ""

# brokerClusterName. It cannot be changed later.
clusterName: DefaultCluster

# The broker groups by brokerName. Each can override any value under "broker". To leave out broker-a, set it to null.
groups:
  broker-a: {}

broker:
  # A number, or auto: three, but two in a release that was installed with 0.7.0 or earlier.
  replicas: auto
  # Keys for broker.conf. The chart sets the names, addresses, ports and paths. The agent's defaults lose no acknowledged message.
  configuration:
    # Sends wait this long for a slave whose node is lost.
    haMaxTimeSlaveNotCatchup: 4000
    killFrozenBroker: true
    # A restarted name server has no routes for this long. RocketMQ allows no less.
    registerNameServerPeriod: 10000
  # The Service that leads to the master.
  service:
    # Without it, clients get the master's Pod address, and follow a failover at their next route refresh.
    enabled: true
    # ClusterIP, NodePort or LoadBalancer.
    type: ClusterIP
    # 0: Kubernetes chooses it.
    nodePort: 0
    annotations: {}
    # The host:port that the name servers give to all clients. Default: the Service's cluster IP.
    advertisedAddress: ""
    # Successive masters take turns on this many consecutive ports. 0: four, or one with an advertisedAddress.
    ports: 0
  # Sets brokerZone from the node's label topology.kubernetes.io/zone. It adds a ClusterRole that may read nodes.
  zoneFromNode: false
  persistence:
    size: 50Gi
    # Default: the cluster's default class.
    storageClass: ""
  # The name servers and the proxy have the following values too.
  heapMegabytes: 2048
  javaOptions: ""
  # Unless you set one of them, the memory request and limit are twice the heap plus 512 MiB, which includes the page cache.
  resources:
    requests: {cpu: 500m}
  # Keeps the replicas on separate nodes: required (always), preferred (if there are enough nodes) or none.
  antiAffinity: required
  # Spreads the replicas across zones: required, preferred or none.
  zoneSpread: preferred
  nodeSelector: {}
  tolerations: []
  priorityClassName: ""
  podAnnotations: {}

nameServer:
  # A change restarts the brokers, which list every name server.
  replicas: 2
  service: {type: ClusterIP, nodePort: 0, annotations: {}}
  heapMegabytes: 512
  javaOptions: ""
  resources:
    requests: {cpu: 100m}
  antiAffinity: required
  zoneSpread: preferred
  nodeSelector: {}
  tolerations: []
  priorityClassName: ""
  podAnnotations: {}

# RocketMQ's proxy: gRPC on port 8081, and the remoting protocol on 8080.
proxy:
  enabled: false
  replicas: 2
  # Keys for rmq-proxy.json.
  configuration:
    topicRouteServiceCacheRefreshSeconds: 1
    useEndpointPortFromRequest: true
  # nodePort applies to gRPC.
  service: {type: ClusterIP, nodePort: 0, annotations: {}}
  heapMegabytes: 1024
  javaOptions: ""
  resources:
    requests: {cpu: 250m}
  antiAffinity: preferred
  zoneSpread: preferred
  nodeSelector: {}
  tolerations: []
  priorityClassName: ""
  podAnnotations: {}

# Any value of the chart mqcontroller, such as image.repository.
mqcontroller:
  updateStrategy: OnDelete
  antiAffinity: required
  topologySpreadConstraints:
    - topologyKey: topology.kubernetes.io/zone
      maxSkew: 1
      whenUnsatisfiable: ScheduleAnyway
      labelSelector:
        matchLabels: {app.kubernetes.io/component: controller}
      matchLabelKeys: [app.kubernetes.io/instance]

# The image of the brokers, the name servers and the proxy. It is not published: push it to your own registry.
image:
  repository: mqcontroller-broker
  # Default: the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

# Grants the permission that OpenShift demands for writing a Pod's address into an EndpointSlice.
openShift: false

podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  # Otherwise each start would visit every file of the store.
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}

rollout:
  # The Job that restarts outdated Pods gives up after this time. The next upgrade continues its work.
  timeoutSeconds: 21600

# PodMonitors and alert rules for the Prometheus operator. It also enables the brokers' own exporter, which restarts them.
monitoring:
  enabled: false
  interval: 15s
  labels: {}
