---
# Two groups of two replicas, crosswise on two machines. The third machine can be small: its controller keeps a majority when one of
# the others is lost. "Two replicas" in docs/guarantees.md says what this layout does not survive.
all:
  vars:
    ansible_user: root
    ansible_pipelining: true
    mqcontroller_archive: mqcontroller-0.8.0.tar.gz
    mqcontroller_rocketmq_archive: https://archive.apache.org/dist/rocketmq/5.5.1/rocketmq-all-5.5.1-bin-release.zip
controllers:
  hosts:
    10.0.0.1: {mqcontroller_id: n0}
    10.0.0.2: {mqcontroller_id: n1}
    10.0.0.3: {mqcontroller_id: n2}
nameservers:
  hosts:
    10.0.0.1:
    10.0.0.2:
    10.0.0.3:
brokers:
  hosts:
    10.0.0.1: {mqcontroller_group: broker-a, mqcontroller_second_group: broker-b}
    10.0.0.2: {mqcontroller_group: broker-b, mqcontroller_second_group: broker-a}
