# Scrapes the three controllers of conf/controller-n0.conf, -n1 and -n2: prometheus --config.file=conf/prometheus/prometheus.yml
# For your own Prometheus, copy the job and load rules.yml. Keep the job's name, because the alert rules select by it.
global:
  scrape_interval: 5s
  evaluation_interval: 5s
rule_files: [rules.yml]
scrape_configs:
  - job_name: mqcontroller
    static_configs:
      - targets: ["127.0.0.1:9880", "127.0.0.1:9881", "127.0.0.1:9882"]
