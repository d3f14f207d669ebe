/* state.h - holds the outbox's memory between transactions: which deliveries are in flight, and whether a delivery
 * problem is open. */
#pragma once

#include "txn/txn.h"

typedef struct Outbox Outbox;

Outbox *outbox_new(void);
Outbox *outbox_free(Outbox *outbox);
int outbox_reload(Session *session, unsigned stale) MUST_CHECK;
int outbox_poll(Txn *tx) MUST_CHECK; /* Queries when each channel's next delivery is due. */

void outbox_add_to_batch_result(Txn *tx, Delivery *d); /* Adds the delivery to those that the event loop gets after the commit. */
void outbox_committed(Txn *tx);
void outbox_rolled_back(Txn *tx);
/* Returns whether any instance is sending the delivery, or this transaction has handed it over. */
bool outbox_is_in_flight(const Txn *tx, int64_t row);
bool outbox_has_nothing_in_flight(const Txn *tx);

/* The flag is false only if no problem is open that an accepted delivery could end, which saves a query for each
 * delivery. */
void outbox_set_may_have_problems(Outbox *outbox, bool has_problems);
bool outbox_may_have_problems(const Outbox *outbox);

/* After startup, messages to customers wait until it is known whether the database was restored from a backup. */
void outbox_set_awaits_restore_check(Outbox *outbox, bool is_pending);
bool outbox_awaits_restore_check(const Outbox *outbox);
