/* problem_tbl.h - the problems, which make an instance unhealthy, and the hints, which do not. `status`, the metrics, the
 * operators' notifications and docs/reference/problems.md all come from these rows. To add one, give it a row in notice_tbl.h and
 * report it in service/problems.c.
 *
 * Columns: the notice; the published name; then the members of ProblemType in outbox/problem_log.h. */
#pragma once

/* clang-format off */
#define PROBLEMS(X) \
        X(STORE_WAITING,        "database_not_writable",    PROBLEM, SHORT, ABSENT,    DATABASE, INSTANCE) \
        X(STORE_HANGS,          "database_not_responding",  PROBLEM, SHORT, ABSENT,    DATABASE, INSTANCE) \
        X(STORE_LOW,            "disk_full",                PROBLEM, NONE,  ABSENT,    DATABASE, INSTANCE) \
        X(BACKUP_FAILED,        "backup_failed",            PROBLEM, NONE,  RECOVERED, OTHER,    INSTANCE) \
        X(DESCRIPTORS_OUT,      "out_of_descriptors",       PROBLEM, SHORT, ABSENT,    OTHER,    INSTANCE) \
        X(MEMORY_LITTLE,        "memory_limit_low",         PROBLEM, SHORT, ABSENT,    OTHER,    INSTANCE) \
        X(DIES_OFTEN,           "crash_loop",               PROBLEM, NONE,  ABSENT,    OTHER,    INSTANCE) \
        X(CLOCK_DOUBT,          "clock_suspect",            PROBLEM, SHORT, ABSENT,    OTHER,    INSTANCE) \
        X(DATABASE_CLOCK,       "database_clock_suspect",   PROBLEM, SHORT, ABSENT,    OTHER,    SHARED) \
        X(RELOAD_REFUSED,       "reload_failed",            PROBLEM, SHORT, ABSENT,    CONFIG,   INSTANCE) \
        X(PART_KEPT,            "config_partly_rejected",   PROBLEM, NONE,  ABSENT,    CONFIG,   INSTANCE) \
        X(ABSENCES_SKIPPED,     "absences_skipped",         PROBLEM, NONE,  ABSENT,    OTHER,    INSTANCE) \
        X(RESTART_NEEDED,       "restart_needed",           PROBLEM, SHORT, ABSENT,    OTHER,    INSTANCE) \
        X(CREDENTIALS_UNLOADABLE, "credentials_unloadable", PROBLEM, NONE,  ABSENT,    OTHER,    INSTANCE) \
        X(CATCH_ALL_LEFT,       "catch_all_left",           PROBLEM, SHORT, ABSENT,    OTHER,    SHARED) \
        X(OPERATORS_LEFT,       "operators_left",           PROBLEM, SHORT, ABSENT,    OTHER,    SHARED) \
        X(CONFIG_DIFFERS,       "config_differs",           PROBLEM, LONG,  ABSENT,    OTHER,    SHARED) \
        X(INSTANCE_UNWELL,      "other_instance_unhealthy", PROBLEM, NEVER, ABSENT,    OTHER,    SHARED) \
        X(OAUTH_FAILED,         "oauth_failed",             PROBLEM, SHORT, ABSENT,    OTHER,    INSTANCE) \
        X(KAFKA_UNREACHABLE,    "kafka_unreachable",        PROBLEM, SHORT, ABSENT,    KAFKA,    INSTANCE) \
        X(KAFKA_DNS,            "kafka_dns",                PROBLEM, SHORT, ABSENT,    KAFKA,    INSTANCE) \
        X(KAFKA_TLS,            "kafka_tls",                PROBLEM, SHORT, ABSENT,    KAFKA,    INSTANCE) \
        X(KAFKA_AUTH,           "kafka_authentication",     PROBLEM, SHORT, ABSENT,    KAFKA,    INSTANCE) \
        X(KAFKA_ACL,            "kafka_authorization",      PROBLEM, SHORT, ABSENT,    KAFKA,    INSTANCE) \
        X(KAFKA_NO_TOPIC,       "kafka_topic_missing",      PROBLEM, SHORT, ABSENT,    KAFKA,    INSTANCE) \
        X(KAFKA_NO_GROUP,       "kafka_group_not_joined",   PROBLEM, SHORT, ABSENT,    KAFKA,    INSTANCE) \
        X(KAFKA_OFFSET_GONE,    "kafka_offset_range",       PROBLEM, NONE,  ABSENT,    KAFKA,    INSTANCE) \
        X(GAP,                  "records_expired",          PROBLEM, NONE,  RECOVERED, OTHER,    SHARED) \
        X(KAFKA_TOPIC_REPLACED, "kafka_topic_recreated",    PROBLEM, NONE,  ABSENT,    KAFKA,    INSTANCE) \
        X(KAFKA_OTHER_CLUSTER,  "kafka_cluster_changed",    PROBLEM, NONE,  ABSENT,    KAFKA,    INSTANCE) \
        X(KAFKA_TRANSACTION,    "kafka_open_transaction",   PROBLEM, SHORT, ABSENT,    KAFKA,    INSTANCE) \
        X(KAFKA_STUCK,          "partition_stalled",        PROBLEM, SHORT, ABSENT,    KAFKA,    INSTANCE) \
        X(KAFKA_UNREADABLE,     "partition_unreadable",     PROBLEM, SHORT, ABSENT,    KAFKA,    INSTANCE) \
        X(KAFKA_NOT_STARTED,    "partition_not_started",    PROBLEM, SHORT, ABSENT,    KAFKA,    INSTANCE) \
        X(PARTITIONS_UNREAD,    "partitions_unassigned",    PROBLEM, NONE,  ABSENT,    KAFKA,    SHARED) \
        X(SCHEMA_REGISTRY,      "schema_registry_down",     PROBLEM, SHORT, ABSENT,    KAFKA,    INSTANCE) \
        X(EVENTS_WAIT,          "events_unpublished",       PROBLEM, SHORT, ABSENT,    OTHER,    INSTANCE) \
        X(DEAD_LETTERS_WAIT,    "dead_letters_unpublished", PROBLEM, SHORT, ABSENT,    OTHER,    INSTANCE) \
        X(DEAD_LETTERS_FULL,    "dead_letters_full",        PROBLEM, NONE,  ABSENT,    OTHER,    INSTANCE) \
        X(POISON,               "poison_record",            PROBLEM, NONE,  ABSENT,    OTHER,    SHARED) \
        X(WEBHOOK_REFUSED,      "survey_webhook_refused",   PROBLEM, NONE,  RECOVERED, OTHER,    INSTANCE) \
        X(WEBHOOKS_WAIT,        "survey_webhooks_waiting",  PROBLEM, SHORT, ABSENT,    OTHER,    INSTANCE) \
        X(POLL_FAILED,          "poll_failing",             PROBLEM, SHORT, ABSENT,    OTHER,    SHARED) \
        X(MOSTLY_UNREADABLE,    "records_unreadable",       PROBLEM, NONE,  ABSENT,    OTHER,    INSTANCE) \
        X(NOTHING_JUDGED,       "responses_unclassified",   PROBLEM, NONE,  RECOVERED, OTHER,    INSTANCE) \
        X(FIELD_MISSING,        "field_missing",            PROBLEM, NONE,  RECOVERED, OTHER,    INSTANCE) \
        X(SCORE_UNREADABLE,     "score_unreadable",         PROBLEM, NONE,  RECOVERED, OTHER,    INSTANCE) \
        X(PASSED_OVER,          "replay_needed",            PROBLEM, SHORT, ABSENT,    OTHER,    INSTANCE) \
        X(AUDIT_MISSING,        "audit_missing",            PROBLEM, NONE,  ABSENT,    OTHER,    SHARED) \
        X(FUNNEL_IMPLAUSIBLE,   "funnel_implausible",       PROBLEM, NONE,  ABSENT,    OTHER,    SHARED) \
        X(CASES_UNNOTIFIED,     "cases_unnotified",         PROBLEM, NONE,  ABSENT,    OTHER,    SHARED) \
        X(SOURCE_REMOVED,       "source_removed",           PROBLEM, NONE,  ABSENT,    OTHER,    SHARED) \
        X(AUDIT_INCOMPLETE,     "audit_incomplete",         PROBLEM, SHORT, ABSENT,    OTHER,    SHARED) \
        X(INCONSISTENT,         "work_stranded",            PROBLEM, SHORT, ABSENT,    OTHER,    SHARED) \
        X(DRILL_FAILED,         "drill_failed",             PROBLEM, NONE,  ABSENT,    OTHER,    SHARED) \
        X(DELIVERY_FAILED,      "channel_failing",          PROBLEM, SHORT, RECOVERED, CHANNEL,  INSTANCE) \
        X(CHANNEL_BLOCKED,      "channel_blocked",          PROBLEM, NONE,  RECOVERED, CHANNEL,  INSTANCE) \
        X(CHANNEL_GONE,         "receiver_gone",            PROBLEM, NONE,  RECOVERED, CHANNEL,  INSTANCE) \
        X(DELIVERY_REFUSED,     "notification_rejected",    PROBLEM, NONE,  RECOVERED, CHANNEL,  INSTANCE) \
        X(PERSON_UNREACHABLE,   "person_unreachable",       PROBLEM, NONE,  RECOVERED, CHANNEL,  SHARED) \
        X(WEBHOOK_PAGE,         "webhook_answers_html",     PROBLEM, NONE,  RECOVERED, OTHER,    INSTANCE) \
        X(DELIVERIES_LATE,      "notifications_late",       PROBLEM, SHORT, ABSENT,    CHANNEL,  INSTANCE) \
        X(DELIVERIES_GIVEN_UP,  "notifications_given_up",   PROBLEM, SHORT, ABSENT,    OTHER,    SHARED) \
        X(SENDER_REFUSED,       "customer_sender_refused",  PROBLEM, NONE,  ABSENT,    OTHER,    SHARED) \
        X(CUSTOMERS_UNREACHED,  "customers_unreachable",    PROBLEM, NONE,  ABSENT,    OTHER,    SHARED) \
        X(INBOX_UNREACHABLE,    "inbox_unreachable",        PROBLEM, SHORT, ABSENT,    INBOX,    INSTANCE) \
        X(INBOX_LOGIN,          "inbox_login_refused",      PROBLEM, SHORT, ABSENT,    INBOX,    INSTANCE) \
        X(INBOX_REFUSED,        "inbox_folder_refused",     PROBLEM, SHORT, ABSENT,    INBOX,    INSTANCE) \
        X(ANSWERS_UNREACHABLE,  "chat_replies_unreachable", PROBLEM, SHORT, ABSENT,    OTHER,    INSTANCE) \
        X(ROW_FAULTY,           "table_row_faulty",         HINT,    NONE,  ABSENT,    OTHER,    SHARED) \
        X(HOLIDAYS_END,         "holiday_calendar_ends",    HINT,    NONE,  ABSENT,    OTHER,    SHARED) \
        X(ROTA_ENDS,            "duty_rota_ends",           HINT,    NONE,  ABSENT,    OTHER,    SHARED) \
        X(DUTY_UNATTENDED,      "nobody_on_duty",           HINT,    NONE,  ABSENT,    OTHER,    SHARED) \
        X(SHARE_CHANGED,        "flagged_share_changed",    HINT,    NONE,  ABSENT,    OTHER,    INSTANCE) \
        X(FIELD_ABSENT,         "field_absent",             HINT,    NONE,  ABSENT,    OTHER,    INSTANCE) \
        X(TIME_SHIFTED,         "time_shifted",             HINT,    NONE,  RECOVERED, OTHER,    INSTANCE) \
        X(NUMBER_AMBIGUOUS,     "number_ambiguous",         HINT,    NONE,  RECOVERED, OTHER,    INSTANCE) \
        X(WEBHOOK_STRAYS,       "survey_webhook_strays",    HINT,    NONE,  ABSENT,    OTHER,    INSTANCE) \
        X(AUDIT_MENTION,        "customers_not_called",     HINT,    NONE,  RECOVERED, OTHER,    SHARED) \
        X(RECORDS_SKIPPED,      "records_skipped",          HINT,    NONE,  RECOVERED, OTHER,    SHARED) \
        X(VOLUME_LOW,           "volume_low",               HINT,    NONE,  RECOVERED, OTHER,    SHARED) \
        X(DIGEST_UNDELIVERABLE, "digest_undeliverable",     HINT,    NONE,  RECOVERED, CHANNEL,  SHARED)
/* clang-format on */
