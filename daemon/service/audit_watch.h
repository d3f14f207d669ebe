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
        Config *const *config; /* points to the active configuration */
        Feed *feed;
        Committer *committer;
        Viewer *viewer;
        Auditor *auditor;

        /* `summary` is the last one loaded. `loading` lists those being loaded, in the order in which the reader
         * completes them. */
        AuditSummary *summary, *loading;
        atomic_bool needs_config_record; /* set by the writer if audit_record_config() fails */
        AuditRequest request; /* the automatic audit's request; its arena is NULL if none is running */
        int64_t discontinuity; /* the number of the newest discontinuity that the running or last automatic audit covers */
        MonoTime started_at, retry_at, recheck_at;
        Span backoff;
        bool is_requested; /* an audit is due now */
        int64_t replays; /* the feed's count of replays at the last tick */
        struct {
                Arena *arena; /* holds the items while they are being stored; otherwise NULL */
                OffsetMark *items;
                size_t count;
                int64_t offset_sum;
                WallTime at;
        } marks; /* the latest sample of the partitions' end offsets */
} AuditWatch;

void audit_watch_start(AuditWatch *w); /* call it once config, feed, committer and viewer are set */
void audit_watch_end(AuditWatch *w);   /* frees everything; call it after the threads have ended */
void audit_watch_configure(AuditWatch *w); /* records a newly active configuration in the rule history */
void audit_watch_poll(AuditWatch *w);      /* starts reloading the findings from the database */
void audit_watch_tick(AuditWatch *w);      /* call it every second */

/* Adds the problems that follow from one source's audit findings to the list. */
void source_findings_problems(const SourceFindings *s, const Config *config, WallTime now, Problems *list);
void audit_watch_add_problems(const AuditWatch *w, Problems *list);
/* Returns an empty list whose `stored` rows are the open problems in the database. The rows are valid until the
 * findings are reloaded. */
Problems audit_watch_empty_problem_list(const AuditWatch *w, Arena *arena);
WallTime audit_watch_dismissed_at(const AuditWatch *w, Text source);
bool audit_watch_html_warning_is_dismissed(const AuditWatch *w, Text channel, Arena *scratch);
void audit_watch_status(const AuditWatch *w, JsonWriter *json); /* writes the member "audit" of the open JSON object */
void audit_watch_metrics(const AuditWatch *w, Metrics *metrics);
