/* subscriber.h - downloads the configured absence calendars one after the other, and passes their absences to the
 * writer. If a calendar cannot be read, its last good copy stays in use. The first failure is logged, and operators
 * are notified of the fourth in a row.
 * Owns:    a thread, started for the first download, so that a hanging server cannot delay the worker thread's Kafka
 *          requests.
 * Called:  from the event loop. */
#pragma once

#include "runtime/committer.h"

typedef struct Subscriber Subscriber;

Subscriber *subscriber_new(sd_event *event, Committer *committer);
/* Starts the downloads if they are due or the configuration has changed. Call it every second. */
void subscriber_tick(Subscriber *s, const Config *config);
/* Stops the thread and frees s, or returns false after the timeout `patience`. Call it after committer_stop(). */
bool subscriber_stop(Subscriber *s, Span patience);
