/* sender.h - from the committer's batches to the receivers, and what became of each message back into the next batch.
 * Owns:    the notifier.
 * Errors:  in the log, and with the table of channels.
 * Called:  from the loop thread. */
#pragma once

#include "deliver/notifier.h"
#include "commands/tasks.h"
#include "runtime/committer.h"
#include "web/metrics.h"

typedef struct Sender Sender;

int sender_new(sd_event *event, Channels *channels, Committer *committer, Viewer *viewer, Metrics *metrics,
               Sender **ret) MUST_CHECK;
Sender *sender_free(Sender *sender);

/* How many messages may come of this batch. */
void sender_room(const Sender *sender, Batch *batch);
/* It is committed: its messages go out, as far as there are places. */
void sender_take(Sender *sender, Batch *batch);
bool sender_has_room(Sender *sender); /* for what comes of more records */
size_t sender_awaited(const Sender *sender); /* messages for whose places others wait; 0: nothing waits */
bool sender_is_idle(const Sender *sender); /* nothing is with a receiver */
/* of_customers: a sample of each message to the customer, up to the first that is refused. NULL, or why not. */
const char *sender_test(Sender *sender, const Config *config, Text channel, Text person, bool of_customers,
                        TestDone done, void *userdata);
/* For when the database cannot store it: each channel of an operator is tried once. */
void sender_notify_operators(Sender *sender, const Config *config, TextList operators, Text text);
void sender_tick(Sender *sender); /* each second */
void sender_stop(Sender *sender); /* nothing more goes out */
