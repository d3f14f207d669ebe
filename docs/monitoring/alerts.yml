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
          summary: "closedloopd on {{ $labels.instance }} does not answer"
          description: "No customer is followed up meanwhile; nothing is lost while Kafka keeps its records. systemctl status closedloopd; journalctl -u closedloopd -x -n 50"

      - alert: ClosedloopInstanceDown
        expr: up{job="closedloopd"} == 0 and on (job) closedloop_instances
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "closedloopd on {{ $labels.instance }} does not answer; the other instances do its work"
          description: "closedloopctl status on any of them shows who is left. On that machine: journalctl -u closedloopd -x -n 50"

      - alert: ClosedloopConfigDiffers
        expr: closedloop_config_differs == 1
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: "The files on {{ $labels.instance }} are not the configuration in force"
          description: "A change counts when every instance has it. Put the same files on all machines, then closedloopctl reload on each."

      - alert: ClosedloopClocksApart
        expr: abs(closedloop_clock_skew_seconds) > 60
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: "The clocks of {{ $labels.instance }} and of the database are {{ $value | humanizeDuration }} apart"
          description: "All instances go by the database's, so see first that this one is right: timedatectl on both machines."

      - alert: ClosedloopInconsistent
        expr: closedloop_inconsistencies > 0
        for: 10m
        labels: { severity: page }
        annotations:
          summary: "The consistency check on {{ $labels.instance }} counts {{ $value }} {{ $labels.kind }}"
          description: "Cases are not being escalated, or notifications are not being sent. Run closedloopctl status."

      - alert: ClosedloopStoreNotWritable
        expr: closedloop_store_up == 0
        for: 2m
        labels: { severity: page }
        annotations:
          summary: "closedloopd cannot write to its store"
          description: "Most often the disk is full, or PostgreSQL is away. It goes on by itself when that is over. closedloopctl status; df -h"

      - alert: ClosedloopKafkaDown
        expr: closedloop_kafka_up == 0
        for: 5m
        labels: { severity: page }
        annotations:
          summary: "closedloopd cannot read from Kafka"
          description: "closedloopctl status names the cause: network, name, TLS, login, permission or topic. Messages and ladders of known cases go on."

      - alert: ClosedloopMessagesWait
        expr: closedloop_outbox_oldest_seconds > 900
        for: 5m
        labels: { severity: page }
        annotations:
          summary: "A message to a rep has waited for {{ $value | humanizeDuration }}"
          description: "closedloopctl status says which channel fails and since when."

      - alert: ClosedloopChannelDown
        expr: closedloop_channel_up == 0
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: "Channel {{ $labels.channel }} does not work"
          description: "Each person's next channel is used meanwhile. closedloopctl notify test {{ $labels.channel }} PERSON shows what the receiver says."

      - alert: ClosedloopLagGrows
        expr: sum by (instance, topic) (closedloop_consumer_lag_messages) > 10000 and sum by (instance, topic) (delta(closedloop_consumer_lag_messages[15m])) >= 0
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $value }} answers of {{ $labels.topic }} are not read yet, and they do not get fewer"
          description: "closedloopctl status: a full outbox or a slow store holds reading back, or more comes in than one instance reads."

      - alert: ClosedloopPartitionStands
        expr: closedloop_consumer_lag_messages > 0 and delta(closedloop_consumer_lag_messages[30m]) >= 0 and on (instance) closedloop_kafka_up == 0
        for: 10m
        labels: { severity: page }
        annotations:
          summary: "Partition {{ $labels.partition }} of {{ $labels.topic }} is not read"
          description: "closedloopctl status and the journal say why: an offset that is gone, a checksum, a permission."

      - alert: ClosedloopDrillFailed
        expr: closedloop_drill_failed == 1
        labels: { severity: page }
        annotations:
          summary: "A drill has not reached its owner, so real alerts may not either"
          description: "closedloopctl drills says how far it came. When that is mended, closedloopctl drill sends another."

      - alert: ClosedloopEventsWait
        expr: closedloop_events_oldest_seconds > 900
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: "Other systems have heard nothing of cases for {{ $value | humanizeDuration }}"
          description: "Events wait in the store until the topic of kafka.events takes them; none is lost. closedloopctl status says why it does not."

      - alert: ClosedloopRungsLate
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(closedloop_rung_lateness_seconds_bucket[15m]))) > 900
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "Reminders and escalations are decided {{ $value | humanizeDuration }} late"
          description: "After an outage this passes by itself. Else look at the store's commit times and at the load of the machine."

      - alert: ClosedloopStoreSlow
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(closedloop_store_commit_seconds_bucket[15m]))) > 0.5
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: "A commit of the store takes {{ $value | humanizeDuration }}"
          description: "The disk is slow: iostat -x 5. Alerts are late by as much."

      - alert: ClosedloopBackupOld
        expr: closedloop_backup_age_seconds > 2 * 86400
        for: 1h
        labels: { severity: ticket }
        annotations:
          summary: "The store has had no good backup for two days"
          description: "closedloopctl backup FILE makes one while the service runs; put it into a timer. What Kafka no longer has would be lost with the disk."

      - alert: ClosedloopReloadRefused
        expr: closedloop_config_last_reload_successful == 0
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: "A changed configuration was refused and is not in force"
          description: "closedloopd -t says what is wrong, with file and line; then closedloopctl reload."

      - alert: ClosedloopOffsetsMoved
        expr: increase(closedloop_offset_conflicts_total[1h]) > 1
        labels: { severity: ticket }
        annotations:
          summary: "Somebody else moves the offsets of closedloopd"
          description: "Nothing is doubled. With several instances: does one of them stall, or has it another kafka.group? closedloopctl status"

      - alert: ClosedloopRecordsSetAside
        expr: sum by (instance, source) (increase(closedloop_responses_total{outcome="dead"}[1h])) > 0
        labels: { severity: ticket }
        annotations:
          summary: "{{ $value | humanize }} records of {{ $labels.source }} could not be read in the last hour"
          description: "closedloopctl dead-letters shows them with the reason; closedloopctl map test {{ $labels.source }} FILE what would be read."

      - alert: ClosedloopActsRefused
        expr: sum by (instance) (increase(closedloop_acts_total{door="kafka",outcome="refused"}[1h])) > 0
        labels: { severity: ticket }
        annotations:
          summary: "{{ $value | humanize }} acts that another system told over Kafka were refused in the last hour"
          description: "closedloopctl dead-letters says why. Once that is mended, closedloopctl replay NUMBER tries one again."

      - alert: ClosedloopCannotJudge
        expr: sum by (instance, source) (rate(closedloop_responses_total{outcome="unjudgeable"}[1h])) > 0.1 * sum by (instance, source) (rate(closedloop_responses_total[1h]))
        for: 30m
        labels: { severity: ticket }
        annotations:
          summary: "More than a tenth of the answers of {{ $labels.source }} cannot be judged"
          description: "Was the survey changed? Compare the fields of sources.d with a message: closedloopctl map test {{ $labels.source }} FILE"

      - alert: ClosedloopNothingRead
        expr: sum by (job) (increase(closedloop_responses_total[24h])) == 0
        for: 1h
        labels: { severity: note }
        annotations:
          summary: "No answer has come in for a day"
          description: "If that is not usual: does the survey still write to the topic?"

      - alert: ClosedloopRecordsGone
        # The second half: a series that begins with its first gap has not increased in Prometheus's eyes.
        expr: sum by (instance, topic) (increase(closedloop_gap_records_total[1h])) > 0 or sum by (instance, topic) (closedloop_gap_records_total unless closedloop_gap_records_total offset 1h) > 0
        labels: { severity: page }
        annotations:
          summary: "{{ $value | humanize }} records of {{ $labels.topic }} were gone from Kafka before they were read"
          description: "Customers may be among them whom nobody will call. journalctl -u closedloopd -x says which offsets; ask those who run Kafka for them, and for a longer retention."

      - alert: ClosedloopSourceMisfit
        expr: closedloop_source_misfits > 0
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "Source {{ $labels.source }} does not fit the messages that come"
          description: "A field is never there, hardly an answer can be judged, or the share of unhappy ones has changed all at once. closedloopctl status says which, and what to do."

      - alert: ClosedloopClockInDoubt
        expr: closedloop_rungs_held > 0
        for: 5m
        labels: { severity: page }
        annotations:
          summary: "{{ $value }} reminders or escalations are held because the clock is in doubt"
          description: "timedatectl; if the clock is right: closedloopctl clock trust."

      - alert: ClosedloopCasesOverdue
        expr: closedloop_cases_overdue > on (instance) 0.1 * closedloop_cases{state="open"} and on (instance) closedloop_cases_overdue > 5
        for: 1h
        labels: { severity: note }
        annotations:
          summary: "{{ $value }} customers were not reached within their window"
          description: "closedloopctl cases --overdue lists them with their owners. This is about people, not about the service."

      - alert: ClosedloopRecordKills
        expr: closedloop_poison_records > 0
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $value }} records were set aside because closedloopd dies of them"
          description: "Unhappy customers may be among them. closedloopctl status says what to do; this ends when somebody has decided."

      - alert: ClosedloopDiesOften
        expr: closedloop_deaths_in_a_row >= 3
        labels: { severity: page }
        annotations:
          summary: "closedloopd has died {{ $value }} times, one soon after the other"
          description: "systemctl status closedloopd says what ends it; closedloopctl doctor whether it has enough memory."
