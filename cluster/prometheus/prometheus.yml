# An example configuration. See ../monitoring.md.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - alerts.yml

scrape_configs:
  # Use one job per Riak cluster, with a name that starts with "ringpost".
  - job_name: ringpost
    authorization:
      # Contains the value of RINGPOST_METRICS_TOKEN.
      credentials_file: ringpost-token
    static_configs:
      # List every Ringpost process, not the load balancer.
      - targets: ['127.0.0.1:3000']
