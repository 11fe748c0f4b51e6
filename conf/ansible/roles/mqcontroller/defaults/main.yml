---
# Required: the archives of mqcontroller and RocketMQ for the machines. Each is a URL, or a path that is absolute or relative to the
# inventory. A URL is downloaded once, and verified if you give a checksum such as "sha512:…".
mqcontroller_archive: ""
mqcontroller_archive_checksum: ""
mqcontroller_rocketmq_archive: ""
mqcontroller_rocketmq_archive_checksum: ""

# On the workstation. It gets secured, bin, prometheus and work. Back up secured, which has the CA and all secrets.
# By default it is .mqcontroller/NAME beside the inventory NAME.yml, or the inventory's directory if that has this cluster's secured.
mqcontroller_state_dir: ""

mqcontroller_cluster: DefaultCluster  # brokerClusterName
mqcontroller_controller_group: group1  # controllerDLegerGroup
# The tools in bin act as the first operator. The controllers reject an operator that is no longer listed.
mqcontroller_operators: [admin]
# A run renews the certificates that expire within 30 days, without a restart.
mqcontroller_certificate_days: 825
# Renews all certificates now. Give it with -e.
mqcontroller_renew_certificates: false

# Whether brokers and name servers reject clients without TLS: true or false. By default a new cluster does, and an installed one keeps
# the mode that its state directory records.
mqcontroller_require_tls: ""

# Keys that are added to the configuration files. A broker's replace those of conf/broker-safe.conf in mqcontroller_archive.
# A central setting, which "mqctl config set --cluster" or "--group" stores, overrides a broker's key here.
mqcontroller_controller_settings: {}
mqcontroller_namesrv_settings: {}
mqcontroller_broker_settings: {}
# A machine's second broker gets these on top. Its listenPort is by default that of the first plus 10.
mqcontroller_second_broker_settings: {}

mqcontroller_controller_java_opts: ""
mqcontroller_namesrv_java_opts: ""
mqcontroller_broker_java_opts: -Xms4g -Xmx4g

# A service does not start before its directory is mounted. The services cannot see /home, /root and /tmp.
# A change moves no data, so stop the service and move its directory first.
mqcontroller_controller_dir: /var/lib/mqcontroller
mqcontroller_broker_dir: /var/lib/rocketmq
mqcontroller_second_broker_dir: /var/lib/rocketmq2

# Your own Java, 25 or later. By default the services use such a Java on the PATH, or else in /usr/lib/jvm.
mqcontroller_java_home: ""
# Installed on a machine that has none. By default the Java package of Debian, Ubuntu, the RHEL family or openEuler.
mqcontroller_packages: []

# For the brokers' machines. RocketMQ maps every file of its store into memory.
mqcontroller_kernel_settings:
  vm.max_map_count: 655360
  vm.overcommit_memory: 1
  vm.swappiness: 1

# Restart a broker even if its group then rejects writes, or a controller even if the others have no majority.
mqcontroller_allow_downtime: false
# How many machines may restart their brokers together, as far as the controllers' leader allows. Ansible needs as many forks.
mqcontroller_parallel: 1
# The time limit of each wait for the cluster, in minutes.
mqcontroller_wait_minutes: 10
# Further options of "mqctl group add", such as [--ordered=TOPIC].
mqcontroller_group_add_options: []
# Further options of "mqctl roll", such as [--no-balance, --settle=1m].
mqcontroller_roll_options: []
# A snapshot from which the controllers are restored, absolute or relative to the inventory. Give it with -e; see docs/operations.md.
mqcontroller_restore: ""

# These variables describe one machine, and have no default here:
#   mqcontroller_address          its address for the other machines and for clients; by default ansible_host, or else its name
#   mqcontroller_zone             its rack or data center; optional
#   mqcontroller_id               required for a controller: an id that the cluster has never used for another one
#   mqcontroller_replaces         for a new controller: the id of the one that it replaces
#   mqcontroller_group            required for a broker: its brokerName
#   mqcontroller_second_group     the brokerName of a second broker on it, whose service is mqbroker2; optional
#   mqcontroller_replaces_broker  for a new broker: the address of the lost machine whose replica it replaces
