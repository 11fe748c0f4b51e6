apiVersion: v2
name: mqcontroller
description: Controllers for Apache RocketMQ 5 broker groups
type: application
version: 0.8.0
# The tag of the image.
appVersion: "0.8.0"
kubeVersion: ">=1.25.0-0"
keywords: [rocketmq, controller, raft]
