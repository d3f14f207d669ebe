/* viewer.h - runs what only reads, in two lanes. Each has its own thread and connection, so a case page never waits for a
 * report, and neither waits for the writer. A question sees one snapshot, with everything that this instance has committed.
 * Within a lane, questions are answered in order; long background work is asked in steps, so that others come in between.
 * Owns:    the threads, and their sessions.
 * Errors:  a store that is found damaged ends the loop with the next batch: see store_failure().
 * Called:  from the loop thread only. */
#pragma once

#include <systemd/sd-event.h>

#include "txn/batch.h"

typedef struct Viewer Viewer;

enum {
        VIEWER_CLIENTS_MAX = 16 /* in the long lane at once */
};

/* Before the turn thread has this turn. */
int viewer_new(sd_event *event, Session *session, Viewer **ret) MUST_CHECK;
/* False: a question under way did not end in time, and the process should end. To be stopped before the turn thread, whose
 * connection has to be the last. NULL: there is none. */
bool viewer_stop(Viewer *viewer, Span patience);

/* run gets a Session under this configuration; done is called on the loop. In the long lane, without limits. */
void viewer_ask(Viewer *viewer, const Config *config, Call call);
/* In the short lane: for what reads a bounded number of rows. */
void viewer_ask_short(Viewer *viewer, const Config *config, Call call);

/* Somebody who waits for a long read. Both functions get the call's userdata. */
typedef struct ViewerClient {
        bool (*has_left)(void *userdata);
        /* In place of done, perhaps at once. -EBUSY: too many wait; -ETIMEDOUT: after store.query_timeout; -ECANCELED: the
         * client has left. What run may have produced is incomplete. */
        void (*failed)(void *userdata, int error);
} ViewerClient;
void viewer_ask_for(Viewer *viewer, const Config *config, Call call, const ViewerClient *client); /* in the long lane */
