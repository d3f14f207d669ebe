/* timestamp.h - when an answer was given, as its source writes times.
 * Units:   WallTime; times without a zone are in the source's zone. September 2001 to 2200: anything else is no time of
 *          an answer. A number may count seconds, milliseconds, microseconds or nanoseconds: its size says which.
 * Errors:  a time that cannot be read is an answer (false).
 * Source:  ISO 8601 and the other forms of datetime.h; strptime of POSIX.1-2017 for patterns. */
#pragma once

#include "rules/field.h"

/* Numbers may be JSON numbers or texts that are numbers. */
bool timestamp_read(const Source *source, const JsonValue *value, WallTime *ret);

/* A record's own time, which should be milliseconds. False: that is no time, or more than a day ahead of `now`. */
bool timestamp_of_record(int64_t count, WallTime now, WallTime *ret);

/* As people say it by the clock of `zone`: "15:10" is today's, "Fri 15:10" of the last seven days; is_ahead: the next one.
 * Or a whole date and time. */
bool timestamp_said(Text text, const Zone *zone, WallTime now, bool is_ahead, WallTime *ret);

/* "yesterday", "today", "tomorrow", or a weekday: the last one up to today, or with is_ahead the next one from today. */
bool day_said(Text word, int64_t today, bool is_ahead, int64_t *ret);

/* %Y %y year · %m %b month (number, English name) · %d day · %H, or %I with %p, hour · %M %S · %f fraction of a second,
 * 1 to 9 digits · %z zone (Z, +hhmm, +hh:mm, +hh) · %% · a space: one or more · anything else: itself.
 * 0, or -EINVAL with *reterr filled: a letter that is none of these, or no year, month, day or hour. */
int timestamp_pattern_check(Text pattern, TextFault *reterr) MUST_CHECK;
bool timestamp_pattern_read(Text pattern, const Zone *zone, Text text, WallTime *ret);
