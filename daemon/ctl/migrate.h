/* migrate.h - `closedloopctl migrate-store`: the one verb that opens the database itself. Needs no daemon.
 * Errors:  as in sysexits, with words on standard error. */
#pragma once

#include "base/arena.h"
#include "desk/verb.h"

extern const Verb MIGRATE;

/* where: what -c says; words: what else stands behind the verb. */
int migrate_run(const char *where, const Text *words, size_t count, bool wants_json, Arena *arena);
