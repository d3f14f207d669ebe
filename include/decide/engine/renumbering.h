/* renumbering.h - updates the database when people's IDs change. The database stores Config.known_people of the
 * active configuration. If a person's key has another ID in the next configuration, the ID is replaced everywhere.
 * Nobody is notified.
 * Errors:  negative errno from the store.
 * Called:  by the writer. */
#pragma once

#include "txn/txn.h"

/* The caches that hold people's IDs. */
#define STALE_PERSON_IDS (STALE_ABSENCES | STALE_SILENCES | STALE_ADDRESSES | STALE_FAILURES)

/* Loads the stored Config.known_people. *ret is absent if nothing is stored yet. */
int renumbering_record(Store *store, Arena *arena, Text *ret) MUST_CHECK;
/* Replaces it with a record in which nobody's ID has changed. Call it inside a transaction. */
int renumbering_record_replace(Store *store, Text record) MUST_CHECK;

/* Replaces the changed IDs, records the changed email addresses, and stores the new list of people. Call it inside a
 * transaction, and reload STALE_ADDRESSES afterwards. Returns how many people were renamed. */
int renumbering_apply(Txn *tx, const Config *config) MUST_CHECK;
