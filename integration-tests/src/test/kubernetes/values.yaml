# Makes a release small enough for four nodes on two cores. Everything else has the chart's default.
broker:
  heapMegabytes: 512
  javaOptions: &small -XX:TieredStopAtLevel=1 -XX:+UseSerialGC
nameServer: {heapMegabytes: 128, javaOptions: *small}
proxy:
  heapMegabytes: 256
  javaOptions: *small
  # The only proxy runs beside the clients, so that no drain or partition stops it.
  replicas: 1
  nodeSelector: {kubernetes.io/hostname: node4}
  tolerations: [{key: clients, operator: Exists}]
mqcontroller: {javaOptions: *small}
