/* address_changes.h - records that a person's email address has changed, which ends their links (see
 * access/link_address.h), and sends them one list of their open work. Somebody's departure from a team channel is
 * recorded in the same way, as a change of that channel's address.
 * Errors:  negative errno from the store.
 * Called:  by the writer, inside a transaction. */
#pragma once

#include "base/json.h"
#include "txn/txn.h"

/* Compares the roster's addresses with the recorded changes or, for people who have none, with `previous`: an earlier
 * Config.known_people, or NULL. Does the same for the members of team channels. The caller must reload
 * STALE_ADDRESSES. */
int address_changes_record(Txn *tx, const Config *config, const JsonValue *previous) MUST_CHECK;

/* Records the changes that a dated row of people.csv has brought since the configuration was loaded. Then queues the
 * list for each change that has not been announced. */
int address_changes_follow(Txn *tx) MUST_CHECK;

/* Returns when the next dated row that lists a team channel begins, or WALL_NEVER. address_changes_follow() must run
 * then, because it notices only the departure of a member whom it has recorded. */
WallTime address_changes_next_joiner(const Config *config, WallTime after);
