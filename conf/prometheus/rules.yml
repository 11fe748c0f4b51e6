# Alarms of mqcontroller for Prometheus. What only a leader knows is not a number on the other controllers, so "max" is the
# leader's word. The job of the controllers is named mqcontroller here; with several clusters, add a label of yours to each "by".
# runbook_url leads to a controller that is up; each serves its docs. If none is, it is the path in this distribution.
groups:
  - name: mqcontroller-controllers
    rules:
      - alert: ControllerDown
        expr: up{job="mqcontroller"} == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: Controller {{ $labels.instance }} does not answer
          description: One may be missing; when a majority is, no broker group can switch to another master.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/ControllerDown.md'
      - alert: ControllerQuorumAtRisk
        expr: sum(up{job="mqcontroller"}) <= floor(max(mqcontroller_cluster_voters) / 2) + 1 and max(mqcontroller_cluster_voters) > 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "Controllers that answer: {{ $value }}. That is just a majority, or less"
          description: Bring back the missing ones before anything else is touched.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/ControllerQuorumAtRisk.md'
      - alert: NoControllerLeader
        expr: sum(mqcontroller_is_leader) == 0 or absent(mqcontroller_is_leader)
        for: 15s
        labels: {severity: critical}
        annotations:
          summary: No controller leads
          description: Masters go on, but a group whose master dies stays without one.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/NoControllerLeader.md'
      - alert: TwoControllerLeaders
        expr: sum(mqcontroller_is_leader) > 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: More than one controller says that it leads
          description: Two clusters under one job, or a controller that was cut off and is scraped through another network.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/TwoControllerLeaders.md'
      - alert: ControllerLeaderChangesOften
        expr: max(increase(mqcontroller_leader_changes_total[15m])) > 3.5
        labels: {severity: warning}
        annotations:
          summary: Leadership of the controllers moved {{ $value | printf "%.0f" }} times in a quarter of an hour
          description: A network or a machine is unwell.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/ControllerLeaderChangesOften.md'
      - alert: ControllerFollowerBehind
        expr: max by (peer) (mqcontroller_follower_lag_entries) > 10000
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: Controller {{ $labels.peer }} is {{ $value }} entries behind
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/ControllerFollowerBehind.md'
      - alert: ControllerSyncSlow
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(mqcontroller_fsync_duration_seconds_bucket[5m]))) > 0.1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: One in a hundred synced writes of {{ $labels.instance }} takes longer than {{ $value | humanizeDuration }}
          description: Every answer to a broker waits for such a write on a majority.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/ControllerSyncSlow.md'
      - alert: ControllerCommitSlow
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(mqcontroller_commit_duration_seconds_bucket[5m]))) > 0.5
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: One in a hundred decisions of {{ $labels.instance }} takes longer than {{ $value | humanizeDuration }} to be committed
          description: Elections and changes of SyncStateSets take at least as long.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/ControllerCommitSlow.md'
      - alert: ControllerDiskNearlyFull
        expr: mqcontroller_disk_free_bytes < 1e9
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has {{ $value | humanize1024 }}B left for its log"
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/ControllerDiskNearlyFull.md'
      - alert: ControllerDiskImpaired
        expr: mqcontroller_disk_impaired == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The disk of {{ $labels.instance }} is full, or too slow to lead
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/ControllerDiskImpaired.md'
      - alert: ControllerStoreRecovering
        expr: mqcontroller_store_recovering == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} found its store damaged and is still without it"
          description: It does not vote until a leader has filled it.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/ControllerStoreRecovering.md'
      - alert: ControllerTasksFail
        expr: increase(mqcontroller_tasks_failed_total[15m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} met an error that it did not expect"
          description: The work was left out; the log has it.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/ControllerTasksFail.md'
      - alert: ControllerOverloaded
        expr: increase(mqcontroller_loop_mailbox_full_total[5m]) + increase(mqcontroller_raft_mailbox_full_total[5m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} refuses requests, because too many wait"
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/ControllerOverloaded.md'
      - alert: ControllerVersionsDiffer
        expr: count(count by (version) (mqcontroller_build_info)) > 1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} versions of mqcontroller run in one cluster"
          description: New features wait until every controller knows them.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/ControllerVersionsDiffer.md'
      - alert: ControllerMembershipsDiffer
        expr: max(mqcontroller_cluster_voters) != min(mqcontroller_cluster_voters)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Controllers disagree on how many of them vote
          description: One is cut off, or was removed and still runs.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/ControllerMembershipsDiffer.md'
      # Not while versions differ: they may write the same things differently.
      - alert: ControllerStatesDiffer
        expr: max(mqcontroller_state_checkpoint_hash) != min(mqcontroller_state_checkpoint_hash) and max(mqcontroller_state_checkpoint_index) == min(mqcontroller_state_checkpoint_index) unless count(count by (version) (mqcontroller_build_info)) > 1
        labels: {severity: critical}
        annotations:
          summary: Controllers do not hold the same after the same entry of their log
          description: A bug, or a damaged memory. mqctl verify shows which one differs from the others.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/ControllerStatesDiffer.md'
      - alert: ControllerConfigurationsDiffer
        expr: max(mqcontroller_config_checksum) != min(mqcontroller_config_checksum) unless count(count by (version) (mqcontroller_build_info)) > 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: Controllers would decide by different values of their configuration
          description: mqctl config diff shows the keys. What holds changes with the leader.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/ControllerConfigurationsDiffer.md'

  - name: mqcontroller-broker-groups
    rules:
      - alert: BrokerGroupWithoutMaster
        expr: max(mqcontroller_masters_missing) > 0
        for: 10s
        labels: {severity: critical}
        annotations:
          summary: 'Broker groups without a master, which take no writes: {{ $value }}{{ range $i, $group := query `mqcontroller_group_problem{reason=~"NO_MASTER|ELECTION_WAITS"}` | sortByLabel "broker_name" }}{{ if lt $i 3 }}{{ if eq $i 0 }}: {{ else }}, {{ end }}{{ $group.Labels.cluster }}/{{ $group.Labels.broker_name }}{{ end }}{{ end }}'
          description: 'mqctl group list --troubled names them, mqctl group describe GROUP says why nobody can be elected.{{ range query `mqcontroller_group_problem{reason=~"NO_MASTER|ELECTION_WAITS"}` | sortByLabel "broker_name" }} http://{{ .Labels.instance }}/#/group/{{ .Labels.cluster }}/{{ .Labels.broker_name }}{{ end }}'
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/BrokerGroupWithoutMaster.md'
      - alert: UncleanElection
        expr: sum(increase(mqcontroller_unclean_elections_total[10m])) > 0
        labels: {severity: critical}
        annotations:
          summary: A master was elected from outside the SyncStateSet
          description: Acknowledged messages may be lost. mqctl events names the group.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/UncleanElection.md'
      - alert: SyncStateSetOfOne
        expr: min(mqcontroller_isr_size_min > 0) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'A broker group has nobody who could take over{{ range $i, $group := query `mqcontroller_group_problem{reason=~"NO_OTHER_IN_SYNC|ONE_REPLICA"}` | sortByLabel "broker_name" }}{{ if lt $i 3 }}{{ if eq $i 0 }}: {{ else }}, {{ end }}{{ $group.Labels.cluster }}/{{ $group.Labels.broker_name }}{{ end }}{{ end }}'
          description: 'Its SyncStateSet is its master alone.{{ range query `mqcontroller_group_problem{reason=~"NO_OTHER_IN_SYNC|ONE_REPLICA"}` | sortByLabel "broker_name" }} http://{{ .Labels.instance }}/#/group/{{ .Labels.cluster }}/{{ .Labels.broker_name }}{{ end }}'
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/SyncStateSetOfOne.md'
      - alert: MastersChangeOften
        expr: sum(increase(mqcontroller_elections_total{result="elected"}[15m])) > 20
        labels: {severity: warning}
        annotations:
          summary: '{{ $value | printf "%.0f" }} elections of masters in a quarter of an hour'
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/MastersChangeOften.md'
      - alert: RequestsFenced
        expr: sum by (reason) (rate(mqcontroller_fenced_requests_total[5m])) > 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value | humanize }} requests a second are refused: {{ $labels.reason }}"
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/RequestsFenced.md'
      - alert: ConnectionsRejected
        expr: sum by (instance, reason) (rate(mqcontroller_rejected_total[5m])) > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} ends {{ $value | humanize }} connections a second: {{ $labels.reason }}"
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/ConnectionsRejected.md'
      - alert: BrokerGroupMixed
        expr: max(mqcontroller_broker_groups_mixed) > 0
        for: 1d
        labels: {severity: info}
        annotations:
          summary: "Broker groups of which only some replicas have the agent: {{ $value }}"
          description: The weaker rule holds in them.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/BrokerGroupMixed.md'

  # Whether a slave is connected, and when masters fence, only agents tell.
  - name: mqcontroller-slaves
    rules:
      - alert: SlaveDelayed
        expr: max(mqcontroller_slave_lag_max_seconds) > 3
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: A slave is {{ $value | humanizeDuration }} behind its master
          description: mqctl group describe GROUP shows the lag of each; with metricsPerBroker=true mqcontroller_slave_lag_seconds does.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/SlaveDelayed.md'
      - alert: SlaveFarBehind
        # 10,000 messages of 1 KB.
        expr: max(mqcontroller_slave_lag_bytes_max) > 10e6
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: A slave lacks {{ $value | humanize1024 }}B of what its master has
          description: mqctl group describe GROUP shows the lag of each; with metricsPerBroker=true mqcontroller_slave_lag_bytes does.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/SlaveFarBehind.md'
      - alert: SlaveNotRunning
        expr: max(mqcontroller_slaves_disconnected) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Slaves that are not connected to their masters: {{ $value }}"
          description: mqctl group list --troubled names their groups; with metricsPerBroker=true mqcontroller_slave_connected them.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/SlaveNotRunning.md'
      - alert: LogDamaged
        # Repaired within seconds, as a rule: the series stays for an hour.
        expr: max by (cluster, broker_name, broker_id) (mqcontroller_log_differences) > 0
        labels: {severity: warning}
        annotations:
          summary: The log of replica {{ $labels.broker_id }} of {{ $labels.cluster }}/{{ $labels.broker_name }} was damaged
          description: mqctl group describe {{ $labels.broker_name }} tells whether it is repaired. Look at its disk.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/LogDamaged.md'
      - alert: MasterNotConfirmed
        expr: max by (cluster, broker_name) (mqcontroller_group_problem{reason="MASTER_NOT_CONFIRMED"}) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The master of {{ $labels.cluster }}/{{ $labels.broker_name }} does not report that it accepts writes
          description: mqctl group describe {{ $labels.broker_name }} shows the role that each replica reports.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/MasterNotConfirmed.md'
      - alert: BrokerIdentityConflict
        expr: max by (cluster, broker_name, broker_id) (mqcontroller_replica_problem{reason="IDENTITY_CONFLICT"}) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: Two brokers run as replica {{ $labels.broker_id }} of {{ $labels.cluster }}/{{ $labels.broker_name }}
          description: mqctl group describe {{ $labels.broker_name }} names the rejected one. Keep both stores.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/BrokerIdentityConflict.md'
      - alert: SlaveUnfit
        expr: max by (cluster, broker_name, broker_id) (mqcontroller_replica_problem{reason="UNFIT"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Replica {{ $labels.broker_id }} of {{ $labels.cluster }}/{{ $labels.broker_name }} is in sync, but unfit to take over
          description: mqctl group describe {{ $labels.broker_name }} shows the cause.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/SlaveUnfit.md'
      - alert: ReplicaDead
        expr: max(mqcontroller_replicas) - max(mqcontroller_replicas_alive) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'Registered replicas that are dead: {{ $value }}{{ range $i, $group := query `mqcontroller_group_problem{reason=~"REPLICA_DEAD|NO_OTHER_IN_SYNC"}` | sortByLabel "broker_name" }}{{ if lt $i 3 }}{{ if eq $i 0 }}: {{ else }}, {{ end }}{{ $group.Labels.cluster }}/{{ $group.Labels.broker_name }}{{ end }}{{ end }}'
          description: 'mqctl group list --troubled names their groups. One that will not come back is replaced by mqctl group replace.{{ range query `mqcontroller_group_problem{reason=~"REPLICA_DEAD|NO_OTHER_IN_SYNC"}` | sortByLabel "broker_name" }} http://{{ .Labels.instance }}/#/group/{{ .Labels.cluster }}/{{ .Labels.broker_name }}{{ end }}'
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/ReplicaDead.md'
      # In a planned switch-over or stop the old master fences first, as it was told to.
      - alert: MastersFence
        expr: sum(increase(mqcontroller_fencings_total[10m])) - sum(increase(mqcontroller_elections_total{reason=~"operator|master_resigned"}[10m])) > 0.5
        labels: {severity: warning}
        annotations:
          summary: 'Masters that stopped to take writes without being told to, in ten minutes: {{ $value | printf "%.0f" }}'
          description: They reach neither the controllers nor all of their slaves, or were replaced.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/MastersFence.md'
      - alert: AgentsFenced
        expr: max(mqcontroller_agents_fenced) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Brokers that have no role: {{ $value }}"
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/AgentsFenced.md'
      - alert: ControllerCertificateExpires
        expr: mqcontroller_certificate_expiry_seconds < 14 * 86400
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The certificate of {{ $labels.instance }} is valid for {{ $value | humanizeDuration }}"
          description: Those who check certificates don't connect to it after that.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/ControllerCertificateExpires.md'
      - alert: ControllersOpenToEverybody
        expr: max(mqcontroller_open_to_everybody) > 0
        for: 1h
        labels: {severity: info}
        annotations:
          summary: The controllers serve whoever reaches their port
          description: authenticationEnabled is not in force. mqctl security tells who would be shut out by it.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/ControllersOpenToEverybody.md'
