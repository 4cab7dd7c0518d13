# Prometheus for `./lab run --brokers 3 --metrics`. For one broker, keep only the first target.
#
#   prometheus --config.file=mini-broker/deploy/prometheus/prometheus.yaml --web.listen-address=127.0.0.1:9090 \
#     --storage.tsdb.path=target/prometheus
global:
  scrape_interval: 5s
  evaluation_interval: 5s
rule_files: [alerts.yaml]
scrape_configs:
  - job_name: kafka
    static_configs:
      - targets: ["127.0.0.1:9404", "127.0.0.1:9405", "127.0.0.1:9406"]
