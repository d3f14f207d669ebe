/* datetime.h - dates and times as people, spreadsheets and other programs write them. Pure. */
#pragma once

#include "values/calendar.h"

/* How to read 03/04/2026 and 03-04-2026. A date with dots always starts with the day. The values can be ORed. */
typedef enum DateOrder {
        DATE_ORDER_UNKNOWN,
        DATE_ORDER_DAY_FIRST,
        DATE_ORDER_MONTH_FIRST,
        DATE_ORDER_MIXED, /* a file that has both; read like unknown */
} DateOrder;

typedef struct DateTime {
        Civil civil;
        bool has_time, has_offset;
        bool has_short_year; /* 69 to 99 are 1969 to 1999, as in POSIX */
        int32_t offset_seconds;
} DateTime;

/* ISO 8601, RFC 5322, "31.12.26", "12/31/2026 5:07 PM", "29 Jan 2026", "3 de marzo de 2026", a spreadsheet's day number.
 * False if it is no date, or is ambiguous and the order is not known. */
bool datetime_parse(Text text, DateOrder order, DateTime *ret);

/* The same, but an unknown zone after the time ("CST", "America/Chicago") is skipped. This is for exports, in which the day
 * as written matters and there is no other time to fall back on. */
bool datetime_parse_any_zone(Text text, DateOrder order, DateTime *ret);

/* The order that this date proves, as 12/31/2026 does. */
DateOrder datetime_order(Text text);

int64_t datetime_day(const DateTime *t);                        /* as written, in days since 1970 */
WallTime datetime_instant(const DateTime *t, const Zone *zone); /* the zone applies if it has no offset */

typedef struct TimeOfDay {
        int hour, minute, second, microsecond; /* not range-checked */
        bool has_meridiem;
        bool is_bare; /* only a number, such as "9" */
} TimeOfDay;

/* Cuts "17:07", "17:07:00.5", "17.07", "17h07", "1707", "5 pm" or "17" off the text. */
bool time_of_day_take(Text *rest, TimeOfDay *ret);
