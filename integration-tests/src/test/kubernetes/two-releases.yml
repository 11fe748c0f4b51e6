# Releases under one Prometheus neither cause nor hide each other's alerts. .ci/check-chart renders the rules.
rule_files: [east.yml, west.yml]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - {series: 'mqcontroller_is_leader{namespace="east",release="ci"}', values: 1x10}
      - {series: 'mqcontroller_is_leader{namespace="west",release="ci"}', values: 1x5 0x5}
      - {series: 'mqcontroller_is_leader{namespace="west",release="other"}', values: 1x10}
      - {series: 'mqcontroller_masters_missing{namespace="east",release="ci"}', values: 0x5 1x5}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 4m, exp_samples: []}
      - expr: count by (alertname, namespace, release) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="NoControllerLeader",namespace="west",release="ci"}', value: 1}
          - {labels: '{alertname="BrokerGroupWithoutMaster",namespace="east",release="ci"}', value: 1}
