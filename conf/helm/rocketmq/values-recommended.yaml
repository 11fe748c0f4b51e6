# The recommended settings of docs/guarantees.md, for nodes in three zones. Give this file before your own.
# Set broker.configuration.failUnconfirmedSends there too. It changes what producers see, so an upgrade does not turn it on.
broker:
  replicas: 3
  configuration:
    minInSyncReplicas: 2
  zoneSpread: required
  zoneFromNode: true

nameServer:
  zoneSpread: required

mqcontroller:
  topologySpreadConstraints:
    - topologyKey: topology.kubernetes.io/zone
      maxSkew: 1
      whenUnsatisfiable: DoNotSchedule
      labelSelector:
        matchLabels: {app.kubernetes.io/component: controller}
      matchLabelKeys: [app.kubernetes.io/instance]
