/* state.h - what the outbox keeps between transactions: the rows in flight, and the failures that operators know of. */
#pragma once

#include "txn/txn.h"

typedef struct Outbox Outbox;

Outbox *outbox_new(void);
Outbox *outbox_free(Outbox *outbox);
int outbox_reload(Session *session, unsigned stale) MUST_CHECK;
int outbox_poll(Txn *tx) MUST_CHECK; /* asks the database when each channel has a row due */

void outbox_hand_over(Txn *tx, Delivery *d); /* to the event loop, once the transaction commits */
void outbox_committed(Txn *tx);
void outbox_rolled_back(Txn *tx);
/* On any instance, including what this transaction hands over. */
bool outbox_is_in_flight(const Txn *tx, int64_t row);
bool outbox_is_idle(const Txn *tx);

/* False: no problem is open that an accepted delivery could end. */
void outbox_set_has_problems(Outbox *outbox, bool has_problems);
bool outbox_has_problems(const Outbox *outbox);

/* Messages to customers wait at the start until it is known whether the database was restored. */
void outbox_set_restore_check(Outbox *outbox, bool is_pending);
bool outbox_awaits_restore_check(const Outbox *outbox);
