/* config_sync.h - keeps all instances on one configuration, which is stored in the database. Each instance offers
 * its own files. They take effect for all, in one transaction, once every running instance offers the same files. An
 * offer older than the last change does not count, so a machine that was off for a week cannot bring an old roster
 * back.
 * Owns:    a reference to this instance's own configuration.
 * Errors:  negative errno from the store; -ENOKEY if this instance cannot load the cluster's configuration, for
 *          example because it lacks a secret. */
#pragma once

#include "txn/txn.h"

typedef struct ConfigSync ConfigSync;

ConfigSync *config_sync_new(Arena *memory);
void config_sync_done(ConfigSync *sync);
/* Returns the configuration from this instance's own files; NULL unless the database is shared. */
const Config *config_sync_own(const ConfigSync *sync);
void config_sync_invalidate(ConfigSync *sync);
/* Returns whether the next transaction makes this instance's files the cluster's configuration. */
bool config_sync_will_enact(const ConfigSync *sync);
bool config_sync_is_stale(const ConfigSync *sync);

/* Offers `own` at startup, and sets *ret to a reference to the configuration to use. If own->rescued is set, `own`
 * is not offered. Call it outside a transaction. */
int config_sync_start(ConfigSync *sync, Txn *tx, Config *own, Config **ret, Text *reterr_message) MUST_CHECK;
/* Sets *ret to a reference to the cluster's configuration, which is `own` if the database has no other. */
int config_sync_load(Txn *tx, const Config *own, Config **ret, Text *reterr_message) MUST_CHECK;
int config_sync_offer(ConfigSync *sync, Txn *tx, const Config *own, Text *ret_awaited) MUST_CHECK;
/* Checks that the batch uses the cluster's configuration; call it before the batch decides anything. Returns
 * -EKEYEXPIRED if the cluster has switched to another one. */
int config_sync_check(ConfigSync *sync, Txn *tx) MUST_CHECK;
