# For each alarm: a time at which it rings, and one at which it must not. "promtool test rules" runs them.
rule_files: [../../../../conf/prometheus/rules.yml]
evaluation_interval: 1m
tests:
  - name: ControllerDown rings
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
              summary: "Controller n0 does not answer"
              description: "One may be missing; when a majority is, no broker group can switch to another master."
              runbook_url: "http://n1/runbooks/ControllerDown.md"
  - name: ControllerDown keeps silent
    interval: 1m
    input_series:
      - {series: 'up{job="mqcontroller", instance="n0"}', values: '1 0 1x10'}
      - {series: 'up{job="mqcontroller", instance="n1"}', values: '1x10'}
    alert_rule_test:
      - eval_time: 4m
        alertname: ControllerDown
        exp_alerts: []
  - name: ControllerQuorumAtRisk rings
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
              summary: "Controllers that answer: 2. That is just a majority, or less"
              description: "Bring back the missing ones before anything else is touched."
              runbook_url: "http://n0/runbooks/ControllerQuorumAtRisk.md"
  - name: ControllerQuorumAtRisk keeps silent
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
  - name: NoControllerLeader rings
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
              summary: "No controller leads"
              description: "Masters go on, but a group whose master dies stays without one."
              runbook_url: "docs/runbooks/NoControllerLeader.md"
  - name: NoControllerLeader keeps silent
    interval: 1m
    input_series:
      - {series: 'mqcontroller_is_leader{instance="n0"}', values: '0x10'}
      - {series: 'mqcontroller_is_leader{instance="n1"}', values: '1x10'}
    alert_rule_test:
      - eval_time: 8m
        alertname: NoControllerLeader
        exp_alerts: []
  - name: TwoControllerLeaders rings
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
              summary: "More than one controller says that it leads"
              description: "Two clusters under one job, or a controller that was cut off and is scraped through another network."
              runbook_url: "docs/runbooks/TwoControllerLeaders.md"
  - name: TwoControllerLeaders keeps silent
    interval: 1m
    input_series:
      - {series: 'mqcontroller_is_leader{instance="n0"}', values: '1 1 0x10'}
      - {series: 'mqcontroller_is_leader{instance="n1"}', values: '0 1x10'}
    alert_rule_test:
      - eval_time: 5m
        alertname: TwoControllerLeaders
        exp_alerts: []
  - name: ControllerLeaderChangesOften rings
    interval: 1m
    input_series:
      - {series: 'mqcontroller_leader_changes_total{instance="n0"}', values: '0+1x20'}
    alert_rule_test:
      - eval_time: 15m
        alertname: ControllerLeaderChangesOften
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: "Leadership of the controllers moved 15 times in a quarter of an hour"
              description: "A network or a machine is unwell."
              runbook_url: "docs/runbooks/ControllerLeaderChangesOften.md"
  - name: ControllerLeaderChangesOften keeps silent
    interval: 1m
    input_series:
      - {series: 'mqcontroller_leader_changes_total{instance="n0"}', values: '0 1 2x20'}
    alert_rule_test:
      - eval_time: 15m
        alertname: ControllerLeaderChangesOften
        exp_alerts: []
  - name: ControllerFollowerBehind rings
    interval: 1m
    input_series:
      - {series: 'mqcontroller_follower_lag_entries{instance="n0",peer="n2"}', values: '20000x10'}
    alert_rule_test:
      - eval_time: 3m
        alertname: ControllerFollowerBehind
        exp_alerts:
          - exp_labels: {peer: n2, severity: warning}
            exp_annotations:
              summary: "Controller n2 is 20000 entries behind"
              runbook_url: "docs/runbooks/ControllerFollowerBehind.md"
  - name: ControllerFollowerBehind keeps silent
    interval: 1m
    input_series:
      - {series: 'mqcontroller_follower_lag_entries{instance="n0",peer="n2"}', values: '20000 100x10'}
    alert_rule_test:
      - eval_time: 4m
        alertname: ControllerFollowerBehind
        exp_alerts: []
  - name: ControllerSyncSlow rings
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
              summary: "One in a hundred synced writes of n0 takes longer than 455ms"
              description: "Every answer to a broker waits for such a write on a majority."
              runbook_url: "docs/runbooks/ControllerSyncSlow.md"
  - name: ControllerSyncSlow keeps silent
    interval: 1m
    input_series:
      - {series: 'mqcontroller_fsync_duration_seconds_bucket{instance="n0",le="0.05"}', values: '0+100x20'}
      - {series: 'mqcontroller_fsync_duration_seconds_bucket{instance="n0",le="0.5"}', values: '0+100x20'}
      - {series: 'mqcontroller_fsync_duration_seconds_bucket{instance="n0",le="+Inf"}', values: '0+100x20'}
    alert_rule_test:
      - eval_time: 15m
        alertname: ControllerSyncSlow
        exp_alerts: []
  - name: ControllerCommitSlow rings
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
              summary: "One in a hundred decisions of n0 takes longer than 925ms to be committed"
              description: "Elections and changes of SyncStateSets take at least as long."
              runbook_url: "docs/runbooks/ControllerCommitSlow.md"
  - name: ControllerCommitSlow keeps silent
    interval: 1m
    input_series:
      - {series: 'mqcontroller_commit_duration_seconds_bucket{instance="n0",le="0.25"}', values: '0+100x20'}
      - {series: 'mqcontroller_commit_duration_seconds_bucket{instance="n0",le="1"}', values: '0+100x20'}
      - {series: 'mqcontroller_commit_duration_seconds_bucket{instance="n0",le="+Inf"}', values: '0+100x20'}
    alert_rule_test:
      - eval_time: 15m
        alertname: ControllerCommitSlow
        exp_alerts: []
  - name: ControllerDiskNearlyFull rings
    interval: 1m
    input_series:
      - {series: 'mqcontroller_disk_free_bytes{instance="n0"}', values: '5e8x20'}
    alert_rule_test:
      - eval_time: 6m
        alertname: ControllerDiskNearlyFull
        exp_alerts:
          - exp_labels: {instance: n0, severity: warning}
            exp_annotations:
              summary: "n0 has 476.8MiB left for its log"
              runbook_url: "docs/runbooks/ControllerDiskNearlyFull.md"
  - name: ControllerDiskNearlyFull keeps silent
    interval: 1m
    input_series:
      - {series: 'mqcontroller_disk_free_bytes{instance="n0"}', values: '2e9x20'}
    alert_rule_test:
      - eval_time: 15m
        alertname: ControllerDiskNearlyFull
        exp_alerts: []
  - name: ControllerDiskImpaired rings
    interval: 1m
    input_series:
      - {series: 'mqcontroller_disk_impaired{instance="n0"}', values: '1x10'}
    alert_rule_test:
      - eval_time: 2m
        alertname: ControllerDiskImpaired
        exp_alerts:
          - exp_labels: {instance: n0, severity: critical}
            exp_annotations:
              summary: "The disk of n0 is full, or too slow to lead"
              runbook_url: "docs/runbooks/ControllerDiskImpaired.md"
  - name: ControllerDiskImpaired keeps silent
    interval: 1m
    input_series:
      - {series: 'mqcontroller_disk_impaired{instance="n0"}', values: '0 1 0x10'}
    alert_rule_test:
      - eval_time: 4m
        alertname: ControllerDiskImpaired
        exp_alerts: []
  - name: ControllerStoreRecovering rings
    interval: 1m
    input_series:
      - {series: 'mqcontroller_store_recovering{instance="n0"}', values: '1x10'}
    alert_rule_test:
      - eval_time: 3m
        alertname: ControllerStoreRecovering
        exp_alerts:
          - exp_labels: {instance: n0, severity: warning}
            exp_annotations:
              summary: "n0 found its store damaged and is still without it"
              description: "It does not vote until a leader has filled it."
              runbook_url: "docs/runbooks/ControllerStoreRecovering.md"
  - name: ControllerStoreRecovering keeps silent
    interval: 1m
    input_series:
      - {series: 'mqcontroller_store_recovering{instance="n0"}', values: '1 1 0x10'}
    alert_rule_test:
      - eval_time: 4m
        alertname: ControllerStoreRecovering
        exp_alerts: []
  - name: ControllerTasksFail rings
    interval: 1m
    input_series:
      - {series: 'mqcontroller_tasks_failed_total{instance="n0"}', values: '0 0 1x20'}
    alert_rule_test:
      - eval_time: 5m
        alertname: ControllerTasksFail
        exp_alerts:
          - exp_labels: {instance: n0, severity: warning}
            exp_annotations:
              summary: "n0 met an error that it did not expect"
              description: "The work was left out; the log has it."
              runbook_url: "docs/runbooks/ControllerTasksFail.md"
  - name: ControllerTasksFail keeps silent
    interval: 1m
    input_series:
      - {series: 'mqcontroller_tasks_failed_total{instance="n0"}', values: '3x40'}
    alert_rule_test:
      - eval_time: 20m
        alertname: ControllerTasksFail
        exp_alerts: []
  - name: ControllerOverloaded rings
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
              summary: "n0 refuses requests, because too many wait"
              runbook_url: "docs/runbooks/ControllerOverloaded.md"
  - name: ControllerOverloaded keeps silent
    interval: 1m
    input_series:
      - {series: 'mqcontroller_loop_mailbox_full_total{instance="n0"}', values: '5x20'}
      - {series: 'mqcontroller_raft_mailbox_full_total{instance="n0"}', values: '0x20'}
    alert_rule_test:
      - eval_time: 10m
        alertname: ControllerOverloaded
        exp_alerts: []
  - name: ControllerVersionsDiffer rings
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
              summary: "2 versions of mqcontroller run in one cluster"
              description: "New features wait until every controller knows them."
              runbook_url: "docs/runbooks/ControllerVersionsDiffer.md"
  - name: ControllerVersionsDiffer keeps silent
    interval: 1m
    input_series:
      - {series: 'mqcontroller_build_info{instance="n0",version="2"}', values: '1x100'}
      - {series: 'mqcontroller_build_info{instance="n1",version="2"}', values: '1x100'}
    alert_rule_test:
      - eval_time: 90m
        alertname: ControllerVersionsDiffer
        exp_alerts: []
  - name: ControllerMembershipsDiffer rings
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
              summary: "Controllers disagree on how many of them vote"
              description: "One is cut off, or was removed and still runs."
              runbook_url: "docs/runbooks/ControllerMembershipsDiffer.md"
  - name: ControllerMembershipsDiffer keeps silent
    interval: 1m
    input_series:
      - {series: 'mqcontroller_cluster_voters{instance="n0"}', values: '3 3 5x20'}
      - {series: 'mqcontroller_cluster_voters{instance="n1"}', values: '3 5x20'}
    alert_rule_test:
      - eval_time: 9m
        alertname: ControllerMembershipsDiffer
        exp_alerts: []
  - name: ControllerStatesDiffer rings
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
              summary: "Controllers do not hold the same after the same entry of their log"
              description: "A bug, or a damaged memory. mqctl verify shows which one differs from the others."
              runbook_url: "docs/runbooks/ControllerStatesDiffer.md"
  - name: ControllerStatesDiffer keeps silent
    interval: 1m
    input_series:
      # One is behind for a while, then one runs another version.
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
  - name: ControllerConfigurationsDiffer rings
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
              summary: "Controllers would decide by different values of their configuration"
              description: "mqctl config diff shows the keys. What holds changes with the leader."
              runbook_url: "docs/runbooks/ControllerConfigurationsDiffer.md"
  - name: ControllerConfigurationsDiffer keeps silent
    interval: 1m
    input_series:
      - {series: 'mqcontroller_config_checksum{instance="n0"}', values: '1x30'}
      - {series: 'mqcontroller_config_checksum{instance="n1"}', values: '2x5 1x25'}
    alert_rule_test:
      - eval_time: 25m
        alertname: ControllerConfigurationsDiffer
        exp_alerts: []
  - name: BrokerGroupWithoutMaster rings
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
              summary: "Broker groups without a master, which take no writes: 2: C/broker-a, C/broker-b"
              description: "mqctl group list --troubled names them, mqctl group describe GROUP says why nobody can be elected. http://n0:9880/#/group/C/broker-a http://n0:9880/#/group/C/broker-b"
              runbook_url: "docs/runbooks/BrokerGroupWithoutMaster.md"
  - name: BrokerGroupWithoutMaster keeps silent
    interval: 1m
    input_series:
      - {series: 'mqcontroller_masters_missing{instance="n0"}', values: '0x10'}
    alert_rule_test:
      - eval_time: 5m
        alertname: BrokerGroupWithoutMaster
        exp_alerts: []
  - name: UncleanElection rings
    interval: 1m
    input_series:
      - {series: 'mqcontroller_unclean_elections_total{instance="n0"}', values: '0 0 1x20'}
    alert_rule_test:
      - eval_time: 5m
        alertname: UncleanElection
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: "A master was elected from outside the SyncStateSet"
              description: "Acknowledged messages may be lost. mqctl events names the group."
              runbook_url: "docs/runbooks/UncleanElection.md"
  - name: UncleanElection keeps silent
    interval: 1m
    input_series:
      - {series: 'mqcontroller_unclean_elections_total{instance="n0"}', values: '2x40'}
    alert_rule_test:
      - eval_time: 20m
        alertname: UncleanElection
        exp_alerts: []
  - name: SyncStateSetOfOne rings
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
              summary: "A broker group has nobody who could take over"
              description: "Its SyncStateSet is its master alone."
              runbook_url: "docs/runbooks/SyncStateSetOfOne.md"
  - name: SyncStateSetOfOne keeps silent
    interval: 1m
    input_series:
      - {series: 'mqcontroller_isr_size_min{instance="n0"}', values: '2x20'}
      - {series: 'mqcontroller_isr_size_min{instance="n1"}', values: '0x20'}
    alert_rule_test:
      - eval_time: 15m
        alertname: SyncStateSetOfOne
        exp_alerts: []
  - name: MastersChangeOften rings
    interval: 1m
    input_series:
      - {series: 'mqcontroller_elections_total{instance="n0",reason="master_dead",result="elected"}', values: '0+3x20'}
    alert_rule_test:
      - eval_time: 15m
        alertname: MastersChangeOften
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: "45 elections of masters in a quarter of an hour"
              runbook_url: "docs/runbooks/MastersChangeOften.md"
  - name: MastersChangeOften keeps silent
    interval: 1m
    input_series:
      - {series: 'mqcontroller_elections_total{instance="n0",reason="master_dead",result="nobody"}', values: '0+9x20'}
      - {series: 'mqcontroller_elections_total{instance="n0",reason="master_dead",result="elected"}', values: '0 1x20'}
    alert_rule_test:
      - eval_time: 15m
        alertname: MastersChangeOften
        exp_alerts: []
  - name: RequestsFenced rings
    interval: 1m
    input_series:
      - {series: 'mqcontroller_fenced_requests_total{instance="n0",reason="stale_master_epoch"}', values: '0+120x20'}
    alert_rule_test:
      - eval_time: 12m
        alertname: RequestsFenced
        exp_alerts:
          - exp_labels: {reason: stale_master_epoch, severity: warning}
            exp_annotations:
              summary: "2 requests a second are refused: stale_master_epoch"
              runbook_url: "docs/runbooks/RequestsFenced.md"
  - name: RequestsFenced keeps silent
    interval: 1m
    input_series:
      - {series: 'mqcontroller_fenced_requests_total{instance="n0",reason="stale_master_epoch"}', values: '0+10x20'}
    alert_rule_test:
      - eval_time: 15m
        alertname: RequestsFenced
        exp_alerts: []
  - name: ConnectionsRejected rings
    interval: 1m
    input_series:
      - {series: 'mqcontroller_rejected_total{instance="n0",reason="unknown_protocol"}', values: '0+120x30'}
    alert_rule_test:
      - eval_time: 20m
        alertname: ConnectionsRejected
        exp_alerts:
          - exp_labels: {instance: n0, reason: unknown_protocol, severity: warning}
            exp_annotations:
              summary: "n0 ends 2 connections a second: unknown_protocol"
              runbook_url: "docs/runbooks/ConnectionsRejected.md"
  - name: ConnectionsRejected keeps silent
    interval: 1m
    input_series:
      - {series: 'mqcontroller_rejected_total{instance="n0",reason="unknown_protocol"}', values: '0+10x30'}
    alert_rule_test:
      - eval_time: 25m
        alertname: ConnectionsRejected
        exp_alerts: []
  - name: BrokerGroupMixed rings
    interval: 1m
    input_series:
      - {series: 'mqcontroller_broker_groups_mixed{instance="n0"}', values: '1x1600'}
    alert_rule_test:
      - eval_time: 25h
        alertname: BrokerGroupMixed
        exp_alerts:
          - exp_labels: {severity: info}
            exp_annotations:
              summary: "Broker groups of which only some replicas have the agent: 1"
              description: "The weaker rule holds in them."
              runbook_url: "docs/runbooks/BrokerGroupMixed.md"
  - name: BrokerGroupMixed keeps silent
    interval: 1m
    input_series:
      - {series: 'mqcontroller_broker_groups_mixed{instance="n0"}', values: '1x60 0x1600'}
    alert_rule_test:
      - eval_time: 25h
        alertname: BrokerGroupMixed
        exp_alerts: []
  - name: SlaveDelayed rings
    interval: 1m
    input_series:
      - {series: 'mqcontroller_slave_lag_max_seconds{instance="n0"}', values: '10x10'}
    alert_rule_test:
      - eval_time: 2m
        alertname: SlaveDelayed
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: "A slave is 10s behind its master"
              description: "mqctl group describe GROUP shows the lag of each; with metricsPerBroker=true mqcontroller_slave_lag_seconds does."
              runbook_url: "docs/runbooks/SlaveDelayed.md"
  - name: SlaveDelayed keeps silent
    interval: 1m
    input_series:
      - {series: 'mqcontroller_slave_lag_max_seconds{instance="n0"}', values: '1x10'}
    alert_rule_test:
      - eval_time: 5m
        alertname: SlaveDelayed
        exp_alerts: []
  - name: SlaveFarBehind rings
    interval: 1m
    input_series:
      - {series: 'mqcontroller_slave_lag_bytes_max{instance="n0"}', values: '5e7x10'}
    alert_rule_test:
      - eval_time: 2m
        alertname: SlaveFarBehind
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: "A slave lacks 47.68MiB of what its master has"
              description: "mqctl group describe GROUP shows the lag of each; with metricsPerBroker=true mqcontroller_slave_lag_bytes does."
              runbook_url: "docs/runbooks/SlaveFarBehind.md"
  - name: SlaveFarBehind keeps silent
    interval: 1m
    input_series:
      - {series: 'mqcontroller_slave_lag_bytes_max{instance="n0"}', values: '5e7 0x10'}
    alert_rule_test:
      - eval_time: 3m
        alertname: SlaveFarBehind
        exp_alerts: []
  - name: SlaveNotRunning rings
    interval: 1m
    input_series:
      - {series: 'mqcontroller_slaves_disconnected{instance="n0"}', values: '1x10'}
    alert_rule_test:
      - eval_time: 3m
        alertname: SlaveNotRunning
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: "Slaves that are not connected to their masters: 1"
              description: "mqctl group list --troubled names their groups; with metricsPerBroker=true mqcontroller_slave_connected them."
              runbook_url: "docs/runbooks/SlaveNotRunning.md"
  - name: SlaveNotRunning keeps silent
    interval: 1m
    input_series:
      - {series: 'mqcontroller_slaves_disconnected{instance="n0"}', values: '0x10'}
    alert_rule_test:
      - eval_time: 5m
        alertname: SlaveNotRunning
        exp_alerts: []
  - name: LogDamaged rings
    interval: 1m
    input_series:
      - {series: 'mqcontroller_log_differences{instance="n0",cluster="C",broker_name="broker-a",broker_id="2"}', values: '_ _ 3x10'}
    alert_rule_test:
      - eval_time: 2m
        alertname: LogDamaged
        exp_alerts:
          - exp_labels: {severity: warning, cluster: C, broker_name: broker-a, broker_id: "2"}
            exp_annotations:
              summary: "The log of replica 2 of C/broker-a was damaged"
              description: "mqctl group describe broker-a tells whether it is repaired. Look at its disk."
              runbook_url: "docs/runbooks/LogDamaged.md"
  - name: LogDamaged keeps silent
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
              description: "mqctl group describe broker-a shows the role that each replica reports."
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
              description: "mqctl group describe broker-a names the rejected one. Keep both stores."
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
              summary: "Replica 2 of C/broker-a is in sync, but unfit to take over"
              description: "mqctl group describe broker-a shows the cause."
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
  - name: ReplicaDead rings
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
              summary: "Registered replicas that are dead: 1"
              description: "mqctl group list --troubled names their groups. One that will not come back is replaced by mqctl group replace."
              runbook_url: "docs/runbooks/ReplicaDead.md"
  - name: ReplicaDead keeps silent
    interval: 1m
    input_series:
      - {series: 'mqcontroller_replicas{instance="n0"}', values: '4x20'}
      - {series: 'mqcontroller_replicas_alive{instance="n0"}', values: '4x20'}
    alert_rule_test:
      - eval_time: 15m
        alertname: ReplicaDead
        exp_alerts: []
  - name: MastersFence rings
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
              summary: "Masters that stopped to take writes without being told to, in ten minutes: 1"
              description: "They reach neither the controllers nor all of their slaves, or were replaced."
              runbook_url: "docs/runbooks/MastersFence.md"
  - name: MastersFence keeps silent
    interval: 1m
    input_series:
      - {series: 'mqcontroller_fencings_total{instance="n0"}', values: '3x40'}
      - {series: 'mqcontroller_elections_total{instance="n0",reason="operator",result="elected"}', values: '7x40'}
    alert_rule_test:
      - eval_time: 20m
        alertname: MastersFence
        exp_alerts: []
  - name: MastersFence keeps silent when it was planned
    interval: 1m
    input_series:
      - {series: 'mqcontroller_fencings_total{instance="n0"}', values: '3 3 4x40'}
      - {series: 'mqcontroller_elections_total{instance="n0",reason="operator",result="elected"}', values: '7 7 8x40'}
      - {series: 'mqcontroller_elections_total{instance="n0",reason="master_resigned",result="elected"}', values: '1x40'}
    alert_rule_test:
      - eval_time: 5m
        alertname: MastersFence
        exp_alerts: []
  - name: AgentsFenced rings
    interval: 1m
    input_series:
      - {series: 'mqcontroller_agents_fenced{instance="n0"}', values: '1x10'}
    alert_rule_test:
      - eval_time: 3m
        alertname: AgentsFenced
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: "Brokers that have no role: 1"
              runbook_url: "docs/runbooks/AgentsFenced.md"
  - name: AgentsFenced keeps silent
    interval: 1m
    input_series:
      - {series: 'mqcontroller_agents_fenced{instance="n0"}', values: '1 0x10'}
    alert_rule_test:
      - eval_time: 4m
        alertname: AgentsFenced
        exp_alerts: []
  - name: ControllerCertificateExpires rings
    interval: 1m
    input_series:
      - {series: 'mqcontroller_certificate_expiry_seconds{instance="n0"}', values: '86400x20'}
    alert_rule_test:
      - eval_time: 15m
        alertname: ControllerCertificateExpires
        exp_alerts:
          - exp_labels: {severity: warning, instance: n0}
            exp_annotations:
              summary: "The certificate of n0 is valid for 1d 0h 0m 0s"
              description: "Those who check certificates don't connect to it after that."
              runbook_url: "docs/runbooks/ControllerCertificateExpires.md"
  - name: ControllerCertificateExpires keeps silent
    interval: 1m
    input_series:
      - {series: 'mqcontroller_certificate_expiry_seconds{instance="n0"}', values: '2000000x20'}
    alert_rule_test:
      - eval_time: 15m
        alertname: ControllerCertificateExpires
        exp_alerts: []
  - name: ControllersOpenToEverybody rings
    interval: 1m
    input_series:
      - {series: 'mqcontroller_open_to_everybody{instance="n0"}', values: '1x70'}
    alert_rule_test:
      - eval_time: 65m
        alertname: ControllersOpenToEverybody
        exp_alerts:
          - exp_labels: {severity: info}
            exp_annotations:
              summary: "The controllers serve whoever reaches their port"
              description: "authenticationEnabled is not in force. mqctl security tells who would be shut out by it."
              runbook_url: "docs/runbooks/ControllersOpenToEverybody.md"
  - name: ControllersOpenToEverybody keeps silent
    interval: 1m
    input_series:
      - {series: 'mqcontroller_open_to_everybody{instance="n0"}', values: '0x70'}
    alert_rule_test:
      - eval_time: 65m
        alertname: ControllersOpenToEverybody
        exp_alerts: []
