/* report.h - collects the results of auditing one or more sources, and writes them as JSON.
 * Owns:    nothing; the report grows in the arena, and lists at most STORE_LIST_MAX missing responses. */
#pragma once

#include "audit/audit.h"

typedef struct AuditReport {
        Arena *arena;
        size_t records;
        int64_t outcomes[AUDIT_OUTCOME_MAX], reasons[MISSING_REASON_MAX];
        int64_t repaired, expired_unread, listed;
        WallTime since;     /* the earliest start of any source's audited period */
        bool is_incomplete; /* some of the period could not be read */
        bool has_warnings;
        Buffer missing, expired, sources; /* the comma-separated elements of three JSON arrays, without brackets */
} AuditReport;

AuditReport audit_report_new(Arena *arena);
/* Adds the batch's missing responses to the report. */
void audit_report_batch(AuditReport *report, const Audit *a, const AuditBatch *batch);
/* Records that Kafka has deleted the partition's records before `offset` and `before`. If `before` is unset, no
 * record is left. */
void audit_report_add_expired(AuditReport *report, const Audit *a, int32_t partition, int64_t offset, WallTime before);
/* Adds the totals of a finished audit. `error` says why that audit is incomplete, or is absent. */
void audit_report_source(AuditReport *report, const Audit *a, Text error);
void audit_report_write(const AuditReport *report, JsonWriter *w); /* writes members into an already open object */

static inline bool audit_report_has_losses(const AuditReport *report)
{
        return report->outcomes[AUDIT_MISSING] > 0 || report->expired_unread > 0;
}

const char *audit_reason_name(AuditReason reason);
const char *audit_reason_cause(AuditReason reason);
