/* viewer.h - answers what only looks, on a thread of its own and over a connection of its own: it waits for no turn, and
 * no turn waits for it. Each question sees the store as it was at one moment; a long one is asked in steps, so that
 * others come in between.
 * Owns:    the thread, and its session.
 * Errors:  a store that is found damaged ends the loop with the next batch: see store_failure().
 * Called:  from the loop thread only. */
#pragma once

#include <systemd/sd-event.h>

#include "txn/batch.h"

typedef struct Viewer Viewer;

/* Before the turn thread has this turn. */
int viewer_new(sd_event *event, Session *session, Viewer **ret) MUST_CHECK;
/* False: the question under way did not end in time, and nothing was freed. To be stopped before the turn thread, whose
 * connection has to be the last. NULL: there is none. */
bool viewer_stop(Viewer *viewer, Span patience);

/* run gets that Session, under this configuration; done is called on the loop. */
void viewer_ask(Viewer *viewer, const Config *config, Call call);
