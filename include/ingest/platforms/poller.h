/* poller.h - polls the survey platforms, and produces each new or changed item to its source's topic. An item is recorded,
 * and the cursor moves, only after Kafka's acknowledgement. So a crash can repeat items but never skips one, and the
 * consumer recognises a repeat by its ID. Of several instances one polls; its state is in the database, for all to report.
 * Owns:    a Kafka producer, and one thread per polled source, so that a slow platform delays no other.
 * Called:  from the loop thread. */
#pragma once

#include "intake/feed.h"
#include "runtime/committer.h"
#include "runtime/viewer.h"

typedef struct Poller Poller;

/* `kafka` and `config` must outlive the poller; see producer_new(). */
Poller *poller_new(sd_event *event, const KafkaConfig *kafka, Config *const *config, Feed *feed, Committer *committer,
                   Viewer *viewer);
void poller_tick(Poller *poller); /* call it every second */
void poller_cancel(Poller *poller); /* call it at shutdown; no further step of a poll begins */
/* Stops the threads and frees the poller, which may be NULL. Call it after the committer and the viewer have
 * stopped. Returns false if a thread did not end in time. */
bool poller_stop(Poller *poller, Span timeout);
