/* audit.h - what audits have found, what they need to know about the past, and the hourly funnel counts.
 * None of it is customer data: a response is named by its Kafka offset or by a keyed hash.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "math/tally.h"
#include "store/responses.h"

/* The audit state of one source. */
typedef struct AuditRow {
        Text source;
        WallTime configured_at; /* when the source was first loaded */
        WallTime audited_at;    /* The start of the last audit that left no gap after the previous one. */
        WallTime resume_at;     /* The next audit must cover the records from this time on. */
        WallTime dismissed_at;
        int32_t warnings, dismissed; /* A bit for each AuditSign: the active warnings, and those that were dismissed as intended. */
        Text warning;                /* The text of the active warnings that are not dismissed. */
        Text error;                  /* why the last audit was incomplete */
        Text topic;                  /* absent: the source's removal was dismissed */
        int64_t settings;            /* A hash of the settings that classify the source's records; 0: unknown. */
        WallTime changed_at;         /* When those settings changed; unset once an audit has checked the earlier records. */
        WallTime learnt_at;          /* when an audit last added to its ShareRows */
} AuditRow;
int store_audit_add_if_absent(Store *store, Text source, WallTime now) MUST_CHECK; /* Does nothing if the source has a row. */
int store_audit_load(Store *store, Text source, Arena *arena, AuditRow *ret) MUST_CHECK; /* -ENOENT */
int store_audit_save(Store *store, const AuditRow *row) MUST_CHECK;
int store_audits(Store *store, Arena *arena, AuditRow **ret_rows) MUST_CHECK;

/* The rate at which a warning sign (AuditSign) occurs among a source's records. */
typedef struct ShareRow {
        Text source;
        int32_t sign;            /* AuditSign */
        int64_t count, base;     /* Occurrences, and all records, on days without a warning. Older days weigh less. */
        int32_t found, accepted; /* Per mille: the rate that a dismissal would accept now, and the rate that one has accepted. */
        WallTime accepted_at;    /* when the accepted rate was last seen */
        int64_t hours;           /* the hours that `count` and `base` cover, weighted likewise */
        /* A bit for each AuditItem.kind that was seen on normal days, and for each that was dismissed as intended. */
        int64_t kinds, accepted_kinds;
        /* While a warning is active: the kinds and number of its records, and below, their period. */
        int64_t raised_kinds, raised_count;
        WallTime raised_from, raised_until;
} ShareRow;
int store_share_save(Store *store, const ShareRow *row) MUST_CHECK;
int store_shares(Store *store, Text source, Arena *arena, ShareRow **ret_rows) MUST_CHECK;
int store_shares_reset_accepted(Store *store, Text source) MUST_CHECK; /* Resets the source's accepted rates to zero. */

/* Records before dismissed_to were seen by an audit whose warnings were dismissed. */
typedef struct AuditOffset {
        Text topic;
        int32_t partition, log;
        int64_t audited_to, dismissed_to;
} AuditOffset;
int store_audited_offset_set(Store *store, const AuditOffset *row) MUST_CHECK; /* Adds the row, or updates only its audited_to. */
int store_audit_offsets(Store *store, Text topic, Arena *arena, AuditOffset **ret_rows) MUST_CHECK;
/* Accepts the source's current rates, and marks its audited offsets as dismissed. */
int store_warnings_dismiss(Store *store, const AuditRow *source, WallTime now) MUST_CHECK;

/* The end offset of a partition at a given time. */
typedef struct OffsetMark {
        Text topic;
        int32_t partition;
        WallTime at;
        int64_t next_offset;
} OffsetMark;
/* Adds the mark. Among the partition's marks before `expired`, only the newest is kept. */
int store_offset_mark_add(Store *store, const OffsetMark *mark, WallTime expired) MUST_CHECK;
/* Lists each partition's last mark up to `at` or, if there is none, its first mark. */
int store_offset_marks_up_to_or_first(Store *store, Text topic, WallTime at, Arena *arena, OffsetMark **ret_rows) MUST_CHECK;
/* Lists each partition's lowest offset among the responses that were stored since then and were not too old. This
 * scans the responses. */
int store_lowest_response_offsets(Store *store, Text topic, WallTime since, Span max_age, Arena *arena,
                                  OffsetMark **ret_rows) MUST_CHECK;
int store_source_day_add(Store *store, Text source, int64_t day, int64_t records, int64_t expired_day) MUST_CHECK;
int store_source_days(Store *store, Text source, Arena *arena, Tally **ret_rows) MUST_CHECK; /* newest first */

typedef enum FindingState {
        FINDING_NEW,
        FINDING_REPORTED, /* The operators have been notified. */
        FINDING_DISMISSED,
} FindingState;

/* A record whose response an audit found missing. The key is the source, partition, offset, item and record time. */
typedef struct FindingRow {
        Text source;
        Place place;
        int32_t reason; /* AuditReason */
        FindingState state;
} FindingRow;
int store_finding_add(Store *store, const FindingRow *row) MUST_CHECK;
int store_finding_remove(Store *store, const FindingRow *row) MUST_CHECK;
/* Lists the findings of one partition from `first` to `last`, inclusive. */
int store_findings(Store *store, Text source, const Place *first, const Place *last, Arena *arena,
                   FindingRow **ret_rows) MUST_CHECK;
/* Moves a source's findings that are in an earlier state to this one, and returns how many. */
int store_findings_advance(Store *store, Text source, FindingState state) MUST_CHECK;

typedef struct OpenFindings {
        int64_t count;
        WallTime oldest; /* the record time of the oldest finding */
} OpenFindings;
/* Counts the source's findings that are not dismissed. */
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
int store_discarded_record_time(Store *store, Text mark, WallTime *ret) MUST_CHECK; /* *ret is unset if it was not discarded. */

/* The gaps and dead letters that cover a place. */
typedef struct RecordTrace {
        int64_t gaps, letters, dismissed_letters;
} RecordTrace;
int store_gaps_and_dead_letters_count(Store *store, const Place *place, Arena *arena, RecordTrace *ret) MUST_CHECK;
int store_response_at(Store *store, const Place *place, Arena *arena, ResponseRow *ret) MUST_CHECK; /* -ENOENT */
/* Counts the topic's offsets that expired unread, in the gaps that were found since then. */
int store_expired_offsets_count(Store *store, Text topic, WallTime since, int64_t *ret) MUST_CHECK;

typedef struct FunnelRow {
        Text stage;
        int64_t count;
} FunnelRow;
/* The funnel counts cover the last 24 hours, rounded up to whole hours. Adding deletes older ones. */
int store_funnel_add(Store *store, const FunnelRow *row, WallTime now) MUST_CHECK;
int store_funnel_recent_stage_counts(Store *store, WallTime now, Arena *arena, FunnelRow **ret_rows) MUST_CHECK;
