/* rehearse.h - `closedloopctl rehearse`: reads past answers, has them played by one configuration or two, and prints what
 * came of it. Needs no daemon.
 * Errors:  as in sysexits, with words on standard error. */
#pragma once

#include "base/arena.h"
#include "desk/verb.h"

extern const Verb REHEARSE;

/* where: what -c says; words: what else stands behind the verb. */
int rehearse_run(const char *where, const Text *words, size_t count, bool wants_json, Arena *arena);
