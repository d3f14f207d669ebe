/* datetime.h - parses dates and times as people, spreadsheets and other programs write them. All functions are pure. */
#pragma once

#include "values/calendar.h"

/* How to read 03/04/2026 and 03-04-2026. A date with dots always starts with the day. The values can be ORed. */
typedef enum DateOrder {
        DATE_ORDER_UNKNOWN,
        DATE_ORDER_DAY_FIRST,
        DATE_ORDER_MONTH_FIRST,
        DATE_ORDER_MIXED, /* The file uses both orders. Parsing treats this like DATE_ORDER_UNKNOWN. */
} DateOrder;

typedef struct DateTime {
        Civil civil;
        bool has_time, has_offset;
        bool has_short_year; /* The year had two digits. As in POSIX, 69 to 99 mean 1969 to 1999. */
        int32_t offset_seconds;
} DateTime;

/* Parses ISO 8601, RFC 5322, "31.12.26", "12/31/2026 5:07 PM", "29 Jan 2026", "3 de marzo de 2026", or a
 * spreadsheet's serial day number. Returns false if the text is not a date, or if day and month are ambiguous and
 * `order` does not decide. */
bool datetime_parse(Text text, DateOrder order, DateTime *ret);

/* Like datetime_parse(), but skips an unknown time zone after the time ("CST", "America/Chicago"). This is for
 * exports, in which the day as written matters and there is no other time to fall back on. */
bool datetime_parse_skipping_unknown_zone(Text text, DateOrder order, DateTime *ret);

/* Returns the only order in which the text is a valid date (month first for 12/31/2026), or DATE_ORDER_UNKNOWN. */
DateOrder datetime_order(Text text);

/* Returns the date as written, ignoring any offset, in days since 1970. */
int64_t datetime_day(const DateTime *t);
/* Converts t to an instant, using `zone` only if t has no UTC offset. */
WallTime datetime_instant(const DateTime *t, const Zone *zone);

typedef struct TimeOfDay {
        int hour, minute, second, microsecond; /* The parser does not check their ranges. */
        bool has_meridiem;
        bool is_bare; /* The text was only an hour, such as "9". */
} TimeOfDay;

/* Parses a time at the start of *rest and advances past it: "17:07", "17:07:00.5", "17.07", "17h07", "1707", "5 pm"
 * or "17". Returns false, leaving *rest unchanged, if there is none. */
bool time_of_day_take(Text *rest, TimeOfDay *ret);
