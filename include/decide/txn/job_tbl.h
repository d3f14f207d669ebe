/* job_tbl.h - lists all periodic jobs. A transaction runs them by JobType.phase, and within a phase in this order.
 * Each row has a job's ID and its JobType, which is usually defined in daemon/decide/jobs/. */
#pragma once

#define JOBS(X)                                 \
        X(JOB_RESCHEDULE, RESCHEDULE_JOB)       \
        X(JOB_RETENTION, RETENTION_JOB)         \
        X(JOB_ERASURE_JOURNAL, ERASURE_JOURNAL_JOB) \
        X(JOB_ERASURE_REPAIR, ERASURE_REPAIR_JOB) \
        X(JOB_SYNC, SYNC_JOB)                   \
        X(JOB_RESEND, RESEND_JOB)               \
        X(JOB_SWEEP, SWEEP_JOB)                 \
        X(JOB_RECHECK, RECHECK_JOB)             \
        X(JOB_ROSTER, ROSTER_JOB)               \
        X(JOB_UPDATE_FILTER, UPDATE_FILTER_JOB) \
        X(JOB_SETTLE, SETTLE_JOB)               \
        X(JOB_SILENCES, SILENCES_JOB)           \
        X(JOB_UNMATCHED_MAIL, UNMATCHED_MAIL_JOB) \
        X(JOB_DRILL, DRILL_JOB)                 \
        X(JOB_DOWNTIME, DOWNTIME_JOB)           \
        X(JOB_DIGESTS, DIGESTS_JOB)             \
        X(JOB_IMPROVEMENTS, IMPROVEMENTS_JOB)   \
        X(JOB_SIGNALS, SIGNALS_JOB)             \
        X(JOB_ESCALATION, ESCALATION_JOB)       \
        X(JOB_MISSED_DEADLINES, MISSED_DEADLINES_JOB)
