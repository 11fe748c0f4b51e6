# Alert rules for each slave, under the metric names that guides to RocketMQ's master/slave mode use.
# Only the controllers' leader has these series: for the 500 most troubled groups, or for all with metricsApacheNames=true.
# SlaveDelayed, SlaveFarBehind and SlaveNotRunning in rules.yml cover the same faults, so loading both files duplicates alerts.
groups:
  - name: rocketmq-slaves
    rules:
      - alert: HaTimeDiff
        expr: rocketmq_ha_time_diff{role="slave"} > 3000 unless ignoring (status) rocketmq_broker_status{status="COPYING"}
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: Slave {{ $labels.broker_id }} of {{ $labels.cluster }}/{{ $labels.broker_name }} lags its master by {{ $value }} ms
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/HaTimeDiff.md'
      - alert: HaUnsyncMessages
        expr: rocketmq_ha_unsync_messages{role="slave"} > 10000 unless ignoring (status) rocketmq_broker_status{status="COPYING"}
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: Slave {{ $labels.broker_id }} of {{ $labels.cluster }}/{{ $labels.broker_name }} lags its master by {{ $value }} messages
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/HaUnsyncMessages.md'
      - alert: BrokerStatus
        expr: rocketmq_broker_status{role="slave", status!="RUNNING", status!="COPYING"} == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: Slave {{ $labels.broker_id }} of {{ $labels.cluster }}/{{ $labels.broker_name }} is {{ $labels.status }}
          runbook_url: '{{ with query `up{job="mqcontroller"} == 1` | sortByLabel "instance" }}http://{{ . | first | label "instance" }}{{ else }}docs{{ end }}/runbooks/BrokerStatus.md'
