/* viewer.h - runs read-only queries on two reader threads, the short lane and the long lane. Each has its own
 * connection, so a case page never waits for a report, and neither waits for the writer. A query sees one snapshot,
 * which has everything that this instance has committed. A lane runs its queries in order, so long background work
 * is submitted in steps.
 * Owns:    the threads and their sessions.
 * Errors:  if a reader finds the database damaged, the next batch ends the event loop: see store_failure().
 * Called:  from the event loop only. */
#pragma once

#include <systemd/sd-event.h>

#include "txn/batch.h"

typedef struct Viewer Viewer;

enum {
        VIEWER_CLIENTS_MAX = 16 /* the most clients that may wait for the long lane at once */
};

/* Call it before the writer thread takes over the session. */
int viewer_new(sd_event *event, Session *session, Viewer **ret) MUST_CHECK;
/* Stops the readers and frees the viewer, which may be NULL. Returns false if a running query did not end within the
 * timeout `patience`; the process should then exit. Call it before stopping the writer, whose connection must be
 * closed last. */
bool viewer_stop(Viewer *viewer, Span patience);

/* Queues a query in the long lane, without a timeout or a limit on the queue. call.run gets a Session with this
 * configuration, and call.done is called on the event loop. */
void viewer_ask(Viewer *viewer, const Config *config, Call call);
/* Queues a query in the short lane. Use it only for queries that read a bounded number of rows. */
void viewer_ask_short(Viewer *viewer, const Config *config, Call call);

/* Callbacks for a client that waits for a long query. Both get the call's userdata. */
typedef struct ViewerClient {
        bool (*has_left)(void *userdata);
        /* Called instead of call.done, possibly at once; any output of call.run is incomplete. The error is -EBUSY
         * if too many clients wait, -ETIMEDOUT after store.query_timeout, or -ECANCELED if the client has left. */
        void (*failed)(void *userdata, int error);
} ViewerClient;
/* Queues a client's query in the long lane, subject to the limits above. */
void viewer_ask_for(Viewer *viewer, const Config *config, Call call, const ViewerClient *client);
