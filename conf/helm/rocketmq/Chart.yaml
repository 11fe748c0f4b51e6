apiVersion: v2
name: rocketmq
description: An Apache RocketMQ 5 cluster with mqcontroller and its agent
type: application
version: 0.8.0
# The tag of the image.
appVersion: "0.8.0"
kubeVersion: ">=1.27.0-0"
keywords: [rocketmq, broker, controller]
dependencies:
  # charts/mqcontroller is the chart beside this one.
  - {name: mqcontroller, version: 0.8.0}
