/* audit_watch.h - starts the automatic audits, and keeps what any instance's audits have found for `status` and the metrics.
 * Called:  from the loop thread. */
#pragma once

#include <stdatomic.h>

#include "intake/auditor.h"
#include "service/problem.h"
#include "store/due.h"

typedef struct SourceFindings {
        AuditRow row;
        OpenFindings open;
        CaseNumbers unnotified;
} SourceFindings;

typedef struct AuditSummary AuditSummary;

typedef struct AuditWatch {
        Config *const *config; /* the one in force */
        Feed *feed;
        Committer *committer;
        Viewer *viewer;
        Auditor *auditor;

        AuditSummary *summary, *loading; /* the latter is a list, in the order in which the reader completes them */
        atomic_bool needs_config_record; /* set by the writer if it fails */
        AuditRequest request; /* of the automatic audit; no arena: none is running */
        int64_t discontinuity; /* the newest that it covers, or covered */
        MonoTime started_at, retry_at, recheck_at;
        Span backoff;
        bool is_requested; /* an audit is due now */
        int64_t replays; /* of the feed, at the last tick */
        struct {
                Arena *arena; /* NULL: none are being stored */
                OffsetMark *items;
                size_t count;
                int64_t offset_sum;
                WallTime at;
        } marks; /* the last ones */
} AuditWatch;

void audit_watch_start(AuditWatch *w); /* once the first four members are set */
void audit_watch_end(AuditWatch *w);   /* after the threads have ended */
void audit_watch_configure(AuditWatch *w); /* another configuration has taken effect */
void audit_watch_poll(AuditWatch *w);      /* reads the findings again */
void audit_watch_tick(AuditWatch *w);      /* each second */

void source_findings_problems(const SourceFindings *s, const Config *config, WallTime now, Problems *list);
void audit_watch_problems(const AuditWatch *w, Problems *list);
Problems audit_watch_stored_problems(const AuditWatch *w, Arena *arena); /* a new list; valid until the next poll */
WallTime audit_watch_dismissed_at(const AuditWatch *w, Text source);
bool audit_watch_accepts_html(const AuditWatch *w, Text channel, Arena *scratch);
void audit_watch_status(const AuditWatch *w, JsonWriter *json); /* a member of an open object */
void audit_watch_metrics(const AuditWatch *w, Metrics *metrics);
