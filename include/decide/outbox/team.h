/* team.h - the notifications that a team channel does not get.
 * Errors:  those of the store.
 * Called:  inside a transaction. */
#pragma once

#include "outbox/outbox.h"

/* Stores a private message as dropped, because its recipient has only a team channel, and notifies the operators. */
int team_message_withhold(Txn *tx, Delivery *row) MUST_CHECK;
/* 1 if row->channel gets the same message for another member of the owning group, else 0. */
int team_message_is_duplicate(Txn *tx, const Delivery *row) MUST_CHECK;
