/* subscriber.h - fetches the calendars of absences, one after the other, and has stored what they say. Of one that cannot
 * be had, what it said last goes on; the log says so at once, operators hear of it the fourth time.
 * Owns:    a thread, from the first calendar on: a server that hangs must not hold up questions to Kafka on the worker.
 * Called:  from the loop thread. */
#pragma once

#include "runtime/committer.h"

typedef struct Subscriber Subscriber;

Subscriber *subscriber_new(sd_event *event, Committer *committer);
void subscriber_tick(Subscriber *s, const Config *config); /* each second; another configuration is a reason to fetch */
bool subscriber_stop(Subscriber *s, Span patience);        /* as job_thread_stop(), and after the committer's */
