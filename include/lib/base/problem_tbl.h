/* problem_tbl.h - everything that can make an instance unhealthy. `status`, the metrics, the operators' notifications and
 * the manual's table all come from these rows. To add one, give it a row in notice_tbl.h and report it in
 * service/problems.c.
 *
 * Columns: the notice; the published label of closedloop_problems; a ProblemNotification; a ProblemScope. */
#pragma once

/* clang-format off */
#define PROBLEMS(X) \
        X(STORE_WAITING,        "database_not_writable",    LATER,     INSTANCE) \
        X(STORE_HANGS,          "database_not_responding",  LATER,     INSTANCE) \
        X(STORE_LOW,            "disk_full",                OWN,       INSTANCE) \
        X(BACKUP_FAILED,        "backup_failed",            OWN_START, INSTANCE) \
        X(DESCRIPTORS_OUT,      "out_of_descriptors",       LATER,     INSTANCE) \
        X(MEMORY_LITTLE,        "memory_limit_low",         LATER,     INSTANCE) \
        X(DIES_OFTEN,           "crash_loop",               OWN_START, INSTANCE) \
        X(CLOCK_DOUBT,          "clock_suspect",            OWN,       INSTANCE) \
        X(DATABASE_CLOCK,       "database_clock_suspect",   OWN,       SHARED) \
        X(RELOAD_REFUSED,       "reload_failed",            LATER,     INSTANCE) \
        X(RESTART_NEEDED,       "restart_needed",           LATER,     INSTANCE) \
        X(PART_KEPT,            "config_partly_rejected",   OWN_START, INSTANCE) \
        X(CATCH_ALL_LEFT,       "catch_all_left",           LATER,     SHARED) \
        X(CONFIG_DIFFERS,       "config_differs",           OWN_START, SHARED) \
        X(INSTANCE_UNWELL,      "other_instance_unhealthy", OWN,       SHARED) \
        X(OAUTH_FAILED,         "oauth_failed",             LATER,     INSTANCE) \
        X(KAFKA_UNREACHABLE,    "kafka_unreachable",        LATER,     INSTANCE) \
        X(KAFKA_DNS,            "kafka_dns",                LATER,     INSTANCE) \
        X(KAFKA_TLS,            "kafka_tls",                LATER,     INSTANCE) \
        X(KAFKA_AUTH,           "kafka_authentication",     LATER,     INSTANCE) \
        X(KAFKA_ACL,            "kafka_authorization",      LATER,     INSTANCE) \
        X(KAFKA_NO_TOPIC,       "kafka_topic_missing",      LATER,     INSTANCE) \
        X(KAFKA_NO_GROUP,       "kafka_group_not_joined",   LATER,     INSTANCE) \
        X(KAFKA_OFFSET_GONE,    "kafka_offset_range",       OWN_START, INSTANCE) \
        X(KAFKA_TOPIC_REPLACED, "kafka_topic_recreated",    OWN_START, INSTANCE) \
        X(KAFKA_OTHER_CLUSTER,  "kafka_cluster_changed",    OWN_START, INSTANCE) \
        X(KAFKA_TRANSACTION,    "kafka_open_transaction",   LATER,     INSTANCE) \
        X(KAFKA_STUCK,          "partition_stalled",        LATER,     INSTANCE) \
        X(KAFKA_UNREADABLE,     "partition_unreadable",     LATER,     INSTANCE) \
        X(KAFKA_NOT_STARTED,    "partition_not_started",    LATER,     INSTANCE) \
        X(PARTITIONS_UNREAD,    "partitions_unassigned",    OWN_START, SHARED) \
        X(SCHEMA_REGISTRY,      "schema_registry_down",     LATER,     INSTANCE) \
        X(EVENTS_WAIT,          "events_unpublished",       LATER,     INSTANCE) \
        X(DEAD_LETTERS_WAIT,    "dead_letters_unpublished", LATER,     INSTANCE) \
        X(DEAD_LETTERS_FULL,    "dead_letters_full",        OWN_START, INSTANCE) \
        X(POISON,               "poison_record",            OWN_START, SHARED) \
        X(WEBHOOK_REFUSED,      "survey_webhook_refused",   OWN_START, INSTANCE) \
        X(MOSTLY_UNREADABLE,    "records_unreadable",       OWN_START, INSTANCE) \
        X(NOTHING_JUDGED,       "responses_unclassified",   OWN,       INSTANCE) \
        X(FIELD_MISSING,        "field_missing",            OWN,       INSTANCE) \
        X(SCORE_UNREADABLE,     "score_unreadable",         OWN,       INSTANCE) \
        X(SHARE_CHANGED,        "flagged_share_changed",    OWN,       INSTANCE) \
        X(ID_CONFLICT,          "response_id_conflict",     OWN_START, INSTANCE) \
        X(PASSED_OVER,          "replay_needed",            LATER,     INSTANCE) \
        X(CUSTOMER_SHARED,      "customer_id_shared",       LATER,     SHARED) \
        X(AUDIT_MISSING,        "audit_missing",            OWN_START, SHARED) \
        X(FUNNEL_IMPLAUSIBLE,   "funnel_implausible",       OWN_START, SHARED) \
        X(CASES_UNNOTIFIED,     "cases_unnotified",         AT_ONCE,   SHARED) \
        X(SOURCE_REMOVED,       "source_removed",           AT_ONCE,   SHARED) \
        X(AUDIT_INCOMPLETE,     "audit_incomplete",         LATER,     SHARED) \
        X(INCONSISTENT,         "work_stranded",            LATER,     SHARED) \
        X(DRILL_FAILED,         "drill_failed",             OWN_START, SHARED) \
        X(DELIVERY_FAILED,      "channel_failing",          OWN,       INSTANCE) \
        X(CHANNEL_BLOCKED,      "channel_blocked",          OWN,       INSTANCE) \
        X(CHANNEL_GONE,         "receiver_gone",            OWN,       INSTANCE) \
        X(DELIVERY_REFUSED,     "notification_rejected",    OWN,       INSTANCE) \
        X(WEBHOOK_PAGE,         "webhook_answers_html",     AT_ONCE,   INSTANCE) \
        X(DELIVERIES_LATE,      "notifications_late",       LATER,     INSTANCE) \
        X(DELIVERIES_GIVEN_UP,  "notifications_given_up",   LATER,     SHARED) \
        X(SENDER_REFUSED,       "customer_sender_refused",  AT_ONCE,   SHARED) \
        X(CUSTOMERS_UNREACHED,  "customers_unreachable",    AT_ONCE,   SHARED) \
        X(INBOX_UNREACHABLE,    "inbox_unreachable",        LATER,     INSTANCE) \
        X(INBOX_LOGIN,          "inbox_login_refused",      LATER,     INSTANCE) \
        X(INBOX_REFUSED,        "inbox_folder_refused",     LATER,     INSTANCE) \
        X(ANSWERS_UNREACHABLE,  "chat_replies_unreachable", LATER,     INSTANCE)
/* clang-format on */
