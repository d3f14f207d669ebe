/* team.h - keeps private and duplicate notifications out of team channels.
 * Errors:  negative errno from the store.
 * Called:  inside a transaction. */
#pragma once

#include "outbox/outbox.h"

/* Stores a private message as dropped, because its recipient has only a team channel, and notifies the operators. */
int private_message_drop_and_report(Txn *tx, Delivery *row) MUST_CHECK;
/* Returns 1 if row->channel already gets the same message for another member of the owning group, 0 if not, or a
 * negative errno. */
int team_message_is_duplicate(Txn *tx, const Delivery *row) MUST_CHECK;
