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
      # The value of RINGPOST_METRICS_TOKEN. To read it from a file, use credentials_file instead.
      credentials: '<token>'
    static_configs:
      # List every Ringpost process, not the load balancer.
      - targets: ['127.0.0.1:3000']
