# Each alert has a case in which it fires, and one in which it must not. Run them with "promtool test rules".
rule_files: [../../../../conf/prometheus/rules.yml]
evaluation_interval: 1m
tests:
  - name: ControllerDown fires
    interval: 1m
    input_series:
      - {series: 'up{job="mqcontroller", instance="n0"}', values: '0x10'}
      - {series: 'up{job="mqcontroller", instance="n1"}', values: '1x10'}
    alert_rule_test:
      - eval_time: 2m
        alertname: ControllerDown
        exp_alerts:
          - exp_labels: {instance: n0, job: mqcontroller, severity: warning}
            exp_annotations:
              summary: "Controller n0 is down or unreachable"
              description: "Failover keeps working while a majority of the controllers is up."
              runbook_url: "http://n1/runbooks/ControllerDown.md"
  - name: ControllerDown does not fire
    interval: 1m
    input_series:
      - {series: 'up{job="mqcontroller", instance="n0"}', values: '1 0 1x10'}
      - {series: 'up{job="mqcontroller", instance="n1"}', values: '1x10'}
    alert_rule_test:
      - eval_time: 4m
        alertname: ControllerDown
        exp_alerts: []
  - name: ControllerQuorumAtRisk fires
    interval: 1m
    input_series:
      - {series: 'up{job="mqcontroller", instance="n0"}', values: '1x20'}
      - {series: 'up{job="mqcontroller", instance="n1"}', values: '1x20'}
      - {series: 'up{job="mqcontroller", instance="n2"}', values: '0x20'}
      - {series: 'mqcontroller_cluster_voters{instance="n0"}', values: '3x20'}
    alert_rule_test:
      - eval_time: 6m
        alertname: ControllerQuorumAtRisk
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: "The controllers' quorum is at risk or lost, with 2 up"
              description: "Without a quorum no broker group can fail over. Restore the missing controllers before any other maintenance."
              runbook_url: "http://n0/runbooks/ControllerQuorumAtRisk.md"
  - name: ControllerQuorumAtRisk does not fire
    interval: 1m
    input_series:
      - {series: 'up{job="mqcontroller", instance="n0"}', values: '1x20'}
      - {series: 'up{job="mqcontroller", instance="n1"}', values: '1x20'}
      - {series: 'up{job="mqcontroller", instance="n2"}', values: '1x20'}
      - {series: 'mqcontroller_cluster_voters{instance="n0"}', values: '3x20'}
    alert_rule_test:
      - eval_time: 15m
        alertname: ControllerQuorumAtRisk
        exp_alerts: []
  - name: NoControllerLeader fires
    interval: 1m
    input_series:
      - {series: 'mqcontroller_is_leader{instance="n0"}', values: '0x10'}
      - {series: 'mqcontroller_is_leader{instance="n1"}', values: '0x10'}
    alert_rule_test:
      - eval_time: 2m
        alertname: NoControllerLeader
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: "The controllers have no leader"
              description: "No broker group can fail over, and a master that needs a lease stops accepting writes."
              runbook_url: "docs/runbooks/NoControllerLeader.md"
  - name: NoControllerLeader does not fire
    interval: 1m
    input_series:
      - {series: 'mqcontroller_is_leader{instance="n0"}', values: '0x10'}
      - {series: 'mqcontroller_is_leader{instance="n1"}', values: '1x10'}
    alert_rule_test:
      - eval_time: 8m
        alertname: NoControllerLeader
        exp_alerts: []
  - name: TwoControllerLeaders fires
    interval: 1m
    input_series:
      - {series: 'mqcontroller_is_leader{instance="n0"}', values: '1x10'}
      - {series: 'mqcontroller_is_leader{instance="n1"}', values: '1x10'}
    alert_rule_test:
      - eval_time: 3m
        alertname: TwoControllerLeaders
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: "More than one controller reports that it is the leader"
              description: "Usually two clusters are scraped under one job. Otherwise a partitioned leader has not stepped down."
              runbook_url: "docs/runbooks/TwoControllerLeaders.md"
  - name: TwoControllerLeaders does not fire
    interval: 1m
    input_series:
      - {series: 'mqcontroller_is_leader{instance="n0"}', values: '1 1 0x10'}
      - {series: 'mqcontroller_is_leader{instance="n1"}', values: '0 1x10'}
    alert_rule_test:
      - eval_time: 5m
        alertname: TwoControllerLeaders
        exp_alerts: []
  - name: ControllerLeaderChangesOften fires
    interval: 1m
    input_series:
      - {series: 'mqcontroller_leader_changes_total{instance="n0"}', values: '0+1x20'}
    alert_rule_test:
      - eval_time: 15m
        alertname: ControllerLeaderChangesOften
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: "The controllers' leader changed 15 times in 15 minutes"
              description: "Check the disks, the CPU and the network of the controllers."
              runbook_url: "docs/runbooks/ControllerLeaderChangesOften.md"
  - name: ControllerLeaderChangesOften does not fire
    interval: 1m
    input_series:
      - {series: 'mqcontroller_leader_changes_total{instance="n0"}', values: '0 1 2x20'}
    alert_rule_test:
      - eval_time: 15m
        alertname: ControllerLeaderChangesOften
        exp_alerts: []
  - name: ControllerFollowerBehind fires
    interval: 1m
    input_series:
      - {series: 'mqcontroller_follower_lag_entries{instance="n0",peer="n2"}', values: '20000x10'}
    alert_rule_test:
      - eval_time: 3m
        alertname: ControllerFollowerBehind
        exp_alerts:
          - exp_labels: {peer: n2, severity: warning}
            exp_annotations:
              summary: "Controller n2 lags the leader by 20000 Raft log entries"
              description: "Check its disk and its network."
              runbook_url: "docs/runbooks/ControllerFollowerBehind.md"
  - name: ControllerFollowerBehind does not fire
    interval: 1m
    input_series:
      - {series: 'mqcontroller_follower_lag_entries{instance="n0",peer="n2"}', values: '20000 100x10'}
    alert_rule_test:
      - eval_time: 4m
        alertname: ControllerFollowerBehind
        exp_alerts: []
  - name: ControllerSyncSlow fires
    interval: 1m
    input_series:
      - {series: 'mqcontroller_fsync_duration_seconds_bucket{instance="n0",le="0.05"}', values: '0+90x20'}
      - {series: 'mqcontroller_fsync_duration_seconds_bucket{instance="n0",le="0.5"}', values: '0+100x20'}
      - {series: 'mqcontroller_fsync_duration_seconds_bucket{instance="n0",le="+Inf"}', values: '0+100x20'}
    alert_rule_test:
      - eval_time: 15m
        alertname: ControllerSyncSlow
        exp_alerts:
          - exp_labels: {instance: n0, severity: warning}
            exp_annotations:
              summary: "p99 fsync latency on n0 is 455ms"
              description: "Every metadata change waits for an fsync on a majority of the controllers."
              runbook_url: "docs/runbooks/ControllerSyncSlow.md"
  - name: ControllerSyncSlow does not fire
    interval: 1m
    input_series:
      - {series: 'mqcontroller_fsync_duration_seconds_bucket{instance="n0",le="0.05"}', values: '0+100x20'}
      - {series: 'mqcontroller_fsync_duration_seconds_bucket{instance="n0",le="0.5"}', values: '0+100x20'}
      - {series: 'mqcontroller_fsync_duration_seconds_bucket{instance="n0",le="+Inf"}', values: '0+100x20'}
    alert_rule_test:
      - eval_time: 15m
        alertname: ControllerSyncSlow
        exp_alerts: []
  - name: ControllerCommitSlow fires
    interval: 1m
    input_series:
      - {series: 'mqcontroller_commit_duration_seconds_bucket{instance="n0",le="0.25"}', values: '0+90x20'}
      - {series: 'mqcontroller_commit_duration_seconds_bucket{instance="n0",le="1"}', values: '0+100x20'}
      - {series: 'mqcontroller_commit_duration_seconds_bucket{instance="n0",le="+Inf"}', values: '0+100x20'}
    alert_rule_test:
      - eval_time: 15m
        alertname: ControllerCommitSlow
        exp_alerts:
          - exp_labels: {instance: n0, severity: warning}
            exp_annotations:
              summary: "p99 commit latency on n0 is 925ms"
              description: "This latency adds to every master election and SyncStateSet change."
              runbook_url: "docs/runbooks/ControllerCommitSlow.md"
  - name: ControllerCommitSlow does not fire
    interval: 1m
    input_series:
      - {series: 'mqcontroller_commit_duration_seconds_bucket{instance="n0",le="0.25"}', values: '0+100x20'}
      - {series: 'mqcontroller_commit_duration_seconds_bucket{instance="n0",le="1"}', values: '0+100x20'}
      - {series: 'mqcontroller_commit_duration_seconds_bucket{instance="n0",le="+Inf"}', values: '0+100x20'}
    alert_rule_test:
      - eval_time: 15m
        alertname: ControllerCommitSlow
        exp_alerts: []
  - name: ControllerDiskNearlyFull fires
    interval: 1m
    input_series:
      - {series: 'mqcontroller_disk_free_bytes{instance="n0"}', values: '5e8x20'}
    alert_rule_test:
      - eval_time: 6m
        alertname: ControllerDiskNearlyFull
        exp_alerts:
          - exp_labels: {instance: n0, severity: warning}
            exp_annotations:
              summary: "Controller n0 has only 476.8MiB of free disk space"
              description: "Free up space on the disk of controllerStorePath. No restart is needed."
              runbook_url: "docs/runbooks/ControllerDiskNearlyFull.md"
  - name: ControllerDiskNearlyFull does not fire
    interval: 1m
    input_series:
      - {series: 'mqcontroller_disk_free_bytes{instance="n0"}', values: '2e9x20'}
    alert_rule_test:
      - eval_time: 15m
        alertname: ControllerDiskNearlyFull
        exp_alerts: []
  - name: ControllerDiskImpaired fires
    interval: 1m
    input_series:
      - {series: 'mqcontroller_disk_impaired{instance="n0"}', values: '1x10'}
    alert_rule_test:
      - eval_time: 2m
        alertname: ControllerDiskImpaired
        exp_alerts:
          - exp_labels: {instance: n0, severity: critical}
            exp_annotations:
              summary: "The disk of controller n0 is full or too slow"
              description: "The controller gives up leadership if another one can lead."
              runbook_url: "docs/runbooks/ControllerDiskImpaired.md"
  - name: ControllerDiskImpaired does not fire
    interval: 1m
    input_series:
      - {series: 'mqcontroller_disk_impaired{instance="n0"}', values: '0 1 0x10'}
    alert_rule_test:
      - eval_time: 4m
        alertname: ControllerDiskImpaired
        exp_alerts: []
  - name: ControllerStoreRecovering fires
    interval: 1m
    input_series:
      - {series: 'mqcontroller_store_recovering{instance="n0"}', values: '1x10'}
    alert_rule_test:
      - eval_time: 3m
        alertname: ControllerStoreRecovering
        exp_alerts:
          - exp_labels: {instance: n0, severity: warning}
            exp_annotations:
              summary: "Controller n0 has not yet recovered its corrupt store"
              description: "It does not vote until it has replicated the store from a leader."
              runbook_url: "docs/runbooks/ControllerStoreRecovering.md"
  - name: ControllerStoreRecovering does not fire
    interval: 1m
    input_series:
      - {series: 'mqcontroller_store_recovering{instance="n0"}', values: '1 1 0x10'}
    alert_rule_test:
      - eval_time: 4m
        alertname: ControllerStoreRecovering
        exp_alerts: []
  - name: ControllerTasksFail fires
    interval: 1m
    input_series:
      - {series: 'mqcontroller_tasks_failed_total{instance="n0"}', values: '0 0 1x20'}
    alert_rule_test:
      - eval_time: 5m
        alertname: ControllerTasksFail
        exp_alerts:
          - exp_labels: {instance: n0, severity: warning}
            exp_annotations:
              summary: "A task on controller n0 failed with an unexpected error"
              description: "The controller skipped the task. Search its log for event=task_failed."
              runbook_url: "docs/runbooks/ControllerTasksFail.md"
  - name: ControllerTasksFail does not fire
    interval: 1m
    input_series:
      - {series: 'mqcontroller_tasks_failed_total{instance="n0"}', values: '3x40'}
    alert_rule_test:
      - eval_time: 20m
        alertname: ControllerTasksFail
        exp_alerts: []
  - name: ControllerOverloaded fires
    interval: 1m
    input_series:
      - {series: 'mqcontroller_loop_mailbox_full_total{instance="n0"}', values: '0 0 5x20'}
      - {series: 'mqcontroller_raft_mailbox_full_total{instance="n0"}', values: '0x20'}
    alert_rule_test:
      - eval_time: 4m
        alertname: ControllerOverloaded
        exp_alerts:
          - exp_labels: {instance: n0, severity: warning}
            exp_annotations:
              summary: "Controller n0 is overloaded and rejects requests"
              description: "An internal queue is full. Check the disk latency and the request rate."
              runbook_url: "docs/runbooks/ControllerOverloaded.md"
  - name: ControllerOverloaded does not fire
    interval: 1m
    input_series:
      - {series: 'mqcontroller_loop_mailbox_full_total{instance="n0"}', values: '5x20'}
      - {series: 'mqcontroller_raft_mailbox_full_total{instance="n0"}', values: '0x20'}
    alert_rule_test:
      - eval_time: 10m
        alertname: ControllerOverloaded
        exp_alerts: []
  - name: ControllerVersionsDiffer fires
    interval: 1m
    input_series:
      - {series: 'mqcontroller_build_info{instance="n0",version="1"}', values: '1x100'}
      - {series: 'mqcontroller_build_info{instance="n1",version="2"}', values: '1x100'}
    alert_rule_test:
      - eval_time: 70m
        alertname: ControllerVersionsDiffer
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: "The controllers run 2 different versions"
              description: "New features stay disabled until every controller supports them."
              runbook_url: "docs/runbooks/ControllerVersionsDiffer.md"
  - name: ControllerVersionsDiffer does not fire
    interval: 1m
    input_series:
      - {series: 'mqcontroller_build_info{instance="n0",version="2"}', values: '1x100'}
      - {series: 'mqcontroller_build_info{instance="n1",version="2"}', values: '1x100'}
    alert_rule_test:
      - eval_time: 90m
        alertname: ControllerVersionsDiffer
        exp_alerts: []
  - name: ControllerMembershipsDiffer fires
    interval: 1m
    input_series:
      - {series: 'mqcontroller_cluster_voters{instance="n0"}', values: '3x20'}
      - {series: 'mqcontroller_cluster_voters{instance="n1"}', values: '5x20'}
    alert_rule_test:
      - eval_time: 7m
        alertname: ControllerMembershipsDiffer
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: "The controllers disagree on the number of voters"
              description: "A controller is partitioned, or was removed and is still running."
              runbook_url: "docs/runbooks/ControllerMembershipsDiffer.md"
  - name: ControllerMembershipsDiffer does not fire
    interval: 1m
    input_series:
      - {series: 'mqcontroller_cluster_voters{instance="n0"}', values: '3 3 5x20'}
      - {series: 'mqcontroller_cluster_voters{instance="n1"}', values: '3 5x20'}
    alert_rule_test:
      - eval_time: 9m
        alertname: ControllerMembershipsDiffer
        exp_alerts: []
  - name: ControllerStatesDiffer fires
    interval: 1m
    input_series:
      - {series: 'mqcontroller_state_checkpoint_index{instance="n0"}', values: '100x10'}
      - {series: 'mqcontroller_state_checkpoint_index{instance="n1"}', values: '100x10'}
      - {series: 'mqcontroller_state_checkpoint_index{instance="n2"}', values: 'NaN NaN NaN'}
      - {series: 'mqcontroller_state_checkpoint_hash{instance="n0"}', values: '7x10'}
      - {series: 'mqcontroller_state_checkpoint_hash{instance="n1"}', values: '8x10'}
      - {series: 'mqcontroller_state_checkpoint_hash{instance="n2"}', values: 'NaN NaN NaN'}
      - {series: 'mqcontroller_build_info{instance="n0",version="1"}', values: '1x10'}
    alert_rule_test:
      - eval_time: 1m
        alertname: ControllerStatesDiffer
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: "The controllers have different states at the same Raft log index"
              description: "The cause is a bug or faulty memory. Run mqctl verify to find the controller that differs."
              runbook_url: "docs/runbooks/ControllerStatesDiffer.md"
  - name: ControllerStatesDiffer does not fire
    interval: 1m
    input_series:
      # A controller lags for a while; then one runs another version.
      - {series: 'mqcontroller_state_checkpoint_index{instance="n0"}', values: '200x5 300x5'}
      - {series: 'mqcontroller_state_checkpoint_index{instance="n1"}', values: '100x5 300x5'}
      - {series: 'mqcontroller_state_checkpoint_hash{instance="n0"}', values: '7x5 8x5'}
      - {series: 'mqcontroller_state_checkpoint_hash{instance="n1"}', values: '6x5 9x5'}
      - {series: 'mqcontroller_build_info{instance="n0",version="1"}', values: '1x10'}
      - {series: 'mqcontroller_build_info{instance="n1",version="2"}', values: '_x5 1x5'}
    alert_rule_test:
      - eval_time: 3m
        alertname: ControllerStatesDiffer
        exp_alerts: []
      - eval_time: 9m
        alertname: ControllerStatesDiffer
        exp_alerts: []
  - name: ControllerConfigurationsDiffer fires
    interval: 1m
    input_series:
      - {series: 'mqcontroller_config_checksum{instance="n0"}', values: '1x20'}
      - {series: 'mqcontroller_config_checksum{instance="n1"}', values: '2x20'}
    alert_rule_test:
      - eval_time: 16m
        alertname: ControllerConfigurationsDiffer
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: "The controllers have different configurations"
              description: "The cluster's behaviour changes with its leader. Run mqctl config diff to list the keys."
              runbook_url: "docs/runbooks/ControllerConfigurationsDiffer.md"
  - name: ControllerConfigurationsDiffer does not fire
    interval: 1m
    input_series:
      - {series: 'mqcontroller_config_checksum{instance="n0"}', values: '1x30'}
      - {series: 'mqcontroller_config_checksum{instance="n1"}', values: '2x5 1x25'}
    alert_rule_test:
      - eval_time: 25m
        alertname: ControllerConfigurationsDiffer
        exp_alerts: []
  - name: BrokerGroupWithoutMaster fires
    interval: 1m
    input_series:
      - {series: 'mqcontroller_masters_missing{instance="n0"}', values: '2x10'}
      - {series: 'mqcontroller_group_problem{instance="n0:9880",cluster="C",broker_name="broker-a",reason="NO_MASTER"}', values: '1x10'}
      - {series: 'mqcontroller_group_problem{instance="n0:9880",cluster="C",broker_name="broker-b",reason="ELECTION_WAITS"}', values: '1x10'}
      - {series: 'mqcontroller_group_problem{instance="n0:9880",cluster="C",broker_name="broker-c",reason="ONE_REPLICA"}', values: '1x10'}
    alert_rule_test:
      - eval_time: 1m
        alertname: BrokerGroupWithoutMaster
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: "Broker groups without a master: 2, including C/broker-a, C/broker-b"
              description: "These groups accept no writes. Run mqctl group list --troubled to list them, and mqctl group describe GROUP to see what blocks the election. http://n0:9880/#/group/C/broker-a http://n0:9880/#/group/C/broker-b"
              runbook_url: "docs/runbooks/BrokerGroupWithoutMaster.md"
  - name: BrokerGroupWithoutMaster does not fire
    interval: 1m
    input_series:
      - {series: 'mqcontroller_masters_missing{instance="n0"}', values: '0x10'}
    alert_rule_test:
      - eval_time: 5m
        alertname: BrokerGroupWithoutMaster
        exp_alerts: []
  - name: MessagesLost fires once for a group, until the loss is resent or dismissed
    interval: 1m
    input_series:
      - {series: 'mqcontroller_message_losses{instance="n0", cluster="c", broker_name="g"}', values: '_ 1 1 stale'}
      - {series: 'mqcontroller_message_losses{instance="n1", cluster="c", broker_name="g"}', values: '_ 1x60 stale'}
    alert_rule_test:
      - eval_time: 0m
        alertname: MessagesLost
        exp_alerts: []
      - eval_time: 1m
        alertname: MessagesLost
        exp_alerts: &lost
          - exp_labels: {severity: critical, cluster: c, broker_name: g}
            exp_annotations:
              summary: "Group c/g lacks messages that may have been acknowledged"
              description: "Keep the old master's store. Run mqctl group truncated list c/g to see the loss, then resend or dismiss it. If it lists none, mqctl group describe shows what a broker has dropped or deleted."
              runbook_url: "docs/runbooks/MessagesLost.md"
      - eval_time: 60m
        alertname: MessagesLost
        exp_alerts: *lost
      - eval_time: 62m
        alertname: MessagesLost
        exp_alerts: []
  - name: MessagesLost fires while a broker reports dropped messages
    interval: 1m
    input_series:
      - {series: 'mqcontroller_group_dropped_messages{instance="n0", cluster="c", broker_name="g"}', values: '3 3 stale'}
    alert_rule_test:
      - eval_time: 1m
        alertname: MessagesLost
        exp_alerts: *lost
      - eval_time: 3m
        alertname: MessagesLost
        exp_alerts: []
  - name: ElectionsPaused fires after an hour, until the pause ends
    interval: 1m
    input_series:
      - {series: 'mqcontroller_broker_groups_paused{instance="n0"}', values: '2x70 0x10'}
    alert_rule_test:
      - eval_time: 59m
        alertname: ElectionsPaused
        exp_alerts: []
      - eval_time: 61m
        alertname: ElectionsPaused
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: "Broker groups whose automatic elections are paused: 2"
              description: "These groups do not fail over. Run mqctl status to see the pause, and mqctl resume to end it."
              runbook_url: "docs/runbooks/ElectionsPaused.md"
      - eval_time: 72m
        alertname: ElectionsPaused
        exp_alerts: []
  - name: UncleanElection fires
    interval: 1m
    input_series:
      - {series: 'mqcontroller_unclean_elections_total{instance="n0"}', values: '0 0 1x20'}
    alert_rule_test:
      - eval_time: 5m
        alertname: UncleanElection
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: "An unclean election took place"
              description: "The new master may lack acknowledged messages. Run mqctl events to find the group."
              runbook_url: "docs/runbooks/UncleanElection.md"
  - name: UncleanElection does not fire
    interval: 1m
    input_series:
      - {series: 'mqcontroller_unclean_elections_total{instance="n0"}', values: '2x40'}
    alert_rule_test:
      - eval_time: 20m
        alertname: UncleanElection
        exp_alerts: []
  - name: SyncStateSetOfOne fires
    interval: 1m
    input_series:
      - {series: 'mqcontroller_isr_size_min{instance="n0"}', values: '1x20'}
      - {series: 'mqcontroller_isr_size_min{instance="n1"}', values: '0x20'}
    alert_rule_test:
      - eval_time: 7m
        alertname: SyncStateSetOfOne
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: "A broker group has no in-sync slave"
              description: "The group cannot fail over, because its SyncStateSet contains only the master."
              runbook_url: "docs/runbooks/SyncStateSetOfOne.md"
  - name: SyncStateSetOfOne does not fire
    interval: 1m
    input_series:
      - {series: 'mqcontroller_isr_size_min{instance="n0"}', values: '2x20'}
      - {series: 'mqcontroller_isr_size_min{instance="n1"}', values: '0x20'}
    alert_rule_test:
      - eval_time: 15m
        alertname: SyncStateSetOfOne
        exp_alerts: []
  - name: MastersChangeOften fires
    interval: 1m
    input_series:
      - {series: 'mqcontroller_elections_total{instance="n0",reason="master_dead",result="elected"}', values: '0+3x20'}
    alert_rule_test:
      - eval_time: 15m
        alertname: MastersChangeOften
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: "45 master elections in 15 minutes"
              description: "Run mqctl events to see the groups and the causes."
              runbook_url: "docs/runbooks/MastersChangeOften.md"
  - name: MastersChangeOften does not fire
    interval: 1m
    input_series:
      - {series: 'mqcontroller_elections_total{instance="n0",reason="master_dead",result="nobody"}', values: '0+9x20'}
      - {series: 'mqcontroller_elections_total{instance="n0",reason="master_dead",result="elected"}', values: '0 1x20'}
    alert_rule_test:
      - eval_time: 15m
        alertname: MastersChangeOften
        exp_alerts: []
  - name: RequestsFenced fires
    interval: 1m
    input_series:
      - {series: 'mqcontroller_fenced_requests_total{instance="n0",reason="stale_master_epoch"}', values: '0+120x20'}
    alert_rule_test:
      - eval_time: 12m
        alertname: RequestsFenced
        exp_alerts:
          - exp_labels: {reason: stale_master_epoch, severity: warning}
            exp_annotations:
              summary: "The controllers reject 2 requests per second: stale_master_epoch"
              description: "A broker keeps sending requests that the state of its group does not allow."
              runbook_url: "docs/runbooks/RequestsFenced.md"
  - name: RequestsFenced does not fire
    interval: 1m
    input_series:
      - {series: 'mqcontroller_fenced_requests_total{instance="n0",reason="stale_master_epoch"}', values: '0+10x20'}
    alert_rule_test:
      - eval_time: 15m
        alertname: RequestsFenced
        exp_alerts: []
  - name: ConnectionsRejected fires
    interval: 1m
    input_series:
      - {series: 'mqcontroller_rejected_total{instance="n0",reason="unknown_protocol"}', values: '0+120x30'}
    alert_rule_test:
      - eval_time: 20m
        alertname: ConnectionsRejected
        exp_alerts:
          - exp_labels: {instance: n0, reason: unknown_protocol, severity: warning}
            exp_annotations:
              summary: "Controller n0 rejects 2 connections per second: unknown_protocol"
              description: "The controller's log has the addresses of the clients."
              runbook_url: "docs/runbooks/ConnectionsRejected.md"
  - name: ConnectionsRejected does not fire
    interval: 1m
    input_series:
      - {series: 'mqcontroller_rejected_total{instance="n0",reason="unknown_protocol"}', values: '0+10x30'}
    alert_rule_test:
      - eval_time: 25m
        alertname: ConnectionsRejected
        exp_alerts: []
  - name: BrokerGroupMixed fires
    interval: 1m
    input_series:
      - {series: 'mqcontroller_broker_groups_mixed{instance="n0"}', values: '1x1600'}
    alert_rule_test:
      - eval_time: 25h
        alertname: BrokerGroupMixed
        exp_alerts:
          - exp_labels: {severity: info}
            exp_annotations:
              summary: "Broker groups in which only some replicas run the agent: 1"
              description: "A master without the agent holds no lease, so split-brain is possible."
              runbook_url: "docs/runbooks/BrokerGroupMixed.md"
  - name: BrokerGroupMixed does not fire
    interval: 1m
    input_series:
      - {series: 'mqcontroller_broker_groups_mixed{instance="n0"}', values: '1x60 0x1600'}
    alert_rule_test:
      - eval_time: 25h
        alertname: BrokerGroupMixed
        exp_alerts: []
  - name: SlaveDelayed fires
    interval: 1m
    input_series:
      - {series: 'mqcontroller_slave_lag_max_seconds{instance="n0"}', values: '10x10'}
    alert_rule_test:
      - eval_time: 2m
        alertname: SlaveDelayed
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: "A slave lags its master by 10s"
              description: "Query rocketmq_ha_time_diff to find the slave, and run mqctl group describe GROUP for its details."
              runbook_url: "docs/runbooks/SlaveDelayed.md"
  - name: SlaveDelayed does not fire
    interval: 1m
    input_series:
      - {series: 'mqcontroller_slave_lag_max_seconds{instance="n0"}', values: '1x10'}
    alert_rule_test:
      - eval_time: 5m
        alertname: SlaveDelayed
        exp_alerts: []
  - name: SlaveFarBehind fires
    interval: 1m
    input_series:
      - {series: 'mqcontroller_slave_lag_bytes_max{instance="n0"}', values: '5e7x10'}
    alert_rule_test:
      - eval_time: 2m
        alertname: SlaveFarBehind
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: "A slave lags its master by 47.68MiB"
              description: "Query rocketmq_ha_unsync_messages to find the slave, and run mqctl group describe GROUP for its details."
              runbook_url: "docs/runbooks/SlaveFarBehind.md"
  - name: SlaveFarBehind does not fire
    interval: 1m
    input_series:
      - {series: 'mqcontroller_slave_lag_bytes_max{instance="n0"}', values: '5e7 0x10'}
    alert_rule_test:
      - eval_time: 3m
        alertname: SlaveFarBehind
        exp_alerts: []
  - name: SlaveNotRunning fires
    interval: 1m
    input_series:
      - {series: 'mqcontroller_slaves_disconnected{instance="n0"}', values: '1x10'}
    alert_rule_test:
      - eval_time: 3m
        alertname: SlaveNotRunning
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: "Slaves without a replication connection to their master: 1"
              description: "Query rocketmq_broker_status to find them, or run mqctl group list --troubled."
              runbook_url: "docs/runbooks/SlaveNotRunning.md"
  - name: SlaveNotRunning does not fire
    interval: 1m
    input_series:
      - {series: 'mqcontroller_slaves_disconnected{instance="n0"}', values: '0x10'}
    alert_rule_test:
      - eval_time: 5m
        alertname: SlaveNotRunning
        exp_alerts: []
  - name: LogDamaged fires
    interval: 1m
    input_series:
      - {series: 'mqcontroller_log_differences{instance="n0",cluster="C",broker_name="broker-a",broker_id="2"}', values: '_ _ 3x10'}
    alert_rule_test:
      - eval_time: 2m
        alertname: LogDamaged
        exp_alerts:
          - exp_labels: {severity: warning, cluster: C, broker_name: broker-a, broker_id: "2"}
            exp_annotations:
              summary: "Corruption was found in the commit log of replica 2 of C/broker-a"
              description: "Run mqctl group describe broker-a to see whether it is repaired, and check the replica's disk."
              runbook_url: "docs/runbooks/LogDamaged.md"
  - name: LogDamaged does not fire
    interval: 1m
    input_series:
      - {series: 'mqcontroller_log_differences{instance="n0",cluster="C",broker_name="broker-a",broker_id="2"}', values: '3 3 _x20'}
    alert_rule_test:
      - eval_time: 15m
        alertname: LogDamaged
        exp_alerts: []
  - name: MasterNotConfirmed fires
    interval: 1m
    input_series:
      - {series: 'mqcontroller_group_problem{instance="n0",cluster="C",broker_name="broker-a",reason="MASTER_NOT_CONFIRMED"}', values: '1x10'}
    alert_rule_test:
      - eval_time: 2m
        alertname: MasterNotConfirmed
        exp_alerts:
          - exp_labels: {severity: critical, cluster: C, broker_name: broker-a}
            exp_annotations:
              summary: "The master of C/broker-a does not report that it accepts writes"
              description: "Run mqctl group describe broker-a to see the role that each replica reports."
              runbook_url: "docs/runbooks/MasterNotConfirmed.md"
  - name: MasterNotConfirmed ignores a short episode, and other problems
    interval: 1m
    input_series:
      - {series: 'mqcontroller_group_problem{instance="n0",cluster="C",broker_name="broker-a",reason="MASTER_NOT_CONFIRMED"}', values: '1 stale'}
      - {series: 'mqcontroller_group_problem{instance="n0",cluster="C",broker_name="broker-a",reason="NO_MASTER"}', values: '1x10'}
    alert_rule_test:
      - eval_time: 2m
        alertname: MasterNotConfirmed
        exp_alerts: []
  - name: TooFewInSyncReplicas fires
    interval: 1m
    input_series:
      - {series: 'mqcontroller_group_problem{instance="n0",cluster="C",broker_name="broker-a",reason="TOO_FEW_IN_SYNC"}', values: '1x10'}
    alert_rule_test:
      - eval_time: 2m
        alertname: TooFewInSyncReplicas
        exp_alerts:
          - exp_labels: {severity: critical, cluster: C, broker_name: broker-a}
            exp_annotations:
              summary: "The master of C/broker-a rejects sends, because too few replicas are in sync"
              description: "Run mqctl group describe broker-a to see which slaves are down or out of sync."
              runbook_url: "docs/runbooks/TooFewInSyncReplicas.md"
  - name: TooFewInSyncReplicas ignores a short episode, and the eviction of one slave
    interval: 1m
    input_series:
      - {series: 'mqcontroller_group_problem{instance="n0",cluster="C",broker_name="broker-a",reason="TOO_FEW_IN_SYNC"}', values: '1 stale'}
      - {series: 'mqcontroller_group_problem{instance="n0",cluster="C",broker_name="broker-a",reason="TOO_FEW_AFTER_FAILOVER"}', values: '1x10'}
    alert_rule_test:
      - eval_time: 2m
        alertname: TooFewInSyncReplicas
        exp_alerts: []
  - name: BrokerStoreRejectsWrites fires
    interval: 1m
    input_series:
      - {series: 'mqcontroller_group_problem{instance="n0",cluster="C",broker_name="broker-a",reason="STORE_REJECTS_WRITES"}', values: '1x10'}
    alert_rule_test:
      - eval_time: 2m
        alertname: BrokerStoreRejectsWrites
        exp_alerts:
          - exp_labels: {severity: critical, cluster: C, broker_name: broker-a}
            exp_annotations:
              summary: "The master of C/broker-a rejects sends, because its disk is full or has failed"
              description: "Run mqctl group describe broker-a to see what each replica reports, and free disk space."
              runbook_url: "docs/runbooks/BrokerStoreRejectsWrites.md"
  - name: BrokerStoreRejectsWrites ignores a short episode
    interval: 1m
    input_series:
      - {series: 'mqcontroller_group_problem{instance="n0",cluster="C",broker_name="broker-a",reason="STORE_REJECTS_WRITES"}', values: '1 stale'}
    alert_rule_test:
      - eval_time: 2m
        alertname: BrokerStoreRejectsWrites
        exp_alerts: []
  - name: SendsFail fires
    interval: 1m
    input_series:
      - {series: 'mqcontroller_group_problem{instance="n0",cluster="C",broker_name="broker-a",reason="SENDS_FAIL"}', values: '1x10'}
    alert_rule_test:
      - eval_time: 2m
        alertname: SendsFail
        exp_alerts:
          - exp_labels: {severity: critical, cluster: C, broker_name: broker-a}
            exp_annotations:
              summary: "Producers cannot send to C/broker-a"
              description: "Run mqctl group describe broker-a to see why sends fail."
              runbook_url: "docs/runbooks/SendsFail.md"
  - name: SendsFail ignores a short episode
    interval: 1m
    input_series:
      - {series: 'mqcontroller_group_problem{instance="n0",cluster="C",broker_name="broker-a",reason="SENDS_FAIL"}', values: '1 stale'}
    alert_rule_test:
      - eval_time: 2m
        alertname: SendsFail
        exp_alerts: []
  - name: DeliveriesFail fires for overdue messages and for rejected pulls
    interval: 1m
    input_series:
      - {series: 'mqcontroller_group_problem{instance="n0",cluster="C",broker_name="broker-a",reason="DELIVERIES_OVERDUE"}', values: '1x2 stale'}
      - {series: 'mqcontroller_group_problem{instance="n0",cluster="C",broker_name="broker-a",reason="PULLS_FAIL"}', values: '_x5 1x5'}
    alert_rule_test:
      - eval_time: 2m
        alertname: DeliveriesFail
        exp_alerts: &undelivered
          - exp_labels: {severity: critical, cluster: C, broker_name: broker-a}
            exp_annotations:
              summary: "Messages of C/broker-a do not reach their consumers"
              description: "Run mqctl group describe broker-a to see which messages are overdue, or why pulls are rejected."
              runbook_url: "docs/runbooks/DeliveriesFail.md"
      - eval_time: 8m
        alertname: DeliveriesFail
        exp_alerts: *undelivered
  - name: DeliveriesFail ignores a short episode
    interval: 1m
    input_series:
      - {series: 'mqcontroller_group_problem{instance="n0",cluster="C",broker_name="broker-a",reason="DELIVERIES_OVERDUE"}', values: '1 stale'}
    alert_rule_test:
      - eval_time: 2m
        alertname: DeliveriesFail
        exp_alerts: []
  - name: BrokerDiskNearlyFull fires
    interval: 1m
    input_series:
      - {series: 'mqcontroller_group_problem{instance="n0",cluster="C",broker_name="broker-a",reason="DISK_NEARLY_FULL"}', values: '1x10'}
    alert_rule_test:
      - eval_time: 6m
        alertname: BrokerDiskNearlyFull
        exp_alerts:
          - exp_labels: {severity: warning, cluster: C, broker_name: broker-a}
            exp_annotations:
              summary: "A broker of C/broker-a is running out of disk space"
              description: "Run mqctl group describe broker-a to find the replica, and any consumer group that keeps its expired files. Free disk space before it deletes those or rejects sends."
              runbook_url: "docs/runbooks/BrokerDiskNearlyFull.md"
  - name: BrokerDiskNearlyFull ignores a short episode
    interval: 1m
    input_series:
      - {series: 'mqcontroller_group_problem{instance="n0",cluster="C",broker_name="broker-a",reason="DISK_NEARLY_FULL"}', values: '1 stale'}
    alert_rule_test:
      - eval_time: 6m
        alertname: BrokerDiskNearlyFull
        exp_alerts: []
  - name: BrokerIdentityConflict fires
    interval: 1m
    input_series:
      - {series: 'mqcontroller_replica_problem{instance="n0",cluster="C",broker_name="broker-a",broker_id="2",reason="IDENTITY_CONFLICT"}', values: '1x10'}
    alert_rule_test:
      - eval_time: 2m
        alertname: BrokerIdentityConflict
        exp_alerts:
          - exp_labels: {severity: warning, cluster: C, broker_name: broker-a, broker_id: "2"}
            exp_annotations:
              summary: "Two brokers run as replica 2 of C/broker-a"
              description: "Run mqctl group describe broker-a to find the rejected broker. Keep both stores."
              runbook_url: "docs/runbooks/BrokerIdentityConflict.md"
  - name: BrokerIdentityConflict ignores a short episode, and other problems
    interval: 1m
    input_series:
      - {series: 'mqcontroller_replica_problem{instance="n0",cluster="C",broker_name="broker-a",broker_id="2",reason="IDENTITY_CONFLICT"}', values: '1 stale'}
      - {series: 'mqcontroller_replica_problem{instance="n0",cluster="C",broker_name="broker-a",broker_id="2",reason="UNFIT"}', values: '1x10'}
    alert_rule_test:
      - eval_time: 2m
        alertname: BrokerIdentityConflict
        exp_alerts: []
  - name: SlaveUnfit fires
    interval: 1m
    input_series:
      - {series: 'mqcontroller_replica_problem{instance="n0",cluster="C",broker_name="broker-a",broker_id="2",reason="UNFIT"}', values: '1x10'}
    alert_rule_test:
      - eval_time: 6m
        alertname: SlaveUnfit
        exp_alerts:
          - exp_labels: {severity: warning, cluster: C, broker_name: broker-a, broker_id: "2"}
            exp_annotations:
              summary: "Replica 2 of C/broker-a is in sync, but unfit to become master"
              description: "Run mqctl group describe broker-a to see the cause."
              runbook_url: "docs/runbooks/SlaveUnfit.md"
  - name: SlaveUnfit ignores a short episode, and other problems
    interval: 1m
    input_series:
      - {series: 'mqcontroller_replica_problem{instance="n0",cluster="C",broker_name="broker-a",broker_id="2",reason="UNFIT"}', values: '1 stale'}
      - {series: 'mqcontroller_replica_problem{instance="n0",cluster="C",broker_name="broker-a",broker_id="2",reason="IDENTITY_CONFLICT"}', values: '1x10'}
    alert_rule_test:
      - eval_time: 6m
        alertname: SlaveUnfit
        exp_alerts: []
  - name: CompanionNotReady fires
    interval: 1m
    input_series:
      - {series: 'mqcontroller_group_risk{instance="n0",cluster="C",broker_name="broker-a",reason="COMPANION_NOT_READY"}', values: '1x10'}
    alert_rule_test:
      - eval_time: 6m
        alertname: CompanionNotReady
        exp_alerts:
          - exp_labels: {severity: warning, cluster: C, broker_name: broker-a}
            exp_annotations:
              summary: "The companion of a broker of C/broker-a is not ready"
              description: "If that broker is killed or hangs as master, the failover is slower, and sends can fail. Run mqctl group describe broker-a to find the replica, and read its companion.log."
              runbook_url: "docs/runbooks/CompanionNotReady.md"
  - name: CompanionNotReady ignores a start, and other risks
    interval: 1m
    input_series:
      - {series: 'mqcontroller_group_risk{instance="n0",cluster="C",broker_name="broker-a",reason="COMPANION_NOT_READY"}', values: '1 1 1 stale'}
      - {series: 'mqcontroller_group_risk{instance="n0",cluster="C",broker_name="broker-a",reason="SHARED_MACHINE"}', values: '1x10'}
    alert_rule_test:
      - eval_time: 6m
        alertname: CompanionNotReady
        exp_alerts: []
  - name: ReplicaDead fires
    interval: 1m
    input_series:
      - {series: 'mqcontroller_replicas{instance="n0"}', values: '4x20'}
      - {series: 'mqcontroller_replicas_alive{instance="n0"}', values: '3x20'}
    alert_rule_test:
      - eval_time: 7m
        alertname: ReplicaDead
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: "Dead replicas: 1"
              description: "Run mqctl group list --troubled to find their groups. Restart the brokers, or replace them with mqctl group replace."
              runbook_url: "docs/runbooks/ReplicaDead.md"
  - name: ReplicaDead does not fire
    interval: 1m
    input_series:
      - {series: 'mqcontroller_replicas{instance="n0"}', values: '4x20'}
      - {series: 'mqcontroller_replicas_alive{instance="n0"}', values: '4x20'}
    alert_rule_test:
      - eval_time: 15m
        alertname: ReplicaDead
        exp_alerts: []
  - name: MastersFence fires
    interval: 1m
    input_series:
      - {series: 'mqcontroller_fencings_total{instance="n0"}', values: '0 0 1x20'}
      - {series: 'mqcontroller_elections_total{instance="n0",reason="operator",result="elected"}', values: '7x20'}
    alert_rule_test:
      - eval_time: 5m
        alertname: MastersFence
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: "Unplanned fencings of masters in 10 minutes: 1"
              description: "A master stopped accepting writes. It could reach neither the controllers nor all its in-sync slaves, or it was replaced."
              runbook_url: "docs/runbooks/MastersFence.md"
  - name: MastersFence does not fire
    interval: 1m
    input_series:
      - {series: 'mqcontroller_fencings_total{instance="n0"}', values: '3x40'}
      - {series: 'mqcontroller_elections_total{instance="n0",reason="operator",result="elected"}', values: '7x40'}
    alert_rule_test:
      - eval_time: 20m
        alertname: MastersFence
        exp_alerts: []
  - name: MastersFence does not fire when it was planned
    interval: 1m
    input_series:
      - {series: 'mqcontroller_fencings_total{instance="n0"}', values: '3 3 4x40'}
      - {series: 'mqcontroller_elections_total{instance="n0",reason="operator",result="elected"}', values: '7 7 8x40'}
      - {series: 'mqcontroller_elections_total{instance="n0",reason="master_resigned",result="elected"}', values: '1x40'}
    alert_rule_test:
      - eval_time: 5m
        alertname: MastersFence
        exp_alerts: []
  - name: AgentsFenced fires
    interval: 1m
    input_series:
      - {series: 'mqcontroller_agents_fenced{instance="n0"}', values: '1x10'}
    alert_rule_test:
      - eval_time: 3m
        alertname: AgentsFenced
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: "Fenced brokers: 1"
              description: "These brokers neither accept writes nor replicate. Run mqctl group list --troubled to find their groups."
              runbook_url: "docs/runbooks/AgentsFenced.md"
  - name: AgentsFenced does not fire
    interval: 1m
    input_series:
      - {series: 'mqcontroller_agents_fenced{instance="n0"}', values: '1 0x10'}
    alert_rule_test:
      - eval_time: 4m
        alertname: AgentsFenced
        exp_alerts: []
  - name: ControllerCertificateExpires fires
    interval: 1m
    input_series:
      - {series: 'mqcontroller_certificate_expiry_seconds{instance="n0"}', values: '86400x20'}
    alert_rule_test:
      - eval_time: 15m
        alertname: ControllerCertificateExpires
        exp_alerts:
          - exp_labels: {severity: warning, instance: n0}
            exp_annotations:
              summary: "The TLS certificate of controller n0 expires in 1d 0h 0m 0s"
              description: "Clients that verify the certificate cannot connect after it has expired."
              runbook_url: "docs/runbooks/ControllerCertificateExpires.md"
  - name: ControllerCertificateExpires does not fire
    interval: 1m
    input_series:
      - {series: 'mqcontroller_certificate_expiry_seconds{instance="n0"}', values: '2000000x20'}
    alert_rule_test:
      - eval_time: 15m
        alertname: ControllerCertificateExpires
        exp_alerts: []
  - name: BrokerCertificateExpires fires
    interval: 1m
    input_series:
      - {series: 'mqcontroller_broker_certificate_expiry_seconds{cluster="C",broker_name="a",broker_id="2",instance="n0"}', values: '86400x20'}
    alert_rule_test:
      - eval_time: 15m
        alertname: BrokerCertificateExpires
        exp_alerts:
          - exp_labels: {severity: warning, cluster: C, broker_name: a, broker_id: "2"}
            exp_annotations:
              summary: "The TLS certificate of replica 2 of C/a expires in 1d 0h 0m 0s"
              description: "Clients that verify the certificate cannot connect after it has expired."
              runbook_url: "docs/runbooks/BrokerCertificateExpires.md"
  - name: BrokerCertificateExpires does not fire
    interval: 1m
    input_series:
      - {series: 'mqcontroller_broker_certificate_expiry_seconds{cluster="C",broker_name="a",broker_id="2",instance="n0"}', values: '2000000x20'}
    alert_rule_test:
      - eval_time: 15m
        alertname: BrokerCertificateExpires
        exp_alerts: []
  - name: ControllersOpenToEverybody fires
    interval: 1m
    input_series:
      - {series: 'mqcontroller_open_to_everybody{instance="n0"}', values: '1x70'}
    alert_rule_test:
      - eval_time: 65m
        alertname: ControllersOpenToEverybody
        exp_alerts:
          - exp_labels: {severity: info}
            exp_annotations:
              summary: "The controllers do not enforce authentication"
              description: "Any client that can reach their port has full access. Run mqctl security to see which clients authenticationEnabled would reject."
              runbook_url: "docs/runbooks/ControllersOpenToEverybody.md"
  - name: ControllersOpenToEverybody does not fire
    interval: 1m
    input_series:
      - {series: 'mqcontroller_open_to_everybody{instance="n0"}', values: '0x70'}
    alert_rule_test:
      - eval_time: 65m
        alertname: ControllersOpenToEverybody
        exp_alerts: []
