# Alert rules for Prometheus: rule_files: [ /usr/share/doc/closedloop/docs/monitoring/alerts.yml ], or a copy with times that suit.
# severity: page wakes somebody, ticket can wait for the morning, note is for the programme's weekly look.
groups:
  - name: closedloopd
    rules:
      - alert: ClosedloopDown
        expr: up{job="closedloopd"} == 0 unless on (job) closedloop_instances
        for: 5m
        labels: { severity: page }
        annotations:
          summary: "closedloopd on {{ $labels.instance }} is down"
          description: "Nobody is notified; responses wait in Kafka. Run systemctl status closedloopd and journalctl -u closedloopd -x -n 50."

      - alert: ClosedloopInstanceDown
        expr: up{job="closedloopd"} == 0 and on (job) closedloop_instances
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "closedloopd on {{ $labels.instance }} is down; other instances have taken over"
          description: "closedloopctl status lists the remaining instances. On the failed host, run journalctl -u closedloopd -x -n 50."

      - alert: ClosedloopProblem
        expr: max by (job, problem) (closedloop_problems) > 0
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: "closedloopd is unhealthy: {{ $labels.problem }}"
          description: "closedloopctl status gives the cause and the remedy."

      - alert: ClosedloopConfigDiffers
        expr: closedloop_config_differs == 1
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: "The files on {{ $labels.instance }} differ from the active configuration"
          description: "Copy the same files to all hosts, then run closedloopctl reload on each."

      - alert: ClosedloopClocksApart
        expr: abs(closedloop_clock_skew_seconds) > 60
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: "Clock skew of {{ $value | humanizeDuration }} between {{ $labels.instance }} and the database"
          description: "All instances use the database's clock. Check timedatectl on both hosts."

      - alert: ClosedloopInconsistent
        expr: closedloop_inconsistencies > 0
        for: 10m
        labels: { severity: page }
        annotations:
          summary: "Escalations or notifications are stuck ({{ $labels.kind }}: {{ $value }})"
          description: "Cases are not being escalated, or notifications are not being sent. Run closedloopctl status."

      - alert: ClosedloopAuditMissing
        expr: closedloop_audit_missing > 0
        for: 5m
        labels: { severity: page }
        annotations:
          summary: "{{ $value }} flagged responses of source {{ $labels.source }} triggered no alert"
          description: "closedloopctl audit lists them with the cause. --repair sends the alerts; --dismiss accepts the loss."

      - alert: ClosedloopFunnelImplausible
        expr: closedloop_audit_warnings > 0
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "Unusually many responses from {{ $labels.source }} trigger no alert"
          description: "closedloopctl status names the setting to check. If this is intended, run closedloopctl audit --dismiss."

      - alert: ClosedloopAuditOverdue
        expr: closedloop_audit_age_seconds > 2 * 86400
        for: 2h
        labels: { severity: ticket }
        annotations:
          summary: "Source {{ $labels.source }} has had no complete audit for two days"
          description: "closedloopctl audit shows what cannot be read."

      - alert: ClosedloopStoreNotWritable
        expr: closedloop_store_up == 0
        for: 2m
        labels: { severity: page }
        annotations:
          summary: "closedloopd cannot write to its database"
          description: "Usually the disk is full or PostgreSQL is down. Check closedloopctl status and df -h; recovery is automatic."

      - alert: ClosedloopKafkaDown
        expr: closedloop_kafka_up == 0
        for: 5m
        labels: { severity: page }
        annotations:
          summary: "closedloopd cannot read from Kafka"
          description: "closedloopctl status names the cause. Existing cases continue to escalate."

      - alert: ClosedloopMessagesWait
        expr: closedloop_outbox_oldest_seconds > 900
        for: 5m
        labels: { severity: page }
        annotations:
          summary: "A notification has been queued for {{ $value | humanizeDuration }}"
          description: "closedloopctl status shows which channel is failing and since when."

      - alert: ClosedloopChannelDown
        expr: closedloop_channel_up == 0
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: "Channel {{ $labels.channel }} is failing"
          description: "Each person's next channel is used. closedloopctl notify test {{ $labels.channel }} PERSON shows the receiver's error."

      - alert: ClosedloopLagGrows
        expr: sum by (instance, topic) (closedloop_consumer_lag_messages) > 10000 and sum by (instance, topic) (delta(closedloop_consumer_lag_messages[15m])) >= 0
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: "Consumer lag on {{ $labels.topic }} is {{ $value }} records and not shrinking"
          description: "Check closedloopctl status for a full outbox or a slow database."

      - alert: ClosedloopPartitionStands
        expr: closedloop_consumer_lag_messages > 0 and delta(closedloop_consumer_lag_messages[30m]) >= 0 and on (instance) closedloop_kafka_up == 0
        for: 10m
        labels: { severity: page }
        annotations:
          summary: "Partition {{ $labels.partition }} of {{ $labels.topic }} is stalled"
          description: "closedloopctl status and the journal name the cause, such as an offset out of range or a missing ACL."

      - alert: ClosedloopDrillFailed
        expr: closedloop_drill_failed == 1
        labels: { severity: page }
        annotations:
          summary: "The synthetic check (drill) did not reach its recipient"
          description: "closedloopctl drills shows where it stopped. After the fix, run closedloopctl drill."

      - alert: ClosedloopWebhooksRefused
        expr: increase(closedloop_webhooks_total{status!~"200|401"}[1h]) > 0 or increase(closedloop_webhooks_total{status="401"}[1h]) > 1.5
        labels: { severity: ticket }
        annotations:
          summary: "Survey webhooks of source {{ $labels.source }} are refused with {{ $labels.status }}"
          description: "closedloopctl status shows the reason. Redeliver from the platform what it no longer retries."

      - alert: ClosedloopEventsWait
        expr: closedloop_events_oldest_seconds > 900
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: "Case events have been unpublished for {{ $value | humanizeDuration }}"
          description: "They wait in the database until the kafka.events topic accepts them. closedloopctl status names the cause."

      - alert: ClosedloopRungsLate
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(closedloop_rung_lateness_seconds_bucket[15m]))) > 900
        # Longer than the range, because a response that reaches Kafka late, as in a first import, has late steps too.
        for: 30m
        labels: { severity: ticket }
        annotations:
          summary: "Reminders and escalations are running {{ $value | humanizeDuration }} late"
          description: "This is normal after an outage. Otherwise check commit times and system load."

      - alert: ClosedloopStoreSlow
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(closedloop_store_commit_seconds_bucket[15m]))) > 0.5
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: "Database commits take {{ $value | humanizeDuration }}"
          description: "Alerts are delayed by as much. Check the disk with iostat -x 5."

      - alert: ClosedloopBackupOld
        # The age is +Inf until the first backup, for which a new installation gets two days.
        expr: closedloop_backup_age_seconds > 2 * 86400 < +Inf or (closedloop_backup_age_seconds == +Inf and on (job) last_over_time(closedloop_backup_age_seconds[1d] offset 2d))
        for: 1h
        labels: { severity: ticket }
        annotations:
          summary: "No successful database backup for two days"
          description: "Check closedloopctl status and closedloopd-backup.timer, or set backup.every."

      - alert: ClosedloopReloadRefused
        expr: closedloop_config_last_reload_successful == 0
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: "The last configuration reload was rejected"
          description: "Fix the errors that closedloopd -t reports, then run closedloopctl reload."

      - alert: ClosedloopOffsetsMoved
        expr: round(increase(closedloop_offset_conflicts_total[1h])) > 1
        labels: { severity: ticket }
        annotations:
          summary: "Repeated Kafka offset conflicts"
          description: "Nothing is duplicated. Check closedloopctl status for a stalling instance or one with a different kafka.group."

      - alert: ClosedloopRecordsSetAside
        expr: sum by (instance, source) (increase(closedloop_responses_total{outcome="dead"}[1h])) > 0
        labels: { severity: ticket }
        annotations:
          summary: "Unreadable records from {{ $labels.source }} in the last hour: {{ $value | printf `%.0f` }}"
          description: "closedloopctl dead-letters shows the reasons. Check the mapping with closedloopctl map test {{ $labels.source }} FILE."

      - alert: ClosedloopActsRefused
        expr: sum by (instance) (increase(closedloop_acts_total{door="kafka",outcome="refused"}[1h])) > 0
        labels: { severity: ticket }
        annotations:
          summary: "Rejected actions from Kafka in the last hour: {{ $value | printf `%.0f` }}"
          description: "closedloopctl dead-letters shows the reasons. After the fix, run closedloopctl replay NUMBER."

      - alert: ClosedloopCannotJudge
        # A few customers always skip the score. At a lower volume, ClosedloopProblem reports a broken mapping.
        expr: sum by (instance, source) (increase(closedloop_responses_total{outcome="unjudgeable"}[1h])) >= 10 > 0.1 * sum by (instance, source) (increase(closedloop_responses_total[1h]))
        for: 30m
        labels: { severity: ticket }
        annotations:
          summary: "Over 10 % of the responses from {{ $labels.source }} cannot be classified"
          description: "The survey may have changed. Check the mapping with closedloopctl map test {{ $labels.source }} FILE."

      - alert: ClosedloopNothingRead
        # Only if the same day of the last week had responses, or the daemon finds the pause unusual.
        expr: sum by (job) (increase(closedloop_responses_total[24h])) == 0 and on (job) (sum by (job) (increase(closedloop_responses_total[24h] offset 1w)) >= 5 or closedloop_hints{hint="volume_low"} > 0)
        for: 1h
        labels: { severity: note }
        annotations:
          summary: "No survey response for a day"
          description: "Check that the survey platform still writes to the topic."

      - alert: ClosedloopRecordsGone
        # The second half: a series that begins with its first gap has not increased in Prometheus's eyes.
        expr: sum by (instance, topic) (increase(closedloop_gap_records_total[1h])) > 0 or sum by (instance, topic) (closedloop_gap_records_total unless closedloop_gap_records_total offset 1h) > 0
        labels: { severity: page }
        annotations:
          summary: "Records of {{ $labels.topic }} that expired before they were read: {{ $value | printf `%.0f` }}"
          description: "Dissatisfied customers may have been missed. journalctl -u closedloopd -x names the offsets. Resend the responses and increase the topic's retention."

      - alert: ClosedloopSourceMisfit
        expr: closedloop_source_misfits > 0
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "The mapping of source {{ $labels.source }} does not match its records"
          description: "closedloopctl status names the problem and the remedy."

      - alert: ClosedloopClockInDoubt
        expr: closedloop_rungs_held > 0
        for: 5m
        labels: { severity: page }
        annotations:
          summary: "{{ $value }} reminders or escalations are held after a clock jump"
          description: "Check timedatectl. If the clock is correct, run closedloopctl clock trust."

      - alert: ClosedloopCasesOverdue
        expr: closedloop_cases_overdue > on (instance) 0.1 * closedloop_cases{state="open"} and on (instance) closedloop_cases_overdue > 5
        for: 1h
        labels: { severity: note }
        annotations:
          summary: "{{ $value }} customers were not reached by their deadline"
          description: "closedloopctl cases --overdue lists them with their owners. This is not a technical fault."

      - alert: ClosedloopRecordKills
        expr: closedloop_poison_records > 0
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $value }} poison records crashed closedloopd and were dead-lettered"
          description: "They may be from dissatisfied customers. Replay or dismiss them as closedloopctl status describes."

      - alert: ClosedloopDiesOften
        expr: closedloop_deaths_in_a_row >= 3
        labels: { severity: page }
        annotations:
          summary: "closedloopd has crashed {{ $value }} times in a row"
          description: "systemctl status closedloopd shows the cause; closedloopctl doctor checks the memory limit."
