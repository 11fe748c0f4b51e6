# Puts one replica into each of three zones. Give this file before your own.
broker:
  replicas: 3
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
