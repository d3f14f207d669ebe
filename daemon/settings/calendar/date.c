#include "calendar/date.h"

static const char *iso_text(Arena *arena, const DateTime *t)
{
        return arena_textf(arena, "%04d-%02d-%02d", t->civil.year, t->civil.month, t->civil.day).data;
}

const char *date_read(Text text, DateOrder order, Arena *arena, DateTime *ret)
{
        DateTime a, b;
        if (datetime_parse(text, order, ret))
                return NULL;
        if (datetime_order(text) != DATE_ORDER_UNKNOWN)
                return "contradicts the date_order option";
        if (datetime_parse(text, DATE_ORDER_DAY_FIRST, &a) && datetime_parse(text, DATE_ORDER_MONTH_FIRST, &b))
                return arena_textf(arena, "is ambiguous; write it as %s or %s (for CSV files, you can set date_order instead)",
                                   iso_text(arena, &a), iso_text(arena, &b))
                        .data;
        return "is not a valid date; use the format 2026-01-31";
}

bool date_is_whole_day(const DateTime *t)
{
        int minute = t->civil.hour * 60 + t->civil.minute;
        return minute == 0 || minute == 24 * 60 - 1;
}

void date_fix_open_end(DateTime *t)
{
        if (t->has_short_year && datetime_day(t) == civil_days(1999, 12, 31))
                t->civil.year = 2099;
}

const char *date_parse(Text text, Arena *arena, int64_t *ret_days)
{
        DateTime t;
        const char *fault = date_read(text, DATE_ORDER_UNKNOWN, arena, &t);
        if (fault)
                return fault;
        if (!date_is_whole_day(&t))
                return "includes a time of day; give only the date";
        date_fix_open_end(&t);
        *ret_days = datetime_day(&t);
        return NULL;
}

WallTime date_bound(DateTime t, bool is_end, const Zone *zone)
{
        if (is_end)
                date_fix_open_end(&t);
        const bool is_day = date_is_whole_day(&t) && (t.civil.hour == 0 ? t.offset_seconds == 0 : is_end && !t.has_offset);
        if (is_day || t.civil.year <= 1970)
                return zone_day_begins(zone, MAX_OF(datetime_day(&t), INT64_C(2)) + is_end);
        return datetime_instant(&t, zone);
}
