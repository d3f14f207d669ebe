/* auditor.h - runs audits: reads a period from Kafka with a consumer of its own, and passes it to audit/audit.h in batches.
 * Owns:    a queue of requests, of which one runs at a time, and that one's Kafka client.
 * Errors:  in the report. A source that cannot be read does not stop the others.
 * Called:  from the loop thread. */
#pragma once

#include "audit/report.h"
#include "intake/feed.h"

typedef struct Auditor Auditor;

typedef struct AuditParameters {
        Text source; /* absent: all */
        AuditScope scope;
        bool repairs;
} AuditParameters;

/* The caller keeps it until done is called. */
typedef struct AuditRequest AuditRequest;
struct AuditRequest {
        AuditParameters parameters;
        Arena *arena;
        void (*done)(void *userdata);
        void *userdata;

        /* out */
        size_t progress; /* records read */
        AuditReport report;

        AuditRequest *next;
};

/* changed: the stored findings may have; it is expected to ask the reader for them. */
Auditor *auditor_new(Feed *feed, ScoreDetector detect_scores, void (*changed)(void *userdata), void *userdata);
Auditor *auditor_free(Auditor *auditor); /* after the threads have ended; no request is completed */
void auditor_submit(Auditor *auditor, AuditRequest *request);
/* Reports a change, and calls done after that has been read, so that `status` agrees with a command that has returned. */
void auditor_publish(Auditor *auditor, void (*done)(void *userdata), void *userdata);
void auditor_tick(Auditor *auditor); /* each second */
bool auditor_is_busy(const Auditor *auditor);
