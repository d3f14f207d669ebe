/* report.h - the result of auditing one or more sources, and its JSON.
 * Owns:    nothing; it grows in the arena, up to a fixed number of listed responses. */
#pragma once

#include "audit/audit.h"

typedef struct AuditReport {
        Arena *arena;
        size_t records;
        int64_t outcomes[AUDIT_OUTCOME_MAX], reasons[MISSING_REASON_MAX];
        int64_t repaired, expired_unread, listed;
        WallTime since;     /* the earliest of its sources */
        bool is_incomplete; /* some of the period could not be read */
        bool has_warnings;
        Buffer missing, expired, sources; /* elements of JSON arrays */
} AuditReport;

AuditReport audit_report_new(Arena *arena);
void audit_report_batch(AuditReport *report, const Audit *a, const AuditBatch *batch);
/* Kafka has deleted the partition's records before that offset and time; an unset time means all of them. */
void audit_report_expired(AuditReport *report, const Audit *a, int32_t partition, int64_t offset, WallTime before);
void audit_report_source(AuditReport *report, const Audit *a, Text error);
void audit_report_write(const AuditReport *report, JsonWriter *w); /* members of an open object */

static inline bool audit_report_has_losses(const AuditReport *report)
{
        return report->outcomes[AUDIT_MISSING] > 0 || report->expired_unread > 0;
}

const char *audit_reason_name(AuditReason reason);
const char *audit_reason_cause(AuditReason reason);
