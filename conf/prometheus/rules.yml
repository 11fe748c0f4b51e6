# Prometheus alert rules for mqcontroller. They expect the scrape job to be named mqcontroller.
# Only the leader reports the metrics about live brokers. The followers report NaN, so max() yields the leader's value.
# To monitor several clusters, give each a label and add it to every aggregation.
# runbook_url points to a controller that is up, because each serves the runbooks. If none is, it is a path in the distribution.
groups:
  - name: mqcontroller-controllers
    rules:
      - alert: ControllerDown
        expr: up{job="mqcontroller"} == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: Controller {{ $labels.instance }} is down or unreachable
          description: Failover keeps working while a majority of the controllers is up.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/ControllerDown.md'
      - alert: ControllerQuorumAtRisk
        expr: sum(up{job="mqcontroller"}) <= floor(max(mqcontroller_cluster_voters) / 2) + 1 and max(mqcontroller_cluster_voters) > 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: The controllers' quorum is at risk or lost, with {{ $value }} up
          description: Without a quorum no broker group can fail over. Restore the missing controllers before any other maintenance.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/ControllerQuorumAtRisk.md'
      - alert: NoControllerLeader
        expr: sum(mqcontroller_is_leader) == 0 or absent(mqcontroller_is_leader)
        for: 15s
        labels: {severity: critical}
        annotations:
          summary: The controllers have no leader
          description: No broker group can fail over, and a master that needs a lease stops accepting writes.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/NoControllerLeader.md'
      - alert: TwoControllerLeaders
        expr: sum(mqcontroller_is_leader) > 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: More than one controller reports that it is the leader
          description: Usually two clusters are scraped under one job. Otherwise a partitioned leader has not stepped down.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/TwoControllerLeaders.md'
      - alert: ControllerLeaderChangesOften
        expr: max(increase(mqcontroller_leader_changes_total[15m])) > 3.5
        labels: {severity: warning}
        annotations:
          summary: The controllers' leader changed {{ $value | printf "%.0f" }} times in 15 minutes
          description: Check the disks, the CPU and the network of the controllers.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/ControllerLeaderChangesOften.md'
      - alert: ControllerFollowerBehind
        expr: max by (peer) (mqcontroller_follower_lag_entries) > 10000
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: Controller {{ $labels.peer }} lags the leader by {{ $value }} Raft log entries
          description: Check its disk and its network.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/ControllerFollowerBehind.md'
      - alert: ControllerSyncSlow
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(mqcontroller_fsync_duration_seconds_bucket[5m]))) > 0.1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: p99 fsync latency on {{ $labels.instance }} is {{ $value | humanizeDuration }}
          description: Every metadata change waits for an fsync on a majority of the controllers.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/ControllerSyncSlow.md'
      - alert: ControllerCommitSlow
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(mqcontroller_commit_duration_seconds_bucket[5m]))) > 0.5
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: p99 commit latency on {{ $labels.instance }} is {{ $value | humanizeDuration }}
          description: This latency adds to every master election and SyncStateSet change.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/ControllerCommitSlow.md'
      - alert: ControllerDiskNearlyFull
        expr: mqcontroller_disk_free_bytes < 1e9
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Controller {{ $labels.instance }} has only {{ $value | humanize1024 }}B of free disk space
          description: Free up space on the disk of controllerStorePath. No restart is needed.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/ControllerDiskNearlyFull.md'
      - alert: ControllerDiskImpaired
        expr: mqcontroller_disk_impaired == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The disk of controller {{ $labels.instance }} is full or too slow
          description: The controller gives up leadership if another one can lead.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/ControllerDiskImpaired.md'
      - alert: ControllerStoreRecovering
        expr: mqcontroller_store_recovering == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: Controller {{ $labels.instance }} has not yet recovered its corrupt store
          description: It does not vote until it has replicated the store from a leader.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/ControllerStoreRecovering.md'
      - alert: ControllerTasksFail
        expr: increase(mqcontroller_tasks_failed_total[15m]) > 0
        labels: {severity: warning}
        annotations:
          summary: A task on controller {{ $labels.instance }} failed with an unexpected error
          description: The controller skipped the task. Search its log for event=task_failed.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/ControllerTasksFail.md'
      - alert: ControllerOverloaded
        expr: increase(mqcontroller_loop_mailbox_full_total[5m]) + increase(mqcontroller_raft_mailbox_full_total[5m]) > 0
        labels: {severity: warning}
        annotations:
          summary: Controller {{ $labels.instance }} is overloaded and rejects requests
          description: An internal queue is full. Check the disk latency and the request rate.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/ControllerOverloaded.md'
      - alert: ControllerVersionsDiffer
        expr: count(count by (version) (mqcontroller_build_info)) > 1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: The controllers run {{ $value }} different versions
          description: New features stay disabled until every controller supports them.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/ControllerVersionsDiffer.md'
      - alert: ControllerMembershipsDiffer
        expr: max(mqcontroller_cluster_voters) != min(mqcontroller_cluster_voters)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The controllers disagree on the number of voters
          description: A controller is partitioned, or was removed and is still running.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/ControllerMembershipsDiffer.md'
      # Suppressed during an upgrade, because different versions may encode the same state differently.
      - alert: ControllerStatesDiffer
        expr: max(mqcontroller_state_checkpoint_hash) != min(mqcontroller_state_checkpoint_hash) and max(mqcontroller_state_checkpoint_index) == min(mqcontroller_state_checkpoint_index) unless count(count by (version) (mqcontroller_build_info)) > 1
        labels: {severity: critical}
        annotations:
          summary: The controllers have different states at the same Raft log index
          description: The cause is a bug or faulty memory. Run mqctl verify to find the controller that differs.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/ControllerStatesDiffer.md'
      - alert: ControllerConfigurationsDiffer
        expr: max(mqcontroller_config_checksum) != min(mqcontroller_config_checksum) unless count(count by (version) (mqcontroller_build_info)) > 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: The controllers have different configurations
          description: The cluster's behaviour changes with its leader. Run mqctl config diff to list the keys.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/ControllerConfigurationsDiffer.md'

  - name: mqcontroller-broker-groups
    rules:
      - alert: BrokerGroupWithoutMaster
        expr: max(mqcontroller_masters_missing) > 0
        for: 10s
        labels: {severity: critical}
        annotations:
          summary: 'Broker groups without a master: {{ $value }}{{ range $i, $group := query `mqcontroller_group_problem{reason=~"NO_MASTER|FAILOVER_PAUSED|ELECTION_WAITS"}` | sortByLabel "broker_name" }}{{ if lt $i 3 }}{{ if eq $i 0 }}, including {{ else }}, {{ end }}{{ $group.Labels.cluster }}/{{ $group.Labels.broker_name }}{{ end }}{{ end }}'
          description: These groups accept no writes. Run mqctl group list --troubled to list them, and mqctl group describe GROUP to see what blocks the election.{{ range query `mqcontroller_group_problem{reason=~"NO_MASTER|FAILOVER_PAUSED|ELECTION_WAITS"}` | sortByLabel "broker_name" }} http://{{ .Labels.instance }}/#/group/{{ .Labels.cluster }}/{{ .Labels.broker_name }}{{ end }}
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/BrokerGroupWithoutMaster.md'
      - alert: MessagesLost
        expr: max by (cluster, broker_name) (mqcontroller_message_losses or mqcontroller_group_dropped_messages) > 0
        labels: {severity: critical}
        annotations:
          summary: Group {{ $labels.cluster }}/{{ $labels.broker_name }} lacks messages that may have been acknowledged
          description: Keep the old master's store. Run mqctl group truncated list {{ $labels.cluster }}/{{ $labels.broker_name }} to see the loss, then resend or dismiss it. If it lists none, mqctl group describe shows what a broker has dropped or deleted.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/MessagesLost.md'
      - alert: ElectionsPaused
        expr: max(mqcontroller_broker_groups_paused) > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "Broker groups whose automatic elections are paused: {{ $value }}"
          description: These groups do not fail over. Run mqctl status to see the pause, and mqctl resume to end it.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/ElectionsPaused.md'
      - alert: UncleanElection
        expr: sum(increase(mqcontroller_unclean_elections_total[10m])) > 0
        labels: {severity: critical}
        annotations:
          summary: An unclean election took place
          description: The new master may lack acknowledged messages. Run mqctl events to find the group.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/UncleanElection.md'
      - alert: SyncStateSetOfOne
        expr: min(mqcontroller_isr_size_min > 0) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'A broker group has no in-sync slave{{ range $i, $group := query `mqcontroller_group_problem{reason=~"NO_OTHER_IN_SYNC|ONE_REPLICA"}` | sortByLabel "broker_name" }}{{ if lt $i 3 }}{{ if eq $i 0 }}: {{ else }}, {{ end }}{{ $group.Labels.cluster }}/{{ $group.Labels.broker_name }}{{ end }}{{ end }}'
          description: The group cannot fail over, because its SyncStateSet contains only the master.{{ range query `mqcontroller_group_problem{reason=~"NO_OTHER_IN_SYNC|ONE_REPLICA"}` | sortByLabel "broker_name" }} http://{{ .Labels.instance }}/#/group/{{ .Labels.cluster }}/{{ .Labels.broker_name }}{{ end }}
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/SyncStateSetOfOne.md'
      - alert: MastersChangeOften
        expr: sum(increase(mqcontroller_elections_total{result="elected"}[15m])) > 20
        labels: {severity: warning}
        annotations:
          summary: '{{ $value | printf "%.0f" }} master elections in 15 minutes'
          description: Run mqctl events to see the groups and the causes.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/MastersChangeOften.md'
      - alert: RequestsFenced
        expr: sum by (reason) (rate(mqcontroller_fenced_requests_total[5m])) > 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The controllers reject {{ $value | humanize }} requests per second: {{ $labels.reason }}"
          description: A broker keeps sending requests that the state of its group does not allow.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/RequestsFenced.md'
      - alert: ConnectionsRejected
        expr: sum by (instance, reason) (rate(mqcontroller_rejected_total[5m])) > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Controller {{ $labels.instance }} rejects {{ $value | humanize }} connections per second: {{ $labels.reason }}"
          description: The controller's log has the addresses of the clients.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/ConnectionsRejected.md'
      - alert: BrokerGroupMixed
        expr: max(mqcontroller_broker_groups_mixed) > 0
        for: 1d
        labels: {severity: info}
        annotations:
          summary: "Broker groups in which only some replicas run the agent: {{ $value }}"
          description: A master without the agent holds no lease, so split-brain is possible.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/BrokerGroupMixed.md'

  # Only brokers with the agent report replication connections and fencing.
  - name: mqcontroller-slaves
    rules:
      - alert: SlaveDelayed
        expr: max(mqcontroller_slave_lag_max_seconds) > 3
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: A slave lags its master by {{ $value | humanizeDuration }}
          description: Query rocketmq_ha_time_diff to find the slave, and run mqctl group describe GROUP for its details.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/SlaveDelayed.md'
      - alert: SlaveFarBehind
        # 10 MB is about 10,000 messages of 1 KB.
        expr: max(mqcontroller_slave_lag_bytes_max) > 10e6
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: A slave lags its master by {{ $value | humanize1024 }}B
          description: Query rocketmq_ha_unsync_messages to find the slave, and run mqctl group describe GROUP for its details.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/SlaveFarBehind.md'
      - alert: SlaveNotRunning
        expr: max(mqcontroller_slaves_disconnected) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Slaves without a replication connection to their master: {{ $value }}"
          description: Query rocketmq_broker_status to find them, or run mqctl group list --troubled.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/SlaveNotRunning.md'
      - alert: LogDamaged
        # A repair usually takes seconds, so the series stays for an hour after the last difference.
        expr: max by (cluster, broker_name, broker_id) (mqcontroller_log_differences) > 0
        labels: {severity: warning}
        annotations:
          summary: Corruption was found in the commit log of replica {{ $labels.broker_id }} of {{ $labels.cluster }}/{{ $labels.broker_name }}
          description: Run mqctl group describe {{ $labels.broker_name }} to see whether it is repaired, and check the replica's disk.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/LogDamaged.md'
      - alert: MasterNotConfirmed
        expr: max by (cluster, broker_name) (mqcontroller_group_problem{reason="MASTER_NOT_CONFIRMED"}) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The master of {{ $labels.cluster }}/{{ $labels.broker_name }} does not report that it accepts writes
          description: Run mqctl group describe {{ $labels.broker_name }} to see the role that each replica reports.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/MasterNotConfirmed.md'
      - alert: TooFewInSyncReplicas
        expr: max by (cluster, broker_name) (mqcontroller_group_problem{reason="TOO_FEW_IN_SYNC"}) > 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: The master of {{ $labels.cluster }}/{{ $labels.broker_name }} rejects sends, because too few replicas are in sync
          description: Run mqctl group describe {{ $labels.broker_name }} to see which slaves are down or out of sync.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/TooFewInSyncReplicas.md'
      - alert: BrokerStoreRejectsWrites
        expr: max by (cluster, broker_name) (mqcontroller_group_problem{reason="STORE_REJECTS_WRITES"}) > 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: The master of {{ $labels.cluster }}/{{ $labels.broker_name }} rejects sends, because its disk is full or has failed
          description: Run mqctl group describe {{ $labels.broker_name }} to see what each replica reports, and free disk space.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/BrokerStoreRejectsWrites.md'
      - alert: SendsFail
        expr: max by (cluster, broker_name) (mqcontroller_group_problem{reason=~"SENDS_FAIL|NO_ROUTE|MASTER_READ_ONLY"}) > 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: Producers cannot send to {{ $labels.cluster }}/{{ $labels.broker_name }}
          description: Run mqctl group describe {{ $labels.broker_name }} to see why sends fail.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/SendsFail.md'
      - alert: DeliveriesFail
        expr: max by (cluster, broker_name) (mqcontroller_group_problem{reason=~"PULLS_FAIL|DELIVERIES_OVERDUE"}) > 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: Messages of {{ $labels.cluster }}/{{ $labels.broker_name }} do not reach their consumers
          description: Run mqctl group describe {{ $labels.broker_name }} to see which messages are overdue, or why pulls are rejected.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/DeliveriesFail.md'
      - alert: BrokerDiskNearlyFull
        expr: max by (cluster, broker_name) (mqcontroller_group_problem{reason="DISK_NEARLY_FULL"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A broker of {{ $labels.cluster }}/{{ $labels.broker_name }} is running out of disk space
          description: Run mqctl group describe {{ $labels.broker_name }} to find the replica, and any consumer group that keeps its expired files. Free disk space before it deletes those or rejects sends.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/BrokerDiskNearlyFull.md'
      - alert: BrokerIdentityConflict
        expr: max by (cluster, broker_name, broker_id) (mqcontroller_replica_problem{reason="IDENTITY_CONFLICT"}) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: Two brokers run as replica {{ $labels.broker_id }} of {{ $labels.cluster }}/{{ $labels.broker_name }}
          description: Run mqctl group describe {{ $labels.broker_name }} to find the rejected broker. Keep both stores.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/BrokerIdentityConflict.md'
      - alert: SlaveUnfit
        expr: max by (cluster, broker_name, broker_id) (mqcontroller_replica_problem{reason="UNFIT"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Replica {{ $labels.broker_id }} of {{ $labels.cluster }}/{{ $labels.broker_name }} is in sync, but unfit to become master
          description: Run mqctl group describe {{ $labels.broker_name }} to see the cause.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/SlaveUnfit.md'
      - alert: CompanionNotReady
        # A companion needs a while to start, and a broker replaces one that has exited within a minute.
        expr: max by (cluster, broker_name) (mqcontroller_group_risk{reason="COMPANION_NOT_READY"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The companion of a broker of {{ $labels.cluster }}/{{ $labels.broker_name }} is not ready
          description: If that broker is killed or hangs as master, the failover is slower, and sends can fail. Run mqctl group describe {{ $labels.broker_name }} to find the replica, and read its companion.log.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/CompanionNotReady.md'
      - alert: ReplicaDead
        expr: max(mqcontroller_replicas) - max(mqcontroller_replicas_alive) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'Dead replicas: {{ $value }}{{ range $i, $group := query `mqcontroller_group_problem{reason=~"REPLICA_DEAD|NO_OTHER_IN_SYNC"}` | sortByLabel "broker_name" }}{{ if lt $i 3 }}{{ if eq $i 0 }}, in {{ else }}, {{ end }}{{ $group.Labels.cluster }}/{{ $group.Labels.broker_name }}{{ end }}{{ end }}'
          description: Run mqctl group list --troubled to find their groups. Restart the brokers, or replace them with mqctl group replace.{{ range query `mqcontroller_group_problem{reason=~"REPLICA_DEAD|NO_OTHER_IN_SYNC"}` | sortByLabel "broker_name" }} http://{{ .Labels.instance }}/#/group/{{ .Labels.cluster }}/{{ .Labels.broker_name }}{{ end }}
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/ReplicaDead.md'
      # A switchover or a graceful stop also fences the old master, so these are subtracted.
      - alert: MastersFence
        expr: sum(increase(mqcontroller_fencings_total[10m])) - sum(increase(mqcontroller_elections_total{reason=~"operator|master_resigned"}[10m])) > 0.5
        labels: {severity: warning}
        annotations:
          summary: 'Unplanned fencings of masters in 10 minutes: {{ $value | printf "%.0f" }}'
          description: A master stopped accepting writes. It could reach neither the controllers nor all its in-sync slaves, or it was replaced.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/MastersFence.md'
      - alert: AgentsFenced
        expr: max(mqcontroller_agents_fenced) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Fenced brokers: {{ $value }}"
          description: These brokers neither accept writes nor replicate. Run mqctl group list --troubled to find their groups.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/AgentsFenced.md'
      - alert: ControllerCertificateExpires
        expr: mqcontroller_certificate_expiry_seconds < 14 * 86400
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The TLS certificate of controller {{ $labels.instance }} expires in {{ $value | humanizeDuration }}
          description: Clients that verify the certificate cannot connect after it has expired.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/ControllerCertificateExpires.md'
      - alert: BrokerCertificateExpires
        expr: min by (cluster, broker_name, broker_id) (mqcontroller_broker_certificate_expiry_seconds) < 14 * 86400
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The TLS certificate of replica {{ $labels.broker_id }} of {{ $labels.cluster }}/{{ $labels.broker_name }} expires in {{ $value | humanizeDuration }}
          description: Clients that verify the certificate cannot connect after it has expired.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/BrokerCertificateExpires.md'
      - alert: ControllersOpenToEverybody
        expr: max(mqcontroller_open_to_everybody) > 0
        for: 1h
        labels: {severity: info}
        annotations:
          summary: The controllers do not enforce authentication
          description: Any client that can reach their port has full access. Run mqctl security to see which clients authenticationEnabled would reject.
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/ControllersOpenToEverybody.md'
