---
# Three machines that each run a controller, a name server and a broker. A machine can be in any of the three lists.
# roles/mqcontroller/defaults/main.yml describes all variables.
all:
  vars:
    ansible_user: root
    ansible_pipelining: true
    mqcontroller_archive: mqcontroller-0.8.0.tar.gz
    mqcontroller_rocketmq_archive: https://archive.apache.org/dist/rocketmq/5.5.1/rocketmq-all-5.5.1-bin-release.zip
  hosts:
    10.0.0.1: {mqcontroller_zone: a}
    10.0.0.2: {mqcontroller_zone: b}
    10.0.0.3: {mqcontroller_zone: c}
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
    10.0.0.1: {mqcontroller_group: broker-a}
    10.0.0.2: {mqcontroller_group: broker-a}
    10.0.0.3: {mqcontroller_group: broker-a}
