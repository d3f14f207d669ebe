/* audit.h - what audits have found, what they need to know about the past, and the hourly funnel counts.
 * None of it is customer data: a response is named by its Kafka offset or by a keyed hash.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "math/tally.h"
#include "store/responses.h"

/* The audits of one source. */
typedef struct AuditRow {
        Text source;
        WallTime configured_at; /* when the source was first loaded */
        WallTime audited_at;    /* the start of the last audit that left no hole after the one before */
        WallTime resume_at;     /* the next one must reach back to here */
        WallTime dismissed_at;
        int32_t warnings, dismissed; /* a bit for each AuditSign: those that hold, and those that are intended */
        Text warning;                /* describes the ones that hold and are not dismissed */
        Text error;                  /* why the last audit was incomplete */
        Text topic;                  /* absent: the source's removal was dismissed */
        int64_t settings;            /* a hash of what classifies its records; 0: not known */
        WallTime changed_at;         /* of those settings, until an audit has looked back */
        WallTime learnt_at;          /* when an audit last added to its ShareRows */
} AuditRow;
int store_audit_add(Store *store, Text source, WallTime now) MUST_CHECK; /* unless it has a row */
int store_audit_load(Store *store, Text source, Arena *arena, AuditRow *ret) MUST_CHECK; /* -ENOENT */
int store_audit_save(Store *store, const AuditRow *row) MUST_CHECK;
int store_audits(Store *store, Arena *arena, AuditRow **ret_rows) MUST_CHECK;

/* How often a sign is seen in a source. */
typedef struct ShareRow {
        Text source;
        int32_t sign;            /* AuditSign */
        int64_t count, base;     /* on normal days; older ones weigh less */
        int32_t found, accepted; /* per mille: what a dismissal would accept, and what one has */
        WallTime accepted_at;    /* when that was last seen */
        int64_t hours;           /* in which the count was seen, weighted likewise */
        int64_t kinds, accepted_kinds; /* a bit for each AuditItem.kind: seen on normal days; dismissed as intended */
        int64_t raised_kinds, raised_count; /* while it is a warning: the records behind it, and their period */
        WallTime raised_from, raised_until;
} ShareRow;
int store_share_save(Store *store, const ShareRow *row) MUST_CHECK;
int store_shares(Store *store, Text source, Arena *arena, ShareRow **ret_rows) MUST_CHECK;
int store_shares_reject(Store *store, Text source) MUST_CHECK; /* nothing is accepted any more */

/* Records before dismissed_to were seen by an audit whose warnings were dismissed. */
typedef struct AuditOffset {
        Text topic;
        int32_t partition, log;
        int64_t audited_to, dismissed_to;
} AuditOffset;
int store_audit_offset_advance(Store *store, const AuditOffset *row) MUST_CHECK; /* only audited_to */
int store_audit_offsets(Store *store, Text topic, Arena *arena, AuditOffset **ret_rows) MUST_CHECK;
int store_warnings_dismiss(Store *store, const AuditRow *source, WallTime now) MUST_CHECK; /* in both tables */

/* Where a partition ended at some time. */
typedef struct OffsetMark {
        Text topic;
        int32_t partition;
        WallTime at;
        int64_t next_offset;
} OffsetMark;
/* Of the partition's marks before `expired`, only the newest is kept. */
int store_offset_mark_add(Store *store, const OffsetMark *mark, WallTime expired) MUST_CHECK;
/* For each partition the last one up to that time, or else its first. */
int store_offset_marks(Store *store, Text topic, WallTime at, Arena *arena, OffsetMark **ret_rows) MUST_CHECK;
/* For each partition, the lowest offset of the responses that were stored since then and were not too old. Scans them. */
int store_first_offsets(Store *store, Text topic, WallTime since, Span max_age, Arena *arena,
                        OffsetMark **ret_rows) MUST_CHECK;
int store_source_day_add(Store *store, Text source, int64_t day, int64_t records, int64_t expired_day) MUST_CHECK;
int store_source_days(Store *store, Text source, Arena *arena, Tally **ret_rows) MUST_CHECK; /* newest first */

typedef enum FindingState {
        FINDING_NEW,
        FINDING_REPORTED, /* to the operators */
        FINDING_DISMISSED,
} FindingState;

/* A missing response. The key is its source and its place, without topic and log but with the record's time. */
typedef struct FindingRow {
        Text source;
        Place place;
        int32_t reason; /* AuditReason */
        FindingState state;
} FindingRow;
int store_finding_add(Store *store, const FindingRow *row) MUST_CHECK;
int store_finding_remove(Store *store, const FindingRow *row) MUST_CHECK;
/* Of one partition, both offsets included. */
int store_findings(Store *store, Text source, const Place *first, const Place *last, Arena *arena,
                   FindingRow **ret_rows) MUST_CHECK;
/* Moves a source's findings that are in an earlier state to this one, and returns how many. */
int store_findings_advance(Store *store, Text source, FindingState state) MUST_CHECK;

typedef struct OpenFindings {
        int64_t count;
        WallTime oldest; /* the time of its record */
} OpenFindings;
int store_findings_open(Store *store, Text source, Arena *arena, OpenFindings *ret) MUST_CHECK;

/* The settings that decide whether a response opens a case, as JSON; see audit/history.c. */
typedef struct RuleHistoryRow {
        WallTime since;
        Text settings;
} RuleHistoryRow;
int store_rule_history_add(Store *store, const RuleHistoryRow *row) MUST_CHECK;
int store_rule_history(Store *store, size_t limit, Arena *arena, RuleHistoryRow **ret_rows) MUST_CHECK; /* newest first */

/* A partial response that was no longer flagged when it settled leaves only its id_mark() and the time of its last record. */
int store_discarded_add(Store *store, Text mark, WallTime record_time) MUST_CHECK;
int store_discarded_at(Store *store, Text mark, WallTime *ret) MUST_CHECK; /* unset: it was not */

/* The gaps and dead letters that cover a place. */
typedef struct RecordTrace {
        int64_t gaps, letters, dismissed_letters;
} RecordTrace;
int store_record_trace(Store *store, const Place *place, Arena *arena, RecordTrace *ret) MUST_CHECK;
int store_response_at(Store *store, const Place *place, Arena *arena, ResponseRow *ret) MUST_CHECK; /* -ENOENT */
/* Offsets of a topic that were found since then to have expired unread. */
int store_expired_count(Store *store, Text topic, WallTime since, int64_t *ret) MUST_CHECK;

typedef struct FunnelRow {
        Text stage;
        int64_t count;
} FunnelRow;
/* Both keep to the last 24 hours, rounded up to whole hours. */
int store_funnel_add(Store *store, const FunnelRow *row, WallTime now) MUST_CHECK;
int store_funnel(Store *store, WallTime now, Arena *arena, FunnelRow **ret_rows) MUST_CHECK;
