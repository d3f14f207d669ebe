/* metric_tbl.h - every metric: id, name after "closedloop_", type, up to two labels, the bounds of a histogram's buckets,
 * and what it says: plain text without a backslash. Names only grow: dashboards are built on them. */
#pragma once

#define METRIC_ROWS(X) \
        X(HEALTHY, "healthy", GAUGE, NULL, NULL, NULL, "1 if closedloopctl status --check passes.") \
        X(PROBLEMS, "problems", GAUGE, "problem", NULL, NULL, "Current problems, by name.") \
        X(HINTS, "hints", GAUGE, "hint", NULL, NULL, "Current hints, by name.") \
        X(RESPONSES, "responses_total", COUNTER, "source", "outcome", NULL, \
          "Survey responses read, by outcome.") \
        X(WEBHOOKS, "webhooks_total", COUNTER, "source", "status", NULL, \
          "Survey webhooks received, by HTTP status.") \
        X(ACTS, "acts_total", COUNTER, "door", "outcome", NULL, \
          "Actions by interface and result: done, repeated, refused.") \
        X(CASES_OPENED, "cases_opened_total", COUNTER, "rule", NULL, NULL, \
          "Cases opened, by rule.") \
        X(CASES, "cases", GAUGE, "state", NULL, NULL, \
          "Cases by state.") \
        X(CASES_OVERDUE, "cases_overdue", GAUGE, NULL, NULL, NULL, \
          "Open cases whose deadline has passed.") \
        X(INCONSISTENCIES, "inconsistencies", GAUGE, "kind", NULL, NULL, \
          "Work that is stuck, by kind: cases_without_step, steps_overdue, steps_too_far, deliveries_without_attempt.") \
        X(FIRST_CONTACT, "first_contact_seconds", HISTOGRAM, NULL, NULL, CONTACT, \
          "Time from response to first contact.") \
        X(FIGURE, "figure", GAUGE, "figure", "part", NULL,                                                             \
          "With reports.watched: n, value, low and high of each report statistic over 30 days.") \
        X(RUNGS, "rungs_total", COUNTER, "message", NULL, NULL, \
          "Escalation steps executed, by message.") \
        X(RUNG_LATENESS, "rung_lateness_seconds", HISTOGRAM, NULL, NULL, LATENESS, \
          "Delay between an escalation step's due time and its execution.") \
        X(DELIVERIES, "deliveries_total", COUNTER, "channel", "result", NULL, \
          "Delivery attempts.") \
        X(POSSIBLE_REPEATS, "possible_repeats_total", COUNTER, "channel", NULL, NULL, \
          "Messages sent again because it was unknown whether they had arrived.") \
        X(CHANNEL_UP, "channel_up", GAUGE, "channel", NULL, NULL, \
          "1 if the channel's receiver is working.") \
        X(DELIVERY_SECONDS, "delivery_seconds", HISTOGRAM, "channel", NULL, DELIVERY, \
          "Duration of delivery attempts.") \
        X(OUTBOX_MESSAGES, "outbox_messages", GAUGE, "channel", NULL, NULL, \
          "Queued or in-flight messages in memory.") \
        X(OUTBOX_OLDEST, "outbox_oldest_seconds", GAUGE, NULL, NULL, NULL, \
          "Age of the oldest due, undelivered message.") \
        X(EVENTS_WAITING, "events_waiting", GAUGE, NULL, NULL, NULL, \
          "Case events not yet published to kafka.events.") \
        X(EVENTS_OLDEST, "events_oldest_seconds", GAUGE, NULL, NULL, NULL, \
          "Age of the oldest unpublished case event.") \
        X(CONSUMER_LAG, "consumer_lag_messages", GAUGE, "topic", "partition", NULL, \
          "Unread Kafka records.") \
        X(GAP_RECORDS, "gap_records_total", COUNTER, "topic", "partition", NULL, \
          "Records that Kafka deleted before they were read.") \
        X(OFFSET_CONFLICTS, "offset_conflicts_total", COUNTER, NULL, NULL, NULL, \
          "Batches dropped because another process had moved the offset.") \
        X(STORE_COMMIT, "store_commit_seconds", HISTOGRAM, NULL, NULL, COMMIT, \
          "Database commit latency.") \
        X(RELOAD_SUCCESSFUL, "config_last_reload_successful", GAUGE, NULL, NULL, NULL, \
          "1 if the last reload was accepted.") \
        X(INSTANCES, "instances", GAUGE, NULL, NULL, NULL, \
          "With PostgreSQL: the number of running instances that this one can see.") \
        X(CONFIG_DIFFERS, "config_differs", GAUGE, NULL, NULL, NULL, \
          "With PostgreSQL: 1 if this instance's files are not the active configuration.") \
        X(CLOCK_SKEW, "clock_skew_seconds", GAUGE, NULL, NULL, NULL, \
          "With PostgreSQL: how far this machine's clock is ahead of the database's.") \
        X(BUILD_INFO, "build_info", GAUGE, "version", NULL, NULL, \
          "Always 1.") \
        X(KAFKA_UP, "kafka_up", GAUGE, NULL, NULL, NULL, \
          "1 if the Kafka client is healthy.") \
        X(KAFKA_HEALTH, "kafka_health", GAUGE, "state", NULL, NULL, \
          "1 for Kafka's current state, otherwise 0.") \
        X(STORE_UP, "store_up", GAUGE, NULL, NULL, NULL, \
          "1 if the database is writable.") \
        X(BACKUP_AGE, "backup_age_seconds", GAUGE, NULL, NULL, NULL, \
          "Time since the last successful backup; +Inf if there was none, NaN with PostgreSQL.") \
        X(CLOCK_JUMP, "clock_jump_total", COUNTER, NULL, NULL, NULL, \
          "Clock jumps larger than clock.step, including those suspected at startup.") \
        X(RUNGS_HELD, "rungs_held", GAUGE, NULL, NULL, NULL, \
          "Cases whose escalation is on hold because the clock may be wrong.") \
        X(POISON, "poison_records", GAUGE, NULL, NULL, NULL, \
          "Records that crashed the service and are waiting for an operator's decision.") \
        X(DRILL_FAILED, "drill_failed", GAUGE, NULL, NULL, NULL, \
          "1 if the last drill has not reached its owner.") \
        X(AUDIT_MISSING, "audit_missing", GAUGE, "source", NULL, NULL, \
          "Flagged responses that reached nobody and have not been repaired or dismissed.") \
        X(AUDIT_WARNINGS, "audit_warnings", GAUGE, "source", NULL, NULL, \
          "Number of warnings in the last audit about responses that did not trigger an alert.") \
        X(AUDIT_AGE, "audit_age_seconds", GAUGE, "source", NULL, NULL, \
          "Time since the last complete audit, or since the source was configured.") \
        X(DEATHS, "deaths_in_a_row", GAUGE, NULL, NULL, NULL, \
          "Consecutive crashes in quick succession.") \
        X(SOURCE_MISFITS, "source_misfits", GAUGE, "source", NULL, NULL, \
          "Mismatches between a source's mapping and its records.")
