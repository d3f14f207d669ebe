/* resend.h - sends staff's case messages again after an outage that outlasted channel.give_up.
 * Such a message fails like any other, but keeps OBSTACLE_OUTAGE. jobs/resend.c queues it again when its channel works.
 * Errors:  negative errno from the store.
 * Called:  inside a transaction. */
#pragma once

#include "txn/txn.h"

enum {
        RESEND_DAYS = 14 /* how long after its failure a message is still sent again */
};

/* While failed messages wait for their channel, they are checked this often. */
#define RESEND_INTERVAL span_times(SPAN_MINUTE, 30)

static inline bool delivery_awaits_resend(const Delivery *row)
{
        return row->state == DELIVERY_FAILED && row->obstacle == OBSTACLE_OUTAGE;
}

/* Decides whether a message whose retries have run out will be sent again, and sets its obstacle accordingly. Call it
 * before the failure is recorded as a problem. The caller stores the row. */
int resend_plan(Txn *tx, Delivery *row, const Channel *channel) MUST_CHECK;

/* Queues a message that awaits resending, unless a later one has replaced it or it is obsolete. Returns 1 if it was
 * queued, and otherwise 0. */
int resend_enqueue(Txn *tx, Delivery *row) MUST_CHECK;

/* Has the waiting messages, if any, checked at once, because a channel works again. Returns 1 if any may wait. */
int resend_wake(Txn *tx) MUST_CHECK;

/* The stored time of the next check; unset if no message waits. */
int resend_due_load(Txn *tx, WallTime *ret) MUST_CHECK;
int resend_due_save(Txn *tx, WallTime at) MUST_CHECK;
