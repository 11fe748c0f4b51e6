# Each alert has a case in which it fires, and one in which it must not. Run them with "promtool test rules".
rule_files: [../../../../conf/prometheus/rocketmq-names-rules.yml]
evaluation_interval: 10s
tests:
  - name: HaTimeDiff fires
    interval: 1m
    input_series:
      - {series: 'rocketmq_ha_time_diff{instance="n0",cluster="C",broker_name="a",broker_id="2",role="slave"}', values: '4000x10'}
    alert_rule_test:
      - eval_time: 2m
        alertname: HaTimeDiff
        exp_alerts:
          - exp_labels: {severity: warning, instance: n0, cluster: C, broker_name: a, broker_id: "2", role: slave}
            exp_annotations:
              summary: "Slave 2 of C/a lags its master by 4000 ms"
              runbook_url: "docs/runbooks/HaTimeDiff.md"
  - name: HaTimeDiff does not fire
    interval: 1m
    input_series:
      - {series: 'rocketmq_ha_time_diff{instance="n0",cluster="C",broker_name="a",broker_id="2",role="slave"}', values: '4000 900x10'}
    alert_rule_test:
      - eval_time: 5m
        alertname: HaTimeDiff
        exp_alerts: []
  - name: HaUnsyncMessages fires
    interval: 1m
    input_series:
      - {series: 'rocketmq_ha_unsync_messages{instance="n0",cluster="C",broker_name="a",broker_id="2",role="slave"}', values: '12000x10'}
    alert_rule_test:
      - eval_time: 2m
        alertname: HaUnsyncMessages
        exp_alerts:
          - exp_labels: {severity: warning, instance: n0, cluster: C, broker_name: a, broker_id: "2", role: slave}
            exp_annotations:
              summary: "Slave 2 of C/a lags its master by 12000 messages"
              runbook_url: "docs/runbooks/HaUnsyncMessages.md"
  - name: HaUnsyncMessages does not fire
    interval: 1m
    input_series:
      - {series: 'rocketmq_ha_unsync_messages{instance="n0",cluster="C",broker_name="a",broker_id="2",role="slave"}', values: '10000x10'}
    alert_rule_test:
      - eval_time: 5m
        alertname: HaUnsyncMessages
        exp_alerts: []
  - name: BrokerStatus fires
    interval: 1m
    input_series:
      - {series: 'rocketmq_broker_status{instance="n0",cluster="C",broker_name="a",broker_id="2",role="slave",status="DEAD"}', values: '1x10'}
      - {series: 'rocketmq_broker_status{instance="n0",cluster="C",broker_name="a",broker_id="3",role="slave",status="RUNNING"}', values: '1x10'}
    alert_rule_test:
      - eval_time: 3m
        alertname: BrokerStatus
        exp_alerts:
          - exp_labels: {severity: warning, instance: n0, cluster: C, broker_name: a, broker_id: "2", role: slave, status: DEAD}
            exp_annotations:
              summary: "Slave 2 of C/a is DEAD"
              runbook_url: "docs/runbooks/BrokerStatus.md"
  - name: BrokerStatus does not fire
    interval: 1m
    input_series:
      - {series: 'rocketmq_broker_status{instance="n0",cluster="C",broker_name="a",broker_id="2",role="slave",status="DEAD"}', values: '1 stale'}
      - {series: 'rocketmq_broker_status{instance="n0",cluster="C",broker_name="a",broker_id="2",role="slave",status="RUNNING"}', values: '_ 1x10'}
    alert_rule_test:
      - eval_time: 5m
        alertname: BrokerStatus
        exp_alerts: []
  - name: No alert fires for a slave that is copying
    interval: 1m
    input_series:
      - {series: 'rocketmq_ha_time_diff{instance="n0",cluster="C",broker_name="a",broker_id="2",role="slave"}', values: '4000x10'}
      - {series: 'rocketmq_ha_unsync_messages{instance="n0",cluster="C",broker_name="a",broker_id="2",role="slave"}', values: '12000x10'}
      - {series: 'rocketmq_broker_status{instance="n0",cluster="C",broker_name="a",broker_id="2",role="slave",status="COPYING"}', values: '1x10'}
    alert_rule_test:
      - {eval_time: 5m, alertname: HaTimeDiff, exp_alerts: []}
      - {eval_time: 5m, alertname: HaUnsyncMessages, exp_alerts: []}
      - {eval_time: 5m, alertname: BrokerStatus, exp_alerts: []}
