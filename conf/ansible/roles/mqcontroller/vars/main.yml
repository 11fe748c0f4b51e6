---
# The release that holds this role provides mqctl, the units and the recommended settings, whichever release the machines run.
mqcontroller_home: "{{ (role_path ~ '/../../../..') | realpath }}"
mqcontroller_work: "{{ mqcontroller_state_dir }}/work"
mqcontroller_secured: "{{ mqcontroller_state_dir }}/secured"
mqcontroller_mqctl: "{{ mqcontroller_state_dir }}/bin/mqctl"
mqcontroller_mqadmin: "{{ mqcontroller_state_dir }}/bin/mqadmin"
mqcontroller_wait: --wait={{ mqcontroller_wait_minutes }}m
mqcontroller_retries: "{{ mqcontroller_wait_minutes | int * 12 }}"
mqcontroller_etc: /etc/mqcontroller
mqcontroller_releases: /opt/mqcontroller-releases

mqcontroller_controllers: "{{ groups.controllers | map('extract', hostvars, 'mqcontroller_machine') | list }}"
mqcontroller_brokers: "{{ groups.brokers | map('extract', hostvars, 'mqcontroller_machine') | list }}"
mqcontroller_groups: "{{ mqcontroller_brokers | map(attribute='group') | unique | list }}"
mqcontroller_controller_addresses: "{{ mqcontroller_controllers | map(attribute='address') | map('regex_replace', '$', ':9877') | list }}"
mqcontroller_namesrv_addresses: >-
  {{ groups.nameservers | map('extract', hostvars, ['mqcontroller_machine', 'address']) | map('regex_replace', '$', ':9876') | join(';') }}

# A service runs from the directories of its releases, so that a new release changes nothing under a running process.
mqcontroller_own_release: "{{ mqcontroller_releases }}/mqcontroller-{{ mqcontroller_archives.results[0].stat.checksum[:12] }}"
mqcontroller_rocketmq_release: "{{ mqcontroller_releases }}/rocketmq-{{ mqcontroller_archives.results[1].stat.checksum[:12] }}"

mqcontroller_services:
  controller:
    unit: mqcontroller
    holder: controller-{{ mqcontroller_machine.id }}
    private: [users]
    generated: []
    other_units: [mqcontroller-backup.service, mqcontroller-backup.timer]
    directory: "{{ mqcontroller_controller_dir }}"
    java_opts: "{{ mqcontroller_controller_java_opts }}"
  namesrv:
    unit: mqnamesrv
    holder: namesrv
    private: []
    generated: [namesrv.env]
    other_units: []
    directory: /var/lib/mqnamesrv
    java_opts: -Duser.home=/var/lib/mqnamesrv {{ mqcontroller_namesrv_java_opts }}
  broker:
    unit: mqbroker
    holder: group-{{ (mqcontroller_cluster ~ '-' ~ mqcontroller_machine.group) | regex_replace('[^A-Za-z0-9._-]', '-') }}
    private: []
    generated: [broker.env]
    other_units: []
    directory: "{{ mqcontroller_broker_dir }}"
    java_opts: -Duser.home={{ mqcontroller_broker_dir }} {{ mqcontroller_broker_java_opts }}
mqcontroller_service: "{{ mqcontroller_services[mqcontroller_kind] }}"

# Holds the digest of the files with which the service was last started.
mqcontroller_stamp: "{{ mqcontroller_etc }}/{{ mqcontroller_kind }}.started"
