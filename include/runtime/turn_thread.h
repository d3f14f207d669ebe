/* turn_thread.h - runs turns, so that neither an fsync nor a slow database holds up a heartbeat, a page or a webhook. One
 * batch is under way at a time; the next gathers meanwhile.
 * Owns:    the thread and the Turn.
 * Called:  from the loop thread. */
#pragma once

#include "base/job_thread.h"
#include "engine/engine.h"

typedef struct TurnThread TurnThread;

/* Takes the turn over, unless it fails. back gets each batch, on the loop. */
int turn_thread_new(sd_event *event, Turn *turn, void (*back)(void *userdata, Batch *batch), void *userdata,
                    TurnThread **ret) MUST_CHECK;
/* As job_thread_stop(); the database rolls back what was not committed. */
bool turn_thread_stop(TurnThread *thread, Span patience);

bool turn_thread_is_idle(const TurnThread *thread);
void turn_thread_submit(TurnThread *thread, Batch *batch); /* only when idle; lent until it is back */
