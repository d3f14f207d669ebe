/* told.h - an act that another system tells in a record: a door of the desk at which nobody waits for the answer.
 * Owns:    nothing: all that it gives is in the arena.
 * Errors:  the reason why it cannot be read, for who runs that system. */
#pragma once

#include "desk/tasks.h"
#include "store/dead_letters.h"

/* {"case": 12, "act": "contact", "by": "ana", "result": "spoke", ...}. Without a key of its own the record's place is
 * one: it is done once, however often it is read. NULL: *ret is what it tells;
 * else it has a door and nothing more. */
const char *told_read(const Desk *desk, const DeadLetterRow *record, Arena *arena, Act *ret);
