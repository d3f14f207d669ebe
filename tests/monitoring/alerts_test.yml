# Each alert of docs/monitoring/alerts.yml: silent when all is well, fires at its fault, and nothing else does. promtool test rules
rule_files:
  - ../../docs/monitoring/alerts.yml
evaluation_interval: 1m
tests:
  - name: "all is well"
    interval: 1m
    input_series:
      - { series: 'up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_backup_age_seconds{instance="a",job="closedloopd"}', values: '3600x180' }
      - { series: 'closedloop_store_up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_kafka_up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_outbox_oldest_seconds{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_events_oldest_seconds{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_channel_up{instance="a",job="closedloopd",channel="mail"}', values: '1x180' }
      - { series: 'closedloop_consumer_lag_messages{instance="a",job="closedloopd",topic="t",partition="0"}', values: '0x180' }
      - { series: 'closedloop_config_last_reload_successful{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_offset_conflicts_total{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="satisfied"}', values: '0+100x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="dead"}', values: '0x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="unjudgeable"}', values: '0x180' }
      - { series: 'closedloop_cases{instance="a",job="closedloopd",state="open"}', values: '40x180' }
      - { series: 'closedloop_cases_overdue{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="1"}', values: '0+10x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="3600"}', values: '0+10x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="+Inf"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="0.1"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="1"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="+Inf"}', values: '0+10x180' }
      - { series: 'closedloop_gap_records_total{instance="a",job="closedloopd",topic="t"}', values: '0x180' }
      - { series: 'closedloop_audit_missing{instance="a",job="closedloopd",source="s"}', values: '0x180' }
      - { series: 'closedloop_audit_warnings{instance="a",job="closedloopd",source="s"}', values: '0x180' }
      - { series: 'closedloop_audit_age_seconds{instance="a",job="closedloopd",source="s"}', values: '90000x180' }
      - { series: 'closedloop_problems{instance="a",job="closedloopd",problem="inbox_login_refused"}', values: '0x180' }
      - { series: 'closedloop_rungs_held{instance="a",job="closedloopd"}', values: '0x180' }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 150m
        exp_samples: []
  - name: "ClosedloopDown"
    interval: 1m
    input_series:
      - { series: 'up{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_store_up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_kafka_up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_outbox_oldest_seconds{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_channel_up{instance="a",job="closedloopd",channel="mail"}', values: '1x180' }
      - { series: 'closedloop_consumer_lag_messages{instance="a",job="closedloopd",topic="t",partition="0"}', values: '0x180' }
      - { series: 'closedloop_config_last_reload_successful{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_offset_conflicts_total{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="satisfied"}', values: '0+100x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="dead"}', values: '0x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="unjudgeable"}', values: '0x180' }
      - { series: 'closedloop_cases{instance="a",job="closedloopd",state="open"}', values: '40x180' }
      - { series: 'closedloop_cases_overdue{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="1"}', values: '0+10x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="3600"}', values: '0+10x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="+Inf"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="0.1"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="1"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="+Inf"}', values: '0+10x180' }
      - { series: 'closedloop_gap_records_total{instance="a",job="closedloopd",topic="t"}', values: '0x180' }
      - { series: 'closedloop_rungs_held{instance="a",job="closedloopd"}', values: '0x180' }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 150m
        exp_samples:
          - { labels: '{alertname="ClosedloopDown"}', value: 1 }
  - name: "ClosedloopStoreNotWritable"
    interval: 1m
    input_series:
      - { series: 'up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_store_up{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_kafka_up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_outbox_oldest_seconds{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_channel_up{instance="a",job="closedloopd",channel="mail"}', values: '1x180' }
      - { series: 'closedloop_consumer_lag_messages{instance="a",job="closedloopd",topic="t",partition="0"}', values: '0x180' }
      - { series: 'closedloop_config_last_reload_successful{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_offset_conflicts_total{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="satisfied"}', values: '0+100x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="dead"}', values: '0x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="unjudgeable"}', values: '0x180' }
      - { series: 'closedloop_cases{instance="a",job="closedloopd",state="open"}', values: '40x180' }
      - { series: 'closedloop_cases_overdue{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="1"}', values: '0+10x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="3600"}', values: '0+10x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="+Inf"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="0.1"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="1"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="+Inf"}', values: '0+10x180' }
      - { series: 'closedloop_gap_records_total{instance="a",job="closedloopd",topic="t"}', values: '0x180' }
      - { series: 'closedloop_rungs_held{instance="a",job="closedloopd"}', values: '0x180' }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 150m
        exp_samples:
          - { labels: '{alertname="ClosedloopStoreNotWritable"}', value: 1 }
  - name: "ClosedloopKafkaDown"
    interval: 1m
    input_series:
      - { series: 'up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_store_up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_kafka_up{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_outbox_oldest_seconds{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_channel_up{instance="a",job="closedloopd",channel="mail"}', values: '1x180' }
      - { series: 'closedloop_consumer_lag_messages{instance="a",job="closedloopd",topic="t",partition="0"}', values: '0x180' }
      - { series: 'closedloop_config_last_reload_successful{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_offset_conflicts_total{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="satisfied"}', values: '0+100x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="dead"}', values: '0x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="unjudgeable"}', values: '0x180' }
      - { series: 'closedloop_cases{instance="a",job="closedloopd",state="open"}', values: '40x180' }
      - { series: 'closedloop_cases_overdue{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="1"}', values: '0+10x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="3600"}', values: '0+10x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="+Inf"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="0.1"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="1"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="+Inf"}', values: '0+10x180' }
      - { series: 'closedloop_gap_records_total{instance="a",job="closedloopd",topic="t"}', values: '0x180' }
      - { series: 'closedloop_rungs_held{instance="a",job="closedloopd"}', values: '0x180' }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 150m
        exp_samples:
          - { labels: '{alertname="ClosedloopKafkaDown"}', value: 1 }
  - name: "ClosedloopMessagesWait"
    interval: 1m
    input_series:
      - { series: 'up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_store_up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_kafka_up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_outbox_oldest_seconds{instance="a",job="closedloopd"}', values: '0+60x180' }
      - { series: 'closedloop_channel_up{instance="a",job="closedloopd",channel="mail"}', values: '1x180' }
      - { series: 'closedloop_consumer_lag_messages{instance="a",job="closedloopd",topic="t",partition="0"}', values: '0x180' }
      - { series: 'closedloop_config_last_reload_successful{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_offset_conflicts_total{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="satisfied"}', values: '0+100x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="dead"}', values: '0x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="unjudgeable"}', values: '0x180' }
      - { series: 'closedloop_cases{instance="a",job="closedloopd",state="open"}', values: '40x180' }
      - { series: 'closedloop_cases_overdue{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="1"}', values: '0+10x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="3600"}', values: '0+10x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="+Inf"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="0.1"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="1"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="+Inf"}', values: '0+10x180' }
      - { series: 'closedloop_gap_records_total{instance="a",job="closedloopd",topic="t"}', values: '0x180' }
      - { series: 'closedloop_rungs_held{instance="a",job="closedloopd"}', values: '0x180' }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 150m
        exp_samples:
          - { labels: '{alertname="ClosedloopMessagesWait"}', value: 1 }
  - name: "ClosedloopChannelDown"
    interval: 1m
    input_series:
      - { series: 'up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_store_up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_kafka_up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_outbox_oldest_seconds{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_channel_up{instance="a",job="closedloopd",channel="mail"}', values: '0x180' }
      - { series: 'closedloop_consumer_lag_messages{instance="a",job="closedloopd",topic="t",partition="0"}', values: '0x180' }
      - { series: 'closedloop_config_last_reload_successful{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_offset_conflicts_total{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="satisfied"}', values: '0+100x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="dead"}', values: '0x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="unjudgeable"}', values: '0x180' }
      - { series: 'closedloop_cases{instance="a",job="closedloopd",state="open"}', values: '40x180' }
      - { series: 'closedloop_cases_overdue{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="1"}', values: '0+10x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="3600"}', values: '0+10x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="+Inf"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="0.1"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="1"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="+Inf"}', values: '0+10x180' }
      - { series: 'closedloop_gap_records_total{instance="a",job="closedloopd",topic="t"}', values: '0x180' }
      - { series: 'closedloop_rungs_held{instance="a",job="closedloopd"}', values: '0x180' }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 150m
        exp_samples:
          - { labels: '{alertname="ClosedloopChannelDown"}', value: 1 }
  - name: "ClosedloopLagGrows"
    interval: 1m
    input_series:
      - { series: 'up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_store_up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_kafka_up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_outbox_oldest_seconds{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_channel_up{instance="a",job="closedloopd",channel="mail"}', values: '1x180' }
      - { series: 'closedloop_consumer_lag_messages{instance="a",job="closedloopd",topic="t",partition="0"}', values: '0+500x180' }
      - { series: 'closedloop_config_last_reload_successful{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_offset_conflicts_total{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="satisfied"}', values: '0+100x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="dead"}', values: '0x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="unjudgeable"}', values: '0x180' }
      - { series: 'closedloop_cases{instance="a",job="closedloopd",state="open"}', values: '40x180' }
      - { series: 'closedloop_cases_overdue{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="1"}', values: '0+10x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="3600"}', values: '0+10x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="+Inf"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="0.1"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="1"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="+Inf"}', values: '0+10x180' }
      - { series: 'closedloop_gap_records_total{instance="a",job="closedloopd",topic="t"}', values: '0x180' }
      - { series: 'closedloop_rungs_held{instance="a",job="closedloopd"}', values: '0x180' }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 150m
        exp_samples:
          - { labels: '{alertname="ClosedloopLagGrows"}', value: 1 }
  - name: "ClosedloopPartitionStands"
    interval: 1m
    input_series:
      - { series: 'up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_store_up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_kafka_up{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_outbox_oldest_seconds{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_channel_up{instance="a",job="closedloopd",channel="mail"}', values: '1x180' }
      - { series: 'closedloop_consumer_lag_messages{instance="a",job="closedloopd",topic="t",partition="0"}', values: '5x180' }
      - { series: 'closedloop_config_last_reload_successful{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_offset_conflicts_total{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="satisfied"}', values: '0+100x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="dead"}', values: '0x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="unjudgeable"}', values: '0x180' }
      - { series: 'closedloop_cases{instance="a",job="closedloopd",state="open"}', values: '40x180' }
      - { series: 'closedloop_cases_overdue{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="1"}', values: '0+10x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="3600"}', values: '0+10x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="+Inf"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="0.1"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="1"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="+Inf"}', values: '0+10x180' }
      - { series: 'closedloop_gap_records_total{instance="a",job="closedloopd",topic="t"}', values: '0x180' }
      - { series: 'closedloop_rungs_held{instance="a",job="closedloopd"}', values: '0x180' }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 150m
        exp_samples:
          - { labels: '{alertname="ClosedloopPartitionStands"}', value: 1 }
          - { labels: '{alertname="ClosedloopKafkaDown"}', value: 1 }
  - name: "ClosedloopRungsLate"
    interval: 1m
    input_series:
      - { series: 'up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_store_up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_kafka_up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_outbox_oldest_seconds{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_channel_up{instance="a",job="closedloopd",channel="mail"}', values: '1x180' }
      - { series: 'closedloop_consumer_lag_messages{instance="a",job="closedloopd",topic="t",partition="0"}', values: '0x180' }
      - { series: 'closedloop_config_last_reload_successful{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_offset_conflicts_total{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="satisfied"}', values: '0+100x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="dead"}', values: '0x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="unjudgeable"}', values: '0x180' }
      - { series: 'closedloop_cases{instance="a",job="closedloopd",state="open"}', values: '40x180' }
      - { series: 'closedloop_cases_overdue{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="1"}', values: '0x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="3600"}', values: '0+10x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="+Inf"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="0.1"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="1"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="+Inf"}', values: '0+10x180' }
      - { series: 'closedloop_gap_records_total{instance="a",job="closedloopd",topic="t"}', values: '0x180' }
      - { series: 'closedloop_rungs_held{instance="a",job="closedloopd"}', values: '0x180' }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 150m
        exp_samples:
          - { labels: '{alertname="ClosedloopRungsLate"}', value: 1 }
  - name: "ClosedloopStoreSlow"
    interval: 1m
    input_series:
      - { series: 'up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_store_up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_kafka_up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_outbox_oldest_seconds{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_channel_up{instance="a",job="closedloopd",channel="mail"}', values: '1x180' }
      - { series: 'closedloop_consumer_lag_messages{instance="a",job="closedloopd",topic="t",partition="0"}', values: '0x180' }
      - { series: 'closedloop_config_last_reload_successful{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_offset_conflicts_total{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="satisfied"}', values: '0+100x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="dead"}', values: '0x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="unjudgeable"}', values: '0x180' }
      - { series: 'closedloop_cases{instance="a",job="closedloopd",state="open"}', values: '40x180' }
      - { series: 'closedloop_cases_overdue{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="1"}', values: '0+10x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="3600"}', values: '0+10x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="+Inf"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="0.1"}', values: '0x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="1"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="+Inf"}', values: '0+10x180' }
      - { series: 'closedloop_gap_records_total{instance="a",job="closedloopd",topic="t"}', values: '0x180' }
      - { series: 'closedloop_rungs_held{instance="a",job="closedloopd"}', values: '0x180' }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 150m
        exp_samples:
          - { labels: '{alertname="ClosedloopStoreSlow"}', value: 1 }
  - name: "ClosedloopWebhooksRefused"
    interval: 1m
    input_series:
      - { series: 'up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_webhooks_total{instance="a",job="closedloopd",source="s",status="200"}', values: '0+100x180' }
      - { series: 'closedloop_webhooks_total{instance="a",job="closedloopd",source="s",status="401"}', values: '0x120 2x60' }
      - { series: 'closedloop_webhooks_total{instance="a",job="closedloopd",source="stray",status="401"}', values: '0x120 1x60' }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 150m
        exp_samples:
          - { labels: '{alertname="ClosedloopWebhooksRefused"}', value: 1 }
  - name: "ClosedloopBackupOld"
    interval: 1m
    input_series:
      - { series: 'up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_backup_age_seconds{instance="a",job="closedloopd"}', values: '172801x180' }
      - { series: 'closedloop_store_up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_kafka_up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_outbox_oldest_seconds{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_channel_up{instance="a",job="closedloopd",channel="mail"}', values: '1x180' }
      - { series: 'closedloop_consumer_lag_messages{instance="a",job="closedloopd",topic="t",partition="0"}', values: '0x180' }
      - { series: 'closedloop_config_last_reload_successful{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_offset_conflicts_total{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="satisfied"}', values: '0+100x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="dead"}', values: '0x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="unjudgeable"}', values: '0x180' }
      - { series: 'closedloop_cases{instance="a",job="closedloopd",state="open"}', values: '40x180' }
      - { series: 'closedloop_cases_overdue{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="1"}', values: '0+10x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="3600"}', values: '0+10x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="+Inf"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="0.1"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="1"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="+Inf"}', values: '0+10x180' }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 150m
        exp_samples:
          - { labels: '{alertname="ClosedloopBackupOld"}', value: 1 }
  - name: "ClosedloopReloadRefused"
    interval: 1m
    input_series:
      - { series: 'up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_store_up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_kafka_up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_outbox_oldest_seconds{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_channel_up{instance="a",job="closedloopd",channel="mail"}', values: '1x180' }
      - { series: 'closedloop_consumer_lag_messages{instance="a",job="closedloopd",topic="t",partition="0"}', values: '0x180' }
      - { series: 'closedloop_config_last_reload_successful{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_offset_conflicts_total{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="satisfied"}', values: '0+100x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="dead"}', values: '0x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="unjudgeable"}', values: '0x180' }
      - { series: 'closedloop_cases{instance="a",job="closedloopd",state="open"}', values: '40x180' }
      - { series: 'closedloop_cases_overdue{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="1"}', values: '0+10x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="3600"}', values: '0+10x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="+Inf"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="0.1"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="1"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="+Inf"}', values: '0+10x180' }
      - { series: 'closedloop_gap_records_total{instance="a",job="closedloopd",topic="t"}', values: '0x180' }
      - { series: 'closedloop_rungs_held{instance="a",job="closedloopd"}', values: '0x180' }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 150m
        exp_samples:
          - { labels: '{alertname="ClosedloopReloadRefused"}', value: 1 }
  - name: "ClosedloopOffsetsMoved"
    interval: 1m
    input_series:
      - { series: 'up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_store_up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_kafka_up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_outbox_oldest_seconds{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_channel_up{instance="a",job="closedloopd",channel="mail"}', values: '1x180' }
      - { series: 'closedloop_consumer_lag_messages{instance="a",job="closedloopd",topic="t",partition="0"}', values: '0x180' }
      - { series: 'closedloop_config_last_reload_successful{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_offset_conflicts_total{instance="a",job="closedloopd"}', values: '0+1x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="satisfied"}', values: '0+100x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="dead"}', values: '0x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="unjudgeable"}', values: '0x180' }
      - { series: 'closedloop_cases{instance="a",job="closedloopd",state="open"}', values: '40x180' }
      - { series: 'closedloop_cases_overdue{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="1"}', values: '0+10x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="3600"}', values: '0+10x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="+Inf"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="0.1"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="1"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="+Inf"}', values: '0+10x180' }
      - { series: 'closedloop_gap_records_total{instance="a",job="closedloopd",topic="t"}', values: '0x180' }
      - { series: 'closedloop_rungs_held{instance="a",job="closedloopd"}', values: '0x180' }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 150m
        exp_samples:
          - { labels: '{alertname="ClosedloopOffsetsMoved"}', value: 1 }
  - name: "ClosedloopRecordsSetAside"
    interval: 1m
    input_series:
      - { series: 'up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_store_up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_kafka_up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_outbox_oldest_seconds{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_channel_up{instance="a",job="closedloopd",channel="mail"}', values: '1x180' }
      - { series: 'closedloop_consumer_lag_messages{instance="a",job="closedloopd",topic="t",partition="0"}', values: '0x180' }
      - { series: 'closedloop_config_last_reload_successful{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_offset_conflicts_total{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="satisfied"}', values: '0+100x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="dead"}', values: '0+1x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="unjudgeable"}', values: '0x180' }
      - { series: 'closedloop_cases{instance="a",job="closedloopd",state="open"}', values: '40x180' }
      - { series: 'closedloop_cases_overdue{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="1"}', values: '0+10x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="3600"}', values: '0+10x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="+Inf"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="0.1"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="1"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="+Inf"}', values: '0+10x180' }
      - { series: 'closedloop_gap_records_total{instance="a",job="closedloopd",topic="t"}', values: '0x180' }
      - { series: 'closedloop_rungs_held{instance="a",job="closedloopd"}', values: '0x180' }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 150m
        exp_samples:
          - { labels: '{alertname="ClosedloopRecordsSetAside"}', value: 1 }
  - name: "ClosedloopActsRefused"
    interval: 1m
    input_series:
      - { series: 'up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_store_up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_kafka_up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_outbox_oldest_seconds{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_channel_up{instance="a",job="closedloopd",channel="mail"}', values: '1x180' }
      - { series: 'closedloop_consumer_lag_messages{instance="a",job="closedloopd",topic="t",partition="0"}', values: '0x180' }
      - { series: 'closedloop_config_last_reload_successful{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_offset_conflicts_total{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="satisfied"}', values: '0+100x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="dead"}', values: '0x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="unjudgeable"}', values: '0x180' }
      - { series: 'closedloop_cases{instance="a",job="closedloopd",state="open"}', values: '40x180' }
      - { series: 'closedloop_cases_overdue{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="1"}', values: '0+10x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="3600"}', values: '0+10x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="+Inf"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="0.1"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="1"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="+Inf"}', values: '0+10x180' }
      - { series: 'closedloop_gap_records_total{instance="a",job="closedloopd",topic="t"}', values: '0x180' }
      - { series: 'closedloop_rungs_held{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_acts_total{instance="a",job="closedloopd",door="kafka",outcome="refused"}', values: '0+1x180' }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 150m
        exp_samples:
          - { labels: '{alertname="ClosedloopActsRefused"}', value: 1 }
  - name: "ClosedloopCannotJudge"
    interval: 1m
    input_series:
      - { series: 'up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_store_up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_kafka_up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_outbox_oldest_seconds{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_channel_up{instance="a",job="closedloopd",channel="mail"}', values: '1x180' }
      - { series: 'closedloop_consumer_lag_messages{instance="a",job="closedloopd",topic="t",partition="0"}', values: '0x180' }
      - { series: 'closedloop_config_last_reload_successful{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_offset_conflicts_total{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="satisfied"}', values: '0+100x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="dead"}', values: '0x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="unjudgeable"}', values: '0+30x180' }
      - { series: 'closedloop_cases{instance="a",job="closedloopd",state="open"}', values: '40x180' }
      - { series: 'closedloop_cases_overdue{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="1"}', values: '0+10x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="3600"}', values: '0+10x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="+Inf"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="0.1"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="1"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="+Inf"}', values: '0+10x180' }
      - { series: 'closedloop_gap_records_total{instance="a",job="closedloopd",topic="t"}', values: '0x180' }
      - { series: 'closedloop_rungs_held{instance="a",job="closedloopd"}', values: '0x180' }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 150m
        exp_samples:
          - { labels: '{alertname="ClosedloopCannotJudge"}', value: 1 }
  - name: "ClosedloopNothingRead"
    interval: 1m
    input_series:
      - { series: 'closedloop_hints{instance="a",job="closedloopd",hint="volume_low"}', values: '1x180' }
      - { series: 'up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_store_up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_kafka_up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_outbox_oldest_seconds{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_channel_up{instance="a",job="closedloopd",channel="mail"}', values: '1x180' }
      - { series: 'closedloop_consumer_lag_messages{instance="a",job="closedloopd",topic="t",partition="0"}', values: '0x180' }
      - { series: 'closedloop_config_last_reload_successful{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_offset_conflicts_total{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="satisfied"}', values: '100x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="dead"}', values: '0x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="unjudgeable"}', values: '0x180' }
      - { series: 'closedloop_cases{instance="a",job="closedloopd",state="open"}', values: '40x180' }
      - { series: 'closedloop_cases_overdue{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="1"}', values: '0+10x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="3600"}', values: '0+10x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="+Inf"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="0.1"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="1"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="+Inf"}', values: '0+10x180' }
      - { series: 'closedloop_gap_records_total{instance="a",job="closedloopd",topic="t"}', values: '0x180' }
      - { series: 'closedloop_rungs_held{instance="a",job="closedloopd"}', values: '0x180' }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 150m
        exp_samples:
          - { labels: '{alertname="ClosedloopNothingRead"}', value: 1 }
  - name: "ClosedloopCasesOverdue"
    interval: 1m
    input_series:
      - { series: 'up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_store_up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_kafka_up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_outbox_oldest_seconds{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_channel_up{instance="a",job="closedloopd",channel="mail"}', values: '1x180' }
      - { series: 'closedloop_consumer_lag_messages{instance="a",job="closedloopd",topic="t",partition="0"}', values: '0x180' }
      - { series: 'closedloop_config_last_reload_successful{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_offset_conflicts_total{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="satisfied"}', values: '0+100x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="dead"}', values: '0x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="unjudgeable"}', values: '0x180' }
      - { series: 'closedloop_cases{instance="a",job="closedloopd",state="open"}', values: '40x180' }
      - { series: 'closedloop_cases_overdue{instance="a",job="closedloopd"}', values: '9x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="1"}', values: '0+10x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="3600"}', values: '0+10x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="+Inf"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="0.1"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="1"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="+Inf"}', values: '0+10x180' }
      - { series: 'closedloop_gap_records_total{instance="a",job="closedloopd",topic="t"}', values: '0x180' }
      - { series: 'closedloop_rungs_held{instance="a",job="closedloopd"}', values: '0x180' }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 150m
        exp_samples:
          - { labels: '{alertname="ClosedloopCasesOverdue"}', value: 1 }
  - name: "ClosedloopRecordsGone"
    interval: 1m
    input_series:
      - { series: 'up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_store_up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_kafka_up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_outbox_oldest_seconds{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_channel_up{instance="a",job="closedloopd",channel="mail"}', values: '1x180' }
      - { series: 'closedloop_consumer_lag_messages{instance="a",job="closedloopd",topic="t",partition="0"}', values: '0x180' }
      - { series: 'closedloop_config_last_reload_successful{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_offset_conflicts_total{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="satisfied"}', values: '0+100x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="dead"}', values: '0x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="unjudgeable"}', values: '0x180' }
      - { series: 'closedloop_cases{instance="a",job="closedloopd",state="open"}', values: '40x180' }
      - { series: 'closedloop_cases_overdue{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="1"}', values: '0+10x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="3600"}', values: '0+10x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="+Inf"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="0.1"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="1"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="+Inf"}', values: '0+10x180' }
      - { series: 'closedloop_gap_records_total{instance="a",job="closedloopd",topic="t"}', values: '0+1x180' }
      - { series: 'closedloop_rungs_held{instance="a",job="closedloopd"}', values: '0x180' }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 150m
        exp_samples:
          - { labels: '{alertname="ClosedloopRecordsGone"}', value: 1 }
  - name: "ClosedloopClockInDoubt"
    interval: 1m
    input_series:
      - { series: 'up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_store_up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_kafka_up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_outbox_oldest_seconds{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_channel_up{instance="a",job="closedloopd",channel="mail"}', values: '1x180' }
      - { series: 'closedloop_consumer_lag_messages{instance="a",job="closedloopd",topic="t",partition="0"}', values: '0x180' }
      - { series: 'closedloop_config_last_reload_successful{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_offset_conflicts_total{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="satisfied"}', values: '0+100x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="dead"}', values: '0x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="unjudgeable"}', values: '0x180' }
      - { series: 'closedloop_cases{instance="a",job="closedloopd",state="open"}', values: '40x180' }
      - { series: 'closedloop_cases_overdue{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="1"}', values: '0+10x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="3600"}', values: '0+10x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="+Inf"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="0.1"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="1"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="+Inf"}', values: '0+10x180' }
      - { series: 'closedloop_gap_records_total{instance="a",job="closedloopd",topic="t"}', values: '0x180' }
      - { series: 'closedloop_rungs_held{instance="a",job="closedloopd"}', values: '3x180' }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 150m
        exp_samples:
          - { labels: '{alertname="ClosedloopClockInDoubt"}', value: 1 }
  - name: "ClosedloopRecordsGone, the first"
    interval: 1m
    input_series:
      - { series: 'up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_store_up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_kafka_up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_outbox_oldest_seconds{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_channel_up{instance="a",job="closedloopd",channel="mail"}', values: '1x180' }
      - { series: 'closedloop_consumer_lag_messages{instance="a",job="closedloopd",topic="t",partition="0"}', values: '0x180' }
      - { series: 'closedloop_config_last_reload_successful{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_offset_conflicts_total{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="satisfied"}', values: '0+100x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="dead"}', values: '0x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="unjudgeable"}', values: '0x180' }
      - { series: 'closedloop_cases{instance="a",job="closedloopd",state="open"}', values: '40x180' }
      - { series: 'closedloop_cases_overdue{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="1"}', values: '0+10x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="3600"}', values: '0+10x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="+Inf"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="0.1"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="1"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="+Inf"}', values: '0+10x180' }
      - { series: 'closedloop_gap_records_total{instance="a",job="closedloopd",topic="t"}', values: '_x100 5x80' }
      - { series: 'closedloop_rungs_held{instance="a",job="closedloopd"}', values: '0x180' }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 150m
        exp_samples:
          - { labels: '{alertname="ClosedloopRecordsGone"}', value: 1 }
  - name: "ClosedloopSourceMisfit"
    interval: 1m
    input_series:
      - { series: 'up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_backup_age_seconds{instance="a",job="closedloopd"}', values: '3600x180' }
      - { series: 'closedloop_store_up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_kafka_up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_outbox_oldest_seconds{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_channel_up{instance="a",job="closedloopd",channel="mail"}', values: '1x180' }
      - { series: 'closedloop_consumer_lag_messages{instance="a",job="closedloopd",topic="t",partition="0"}', values: '0x180' }
      - { series: 'closedloop_config_last_reload_successful{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_offset_conflicts_total{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="satisfied"}', values: '0+100x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="dead"}', values: '0x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="unjudgeable"}', values: '0x180' }
      - { series: 'closedloop_cases{instance="a",job="closedloopd",state="open"}', values: '40x180' }
      - { series: 'closedloop_cases_overdue{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="1"}', values: '0+10x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="3600"}', values: '0+10x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="+Inf"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="0.1"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="1"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="+Inf"}', values: '0+10x180' }
      - { series: 'closedloop_gap_records_total{instance="a",job="closedloopd",topic="t"}', values: '0x180' }
      - { series: 'closedloop_rungs_held{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_source_misfits{instance="a",job="closedloopd",source="s"}', values: '1x180' }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 150m
        exp_samples:
          - { labels: '{alertname="ClosedloopSourceMisfit"}', value: 1 }
  - name: "ClosedloopRecordKills"
    interval: 1m
    input_series:
      - { series: 'up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_backup_age_seconds{instance="a",job="closedloopd"}', values: '3600x180' }
      - { series: 'closedloop_store_up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_kafka_up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_outbox_oldest_seconds{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_channel_up{instance="a",job="closedloopd",channel="mail"}', values: '1x180' }
      - { series: 'closedloop_consumer_lag_messages{instance="a",job="closedloopd",topic="t",partition="0"}', values: '0x180' }
      - { series: 'closedloop_config_last_reload_successful{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_offset_conflicts_total{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="satisfied"}', values: '0+100x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="dead"}', values: '0x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="unjudgeable"}', values: '0x180' }
      - { series: 'closedloop_cases{instance="a",job="closedloopd",state="open"}', values: '40x180' }
      - { series: 'closedloop_cases_overdue{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="1"}', values: '0+10x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="3600"}', values: '0+10x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="+Inf"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="0.1"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="1"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="+Inf"}', values: '0+10x180' }
      - { series: 'closedloop_gap_records_total{instance="a",job="closedloopd",topic="t"}', values: '0x180' }
      - { series: 'closedloop_rungs_held{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_poison_records{instance="a",job="closedloopd"}', values: '1x180' }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 150m
        exp_samples:
          - { labels: '{alertname="ClosedloopRecordKills"}', value: 1 }
  - name: "ClosedloopDiesOften"
    interval: 1m
    input_series:
      - { series: 'up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_backup_age_seconds{instance="a",job="closedloopd"}', values: '3600x180' }
      - { series: 'closedloop_store_up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_kafka_up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_outbox_oldest_seconds{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_channel_up{instance="a",job="closedloopd",channel="mail"}', values: '1x180' }
      - { series: 'closedloop_consumer_lag_messages{instance="a",job="closedloopd",topic="t",partition="0"}', values: '0x180' }
      - { series: 'closedloop_config_last_reload_successful{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_offset_conflicts_total{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="satisfied"}', values: '0+100x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="dead"}', values: '0x180' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="unjudgeable"}', values: '0x180' }
      - { series: 'closedloop_cases{instance="a",job="closedloopd",state="open"}', values: '40x180' }
      - { series: 'closedloop_cases_overdue{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="1"}', values: '0+10x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="3600"}', values: '0+10x180' }
      - { series: 'closedloop_rung_lateness_seconds_bucket{instance="a",job="closedloopd",le="+Inf"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="0.1"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="1"}', values: '0+10x180' }
      - { series: 'closedloop_store_commit_seconds_bucket{instance="a",job="closedloopd",le="+Inf"}', values: '0+10x180' }
      - { series: 'closedloop_gap_records_total{instance="a",job="closedloopd",topic="t"}', values: '0x180' }
      - { series: 'closedloop_rungs_held{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_deaths_in_a_row{instance="a",job="closedloopd"}', values: '4x180' }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 150m
        exp_samples:
          - { labels: '{alertname="ClosedloopDiesOften"}', value: 1 }
  - name: "ClosedloopDrillFailed"
    interval: 1m
    input_series:
      - { series: 'up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_drill_failed{instance="a",job="closedloopd"}', values: '1x180' }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 150m
        exp_samples:
          - { labels: '{alertname="ClosedloopDrillFailed"}', value: 1 }
  - name: "ClosedloopInconsistent"
    interval: 1m
    input_series:
      - { series: 'up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_inconsistencies{kind="steps_overdue",instance="a",job="closedloopd"}', values: '1x180' }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 150m
        exp_samples:
          - { labels: '{alertname="ClosedloopInconsistent"}', value: 1 }
  - name: "ClosedloopEventsWait"
    interval: 1m
    input_series:
      - { series: 'up{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_events_oldest_seconds{instance="a",job="closedloopd"}', values: '0+60x180' }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 150m
        exp_samples:
          - { labels: '{alertname="ClosedloopEventsWait"}', value: 1 }
  - name: "one of several is down"
    interval: 1m
    input_series:
      - { series: 'up{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'up{instance="b",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_instances{instance="b",job="closedloopd"}', values: '1x180' }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 150m
        exp_samples: [ { labels: '{alertname="ClosedloopInstanceDown"}', value: 1 } ]
  - name: "one has other files"
    interval: 1m
    input_series:
      - { series: 'closedloop_config_differs{instance="a",job="closedloopd"}', values: '0x180' }
      - { series: 'closedloop_config_differs{instance="b",job="closedloopd"}', values: '1x180' }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 150m
        exp_samples: [ { labels: '{alertname="ClosedloopConfigDiffers"}', value: 1 } ]
  - name: "one has a wrong clock"
    interval: 1m
    input_series:
      - { series: 'closedloop_clock_skew_seconds{instance="a",job="closedloopd"}', values: '1x180' }
      - { series: 'closedloop_clock_skew_seconds{instance="b",job="closedloopd"}', values: '-600x180' }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 150m
        exp_samples: [ { labels: '{alertname="ClosedloopClocksApart"}', value: 1 } ]
  - name: "one has no partition"
    interval: 1m
    input_series:
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd"}', values: '0+100x180' }
      - { series: 'closedloop_responses_total{instance="b",job="closedloopd"}', values: '0x180' }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 150m
        exp_samples: []
  - name: "ClosedloopAuditMissing"
    interval: 1m
    input_series:
      - { series: 'closedloop_audit_missing{instance="a",job="closedloopd",source="s"}', values: '1x180' }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 150m
        exp_samples: [ { labels: '{alertname="ClosedloopAuditMissing"}', value: 1 } ]
  - name: "ClosedloopFunnelImplausible"
    interval: 1m
    input_series:
      - { series: 'closedloop_audit_warnings{instance="a",job="closedloopd",source="s"}', values: '1x180' }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 150m
        exp_samples: [ { labels: '{alertname="ClosedloopFunnelImplausible"}', value: 1 } ]
  - name: "ClosedloopAuditOverdue"
    interval: 1m
    input_series:
      - { series: 'closedloop_audit_age_seconds{instance="a",job="closedloopd",source="s"}', values: '180000x180' }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 150m
        exp_samples: [ { labels: '{alertname="ClosedloopAuditOverdue"}', value: 1 } ]
  - name: "ClosedloopProblem"
    interval: 1m
    input_series:
      - { series: 'closedloop_problems{instance="a",job="closedloopd",problem="work_stranded"}', values: '1x180' }
      - { series: 'closedloop_problems{instance="b",job="closedloopd",problem="work_stranded"}', values: '1x180' }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 150m
        exp_samples: [ { labels: '{alertname="ClosedloopProblem"}', value: 1 } ]
  - name: "one dead letter is counted as one, and one offset conflict is no alert"
    interval: 1m
    input_series:
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="dead"}', values: '0x30 1x29' }
      - { series: 'closedloop_offset_conflicts_total{instance="a",job="closedloopd"}', values: '0x30 1x29' }
    alert_rule_test:
      - { eval_time: 61m, alertname: ClosedloopOffsetsMoved, exp_alerts: [] }
      - eval_time: 61m
        alertname: ClosedloopRecordsSetAside
        exp_alerts:
          - exp_labels: { severity: ticket, instance: a, source: s }
            exp_annotations:
              summary: "Unreadable records from s in the last hour: 1"
              description: "closedloopctl dead-letters shows the reasons. Check the mapping with closedloopctl map test s FILE."
