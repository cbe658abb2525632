# Each scenario lists all alerts that fire, so an unexpected alert also fails the test.
rule_files:
  - alerts.yml
evaluation_interval: 1m

tests:
  - name: one node is killed
    interval: 1m
    input_series:
      - series: up{job="ringpost", instance="a"}
        values: 1x200
      - series: ringpost_store_state{job="ringpost", instance="a", state="degraded"}
        values: 0 1x45 0x10
      - series: ringpost_store_settled{job="ringpost", instance="a"}
        values: 1 0x50 1x5
      - series: ringpost_riak_nodes_reachable{job="ringpost", instance="a"}
        values: 3 2x45 3x10
      - series: ringpost_riak_node_up{job="ringpost", instance="a", node="riak3:8087"}
        values: 1 0x45 1x10
      - series: ringpost_riak_errors_total{job="ringpost", instance="a", operation="get", code="BLOG_QUORUM_UNMET"}
        values: 0+95x60
      - series: ringpost_riak_request_seconds_count{job="ringpost", instance="a", operation="get"}
        values: 0+100x60
    promql_expr_test:
      - expr: &firing count by (alertname, severity) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples: []
      - expr: *firing
        eval_time: 3m
        exp_samples:
          - { labels: '{alertname="RingpostRiakNodeDown", severity="warning"}', value: 1 }
      - expr: *firing
        eval_time: 45m
        exp_samples:
          - { labels: '{alertname="RingpostRiakNodeDown", severity="warning"}', value: 1 }
      - expr: *firing
        eval_time: 48m
        exp_samples: []

  - name: all nodes are killed
    interval: 1m
    input_series:
      - series: up{job="ringpost", instance="a"}
        values: 1x200
      - series: ringpost_store_state{job="ringpost", instance="a", state="unreachable"}
        values: 0 1x60
      - series: ringpost_store_settled{job="ringpost", instance="a"}
        values: 1 0x60
      - series: ringpost_riak_nodes_reachable{job="ringpost", instance="a"}
        values: 3 0x60
      - series: ringpost_riak_node_up{job="ringpost", instance="a", node="riak3:8087"}
        values: 1 0x60
      - series: ringpost_centre_age_seconds{job="ringpost", instance="a"}
        values: 0+60x60
      - series: ringpost_change_feed_lag_seconds{job="ringpost", instance="a"}
        values: 0+60x60
      - series: ringpost_riak_errors_total{job="ringpost", instance="a", operation="get", code="BLOG_UNAVAILABLE"}
        values: 0+100x60
      - series: ringpost_riak_request_seconds_count{job="ringpost", instance="a", operation="get"}
        values: 0+100x60
    promql_expr_test:
      - expr: *firing
        eval_time: 1m
        exp_samples: []
      - expr: *firing
        eval_time: 2m
        exp_samples:
          - { labels: '{alertname="RingpostStoreUnreachable", severity="critical"}', value: 1 }
      - expr: *firing
        eval_time: 50m
        exp_samples:
          - { labels: '{alertname="RingpostStoreUnreachable", severity="critical"}', value: 1 }

  - name: a node joins while crawlers request unknown URLs
    interval: 1m
    input_series:
      - series: up{job="ringpost", instance="a"}
        values: 1x200
      - series: ringpost_store_state{job="ringpost", instance="a", state="rebalancing"}
        values: 1x60
      - series: ringpost_store_settled{job="ringpost", instance="a"}
        values: 0x60
      - series: ringpost_http_request_seconds_count{job="ringpost", instance="a", kind="page", status="200"}
        values: 0+10x60
      - series: ringpost_http_request_seconds_count{job="ringpost", instance="a", kind="page", status="503"}
        values: 0+90x60
    promql_expr_test:
      - expr: *firing
        eval_time: 50m
        exp_samples:
          - { labels: '{alertname="RingpostRebalancing", severity="info"}', value: 1 }

  - name: a firewall blocks a node that is up
    interval: 1m
    input_series:
      - series: up{job="ringpost", instance="a"}
        values: 1x200
      - series: ringpost_store_state{job="ringpost", instance="a", state="degraded"}
        values: 0x20
      - series: ringpost_riak_node_up{job="ringpost", instance="a", node="riak3:8087"}
        values: 0x20
    promql_expr_test:
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="RingpostRiakNodeUnreachable", severity="warning"}', value: 1 }

  - name: a node keeps restarting
    interval: 1m
    input_series:
      - series: up{job="ringpost", instance="a"}
        values: 1x200
      - series: ringpost_store_settled{job="ringpost", instance="a"}
        values: 0x40
      - series: ringpost_store_state{job="ringpost", instance="a", state="degraded"}
        values: 1 0x3 1 0x3 1 0x3 1 0x3 1 0x3 1 0x3 1 0x3 1 0x3
    promql_expr_test:
      - expr: *firing
        eval_time: 20m
        exp_samples: []
      - expr: *firing
        eval_time: 35m
        exp_samples:
          - { labels: '{alertname="RingpostStoreUnstable", severity="warning"}', value: 1 }

  - name: email stalls until another server sends it
    interval: 1m
    input_series:
      - series: up{job="ringpost", instance="a"}
        values: 1x200
      - series: ringpost_delivery_backlog{job="ringpost", instance="a", queue="reply_email"}
        values: 2x30
      - series: ringpost_email_last_attempt_timestamp_seconds{job="ringpost", instance="a", result="failed"}
        values: 0 60x30
      - series: ringpost_email_last_attempt_timestamp_seconds{job="ringpost", instance="a", result="accepted"}
        values: 0x30
      - series: ringpost_email_last_attempt_timestamp_seconds{job="ringpost", instance="b", result="accepted"}
        values: 0x19 1200x10
    promql_expr_test:
      - expr: *firing
        eval_time: 10m
        exp_samples: []
      - expr: *firing
        eval_time: 11m
        exp_samples:
          - { labels: '{alertname="RingpostEmailStalled", severity="warning"}', value: 1 }
      - expr: *firing
        eval_time: 21m
        exp_samples: []

  - name: one mailbox is full
    interval: 1m
    input_series:
      - series: up{job="ringpost", instance="a"}
        values: 1x200
      - series: ringpost_delivery_backlog{job="ringpost", instance="a", queue="newsletter_email"}
        values: 1x30
      - series: ringpost_email_last_attempt_timestamp_seconds{job="ringpost", instance="a", result="mailbox_error"}
        values: 0+60x30
      - series: ringpost_email_last_attempt_timestamp_seconds{job="ringpost", instance="a", result="failed"}
        values: 0x30
      - series: ringpost_email_last_attempt_timestamp_seconds{job="ringpost", instance="a", result="accepted"}
        values: 0x30
    promql_expr_test:
      - expr: *firing
        eval_time: 30m
        exp_samples: []

  - name: an email failed but none is waiting
    interval: 1m
    input_series:
      - series: up{job="ringpost", instance="a"}
        values: 1x200
      - series: ringpost_delivery_backlog{job="ringpost", instance="a", queue="reply_email"}
        values: 0x30
      - series: ringpost_delivery_backlog{job="ringpost", instance="a", queue="webhook"}
        values: 5x30
      - series: ringpost_email_last_attempt_timestamp_seconds{job="ringpost", instance="a", result="failed"}
        values: 0 60x30
      - series: ringpost_email_last_attempt_timestamp_seconds{job="ringpost", instance="a", result="accepted"}
        values: 0x30
    promql_expr_test:
      - expr: *firing
        eval_time: 30m
        exp_samples: []

  - name: a long newsletter makes progress
    interval: 1m
    input_series:
      - series: up{job="ringpost", instance="a"}
        values: 1x200
      - series: ringpost_delivery_backlog{job="ringpost", instance="a", queue="newsletter_email"}
        values: 10000x150
      - series: ringpost_emails_total{job="ringpost", instance="a", result="accepted"}
        values: 0+5x150
    promql_expr_test:
      - expr: *firing
        eval_time: 150m
        exp_samples: []

  - name: webhooks accumulate while email works
    interval: 1m
    input_series:
      - series: up{job="ringpost", instance="a"}
        values: 1x200
      - series: ringpost_delivery_backlog{job="ringpost", instance="a", queue="webhook"}
        values: 500x150
      - series: ringpost_emails_total{job="ringpost", instance="a", result="accepted"}
        values: 0+5x150
    promql_expr_test:
      - expr: *firing
        eval_time: 110m
        exp_samples: []
      - expr: *firing
        eval_time: 150m
        exp_samples:
          - { labels: '{alertname="RingpostDeliveryBacklog", severity="warning"}', value: 1 }

  - name: one server stops, then the other
    interval: 1m
    input_series:
      - series: up{job="ringpost", instance="a"}
        values: 0x20
      - series: up{job="ringpost", instance="b"}
        values: 1x10 0x10
    promql_expr_test:
      - expr: *firing
        eval_time: 6m
        exp_samples:
          - { labels: '{alertname="RingpostServerDown", severity="warning"}', value: 1 }
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="RingpostDown", severity="critical"}', value: 1 }

  - name: no job is configured
    interval: 1m
    promql_expr_test:
      - expr: *firing
        eval_time: 2m
        exp_samples:
          - { labels: '{alertname="RingpostDown", severity="critical"}', value: 1 }

  - name: all writes fail
    interval: 1m
    input_series:
      - series: up{job="ringpost", instance="a"}
        values: 1x200
      - series: ringpost_riak_errors_total{job="ringpost", instance="a", operation="put", code="BLOG_NO_BUCKET_TYPE"}
        values: 0+100x60
      - series: ringpost_riak_request_seconds_count{job="ringpost", instance="a", operation="put"}
        values: 0+100x60
    promql_expr_test:
      - expr: *firing
        eval_time: 7m
        exp_samples:
          - { labels: '{alertname="RingpostStoreFailing", severity="critical"}', value: 1 }

  - name: some reads time out
    interval: 1m
    input_series:
      - series: up{job="ringpost", instance="a"}
        values: 1x200
      - series: ringpost_riak_errors_total{job="ringpost", instance="a", operation="get", code="BLOG_TIMEOUT"}
        values: 0+10x60
      - series: ringpost_riak_request_seconds_count{job="ringpost", instance="a", operation="get"}
        values: 0+100x60
    promql_expr_test:
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="RingpostRiakErrors", severity="warning"}', value: 1 }

  - name: pages fail with status 500
    interval: 1m
    input_series:
      - series: up{job="ringpost", instance="a"}
        values: 1x200
      - series: ringpost_http_request_seconds_count{job="ringpost", instance="a", kind="page", status="200"}
        values: 0+90x60
      - series: ringpost_http_request_seconds_count{job="ringpost", instance="a", kind="page", status="500"}
        values: 0+10x60
    promql_expr_test:
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="RingpostHttpErrors", severity="critical"}', value: 1 }

  - name: reads and pages are slow
    interval: 1m
    input_series:
      - series: up{job="ringpost", instance="a"}
        values: 1x200
      - series: ringpost_riak_request_seconds_bucket{job="ringpost", instance="a", operation="get", le="0.1"}
        values: 0+90x60
      - series: ringpost_riak_request_seconds_bucket{job="ringpost", instance="a", operation="get", le="2.5"}
        values: 0+100x60
      - series: ringpost_riak_request_seconds_bucket{job="ringpost", instance="a", operation="get", le="+Inf"}
        values: 0+100x60
      - series: ringpost_http_request_seconds_bucket{job="ringpost", instance="a", kind="page", method="GET", le="0.1"}
        values: 0+90x60
      - series: ringpost_http_request_seconds_bucket{job="ringpost", instance="a", kind="page", method="GET", le="2.5"}
        values: 0+100x60
      - series: ringpost_http_request_seconds_bucket{job="ringpost", instance="a", kind="page", method="GET", le="+Inf"}
        values: 0+100x60
    promql_expr_test:
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="RingpostRiakSlow", severity="warning"}', value: 1 }
          - { labels: '{alertname="RingpostPagesSlow", severity="warning"}', value: 1 }

  - name: MapReduce jobs and long polls are slow
    interval: 1m
    input_series:
      - series: up{job="ringpost", instance="a"}
        values: 1x200
      - series: ringpost_riak_request_seconds_bucket{job="ringpost", instance="a", operation="mapReduce", le="0.1"}
        values: 0+90x60
      - series: ringpost_riak_request_seconds_bucket{job="ringpost", instance="a", operation="mapReduce", le="2.5"}
        values: 0+100x60
      - series: ringpost_riak_request_seconds_bucket{job="ringpost", instance="a", operation="mapReduce", le="+Inf"}
        values: 0+100x60
      - series: ringpost_http_request_seconds_bucket{job="ringpost", instance="a", kind="api", method="GET", le="0.1"}
        values: 0+90x60
      - series: ringpost_http_request_seconds_bucket{job="ringpost", instance="a", kind="api", method="GET", le="2.5"}
        values: 0+100x60
      - series: ringpost_http_request_seconds_bucket{job="ringpost", instance="a", kind="api", method="GET", le="+Inf"}
        values: 0+100x60
    promql_expr_test:
      - expr: *firing
        eval_time: 15m
        exp_samples: []

  - name: disks fail
    interval: 1m
    input_series:
      - series: up{job="ringpost", instance="a"}
        values: 1x200
      - series: ringpost_store_read_only{job="ringpost", instance="a"}
        values: 1x10
      - series: ringpost_store_incomplete_nodes{job="ringpost", instance="a"}
        values: 1x10
    promql_expr_test:
      - expr: *firing
        eval_time: 6m
        exp_samples:
          - { labels: '{alertname="RingpostStoreReadOnly", severity="critical"}', value: 1 }
          - { labels: '{alertname="RingpostRiakNodeLostData", severity="warning"}', value: 1 }

  - name: replication and the change feed stall
    interval: 1m
    input_series:
      - series: up{job="ringpost", instance="a"}
        values: 1x200
      - series: ringpost_centre_age_seconds{job="ringpost", instance="a"}
        values: 0+60x30
      - series: ringpost_change_feed_lag_seconds{job="ringpost", instance="a"}
        values: 0+60x30
    promql_expr_test:
      - expr: *firing
        eval_time: 10m
        exp_samples: []
      - expr: *firing
        eval_time: 20m
        exp_samples:
          - { labels: '{alertname="RingpostReplicationStalled", severity="warning"}', value: 1 }
          - { labels: '{alertname="RingpostChangeFeedLagging", severity="warning"}', value: 1 }

  - name: indexes differ and are not verified again
    interval: 1m
    input_series:
      - series: up{job="ringpost", instance="a"}
        values: 1x1860
      - series: ringpost_index_differences{job="ringpost", instance="a"}
        values: 3x1860
      - series: ringpost_index_verified_timestamp_seconds{job="ringpost", instance="a"}
        values: -68400x1860
    promql_expr_test:
      - expr: *firing
        eval_time: 28h
        exp_samples: []
      - expr: *firing
        eval_time: 31h
        exp_samples:
          - { labels: '{alertname="RingpostIndexDifferences", severity="warning"}', value: 1 }
          - {
              labels: '{alertname="RingpostIndexVerificationOverdue", severity="warning"}',
              value: 1,
            }

  - name: OpenSearch is down for a quarter of an hour
    interval: 1m
    input_series:
      - series: up{job="ringpost", instance="a"}
        values: 1x30
      - series: ringpost_search_lag_seconds{job="ringpost", instance="a"}
        values: 30+60x15 30x14
    promql_expr_test:
      - expr: *firing
        eval_time: 9m
        exp_samples: []
      - expr: *firing
        eval_time: 13m
        exp_samples:
          - { labels: '{alertname="RingpostSearchBehind", severity="warning"}', value: 1 }
      - expr: *firing
        eval_time: 20m
        exp_samples: []

  - name: one server is upgraded late
    interval: 1m
    input_series:
      - series: up{job="ringpost", instance="a"}
        values: 1x200
      - series: up{job="ringpost", instance="b"}
        values: 1x200
      - series: ringpost_build_info{job="ringpost", instance="a", build="new"}
        values: 1x200
      - series: ringpost_build_info{job="ringpost", instance="b", build="old"}
        values: 1x129 stale
      - series: ringpost_build_info{job="ringpost", instance="b", build="new"}
        values: _x130 1x20
    promql_expr_test:
      - expr: *firing
        eval_time: 110m
        exp_samples: []
      - expr: *firing
        eval_time: 125m
        exp_samples:
          - { labels: '{alertname="RingpostMixedVersions", severity="warning"}', value: 1 }
      - expr: *firing
        eval_time: 135m
        exp_samples: []
