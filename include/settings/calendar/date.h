/* date.h - a day in a table or on the command line, with a message if it cannot be read. Pure. */
#pragma once

#include "base/arena.h"
#include "values/datetime.h"

/* Any form of datetime.h. NULL, or the end of a sentence that says what is wrong and how to write it. */
const char *date_read(Text text, DateOrder order, Arena *arena, DateTime *ret);

/* Only the day, as days since 1970. A time of day other than its start or end is an error. */
const char *date_parse(Text text, Arena *arena, int64_t *ret_days);

/* No time, 00:00 or 23:59: how exports write whole days. */
bool date_is_whole_day(const DateTime *t);

/* "31.12.99" as a last day stands for "no end", not for 1999. */
void date_fix_open_end(DateTime *t);

/* The instant at which a period begins or ends. A whole day is included. */
WallTime date_bound(DateTime t, bool is_end, const Zone *zone);
