# Makes a release small enough for four nodes on two cores. Everything else has the chart's default.
broker:
  heapMegabytes: 512
  javaOptions: &small -XX:TieredStopAtLevel=1 -XX:+UseSerialGC
nameServer: {heapMegabytes: 128, javaOptions: *small}
proxy: {heapMegabytes: 256, javaOptions: *small, replicas: 1}
mqcontroller: {javaOptions: *small}
