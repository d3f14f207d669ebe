/* auditor.h - runs audits: it reads a period from Kafka with a separate consumer, and passes the records to
 * audit/audit.h in batches.
 * Owns:    a queue of requests, which run one at a time, and the running request's Kafka client.
 * Errors:  are recorded in the report. A source that cannot be read does not stop the others.
 * Called:  from the loop thread. */
#pragma once

#include "audit/report.h"
#include "intake/feed.h"

typedef struct Auditor Auditor;

typedef struct AuditParameters {
        Text source; /* the source's name; if absent, all sources are audited */
        AuditScope scope;
        bool repairs;
} AuditParameters;

/* A request for an audit. The caller must keep it alive until done() is called. */
typedef struct AuditRequest AuditRequest;
struct AuditRequest {
        AuditParameters parameters;
        Arena *arena;
        void (*done)(void *userdata);
        void *userdata;

        /* Set by the auditor. */
        size_t progress; /* the number of records read so far */
        AuditReport report;

        AuditRequest *next;
};

/* changed() is called when the stored findings may have changed. It should queue a query on the reader to reload
 * them. */
Auditor *auditor_new(Feed *feed, ScoreDetector detect_scores, void (*changed)(void *userdata), void *userdata);
/* Call it after the threads have ended. Pending requests are dropped without calling their done(). */
Auditor *auditor_free(Auditor *auditor);
void auditor_submit(Auditor *auditor, AuditRequest *request);
/* Calls changed(), and then done() once the reader has reloaded the findings, so that `status` is up to date when a
 * command returns. */
void auditor_reload_findings(Auditor *auditor, void (*done)(void *userdata), void *userdata);
void auditor_tick(Auditor *auditor); /* call it every second */
bool auditor_is_busy(const Auditor *auditor);
