# The first days of a small installation. Each expression lists the alerts that have fired so far.
rule_files:
  - ../../docs/monitoring/alerts.yml
evaluation_interval: 30m
tests:
  - name: "the first backup may take two days"
    interval: 30m
    input_series:
      - { series: 'closedloop_backup_age_seconds{instance="a",job="closedloopd"}', values: 'Inf+0x100' }
    promql_expr_test:
      - expr: group by (alertname) (last_over_time(ALERTS{alertstate="firing"}[2w]))
        eval_time: 47h
        exp_samples: []
      - expr: group by (alertname) (last_over_time(ALERTS{alertstate="firing"}[2w]))
        eval_time: 50h
        exp_samples: [ { labels: '{alertname="ClosedloopBackupOld"}', value: 1 } ]
  - name: "one of three responses an hour has no score"
    interval: 30m
    input_series:
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="satisfied"}', values: '0+1x8' }
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="unjudgeable"}', values: '0 0 0 1x5' }
    promql_expr_test:
      - expr: group by (alertname) (last_over_time(ALERTS{alertstate="firing"}[2w]))
        eval_time: 4h
        exp_samples: []
  - name: "installed before a quiet weekend; the survey stops on the second Monday"
    interval: 30m
    input_series:
      - { series: 'closedloop_responses_total{instance="a",job="closedloopd",source="s",outcome="satisfied"}', values: '0x96 0+1x240 240x150' }
    promql_expr_test:
      - expr: group by (alertname) (last_over_time(ALERTS{alertstate="firing"}[2w]))
        eval_time: 9d
        exp_samples: []
      - expr: group by (alertname) (last_over_time(ALERTS{alertstate="firing"}[2w]))
        eval_time: 10d
        exp_samples: [ { labels: '{alertname="ClosedloopNothingRead"}', value: 1 } ]
