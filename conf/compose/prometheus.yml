# Scrapes the controllers of compose.yaml.
global:
  scrape_interval: 5s
  evaluation_interval: 5s
rule_files: [rules.yml]
scrape_configs:
  - job_name: mqcontroller
    static_configs:
      - targets: ["controller-0:9880", "controller-1:9880", "controller-2:9880"]
