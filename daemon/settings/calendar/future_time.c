#include "calendar/future_time.h"

#include "calendar/date.h"
#include "rules/policy.h"
#include "rules/timestamp.h"
#include "values/spelling.h"

/* Adds the missing unit of minutes: "1h30" becomes "1h30m". Any other text is returned unchanged. */
static Text minutes_unit_append(Text text, Arena *arena)
{
        const bool lacks_unit =
                text.len > 3 && text.data[text.len - 3] == 'h' && char_is_digit(text.data[text.len - 1]);
        return lacks_unit ? arena_join(arena, text, TEXT("m")) : text;
}

static bool span_parse(Text text, Span *ret)
{
        Delay delay;
        if (!delay_parse(text, false, false, &delay))
                return false;
        *ret = delay.span;
        return true;
}

static const char *ambiguity_text(Text text, Civil clock, Arena *arena)
{
        return arena_textf(arena,
                           "is ambiguous; write \"%02d:%02d\" for a time of day, or \"in " TEXT_F "\" for a duration",
                           clock.hour, clock.minute, TEXT_ARG(text))
                .data;
}

static const char *day_read(Text text, const Zone *zone, WallTime since, Arena *arena, FutureTime *ret)
{
        int64_t day;
        DateTime t;
        const bool is_named = day_said(text, zone_day(zone, since), true, &day);
        const char *fault = is_named ? NULL : date_parse(text, arena, &day);
        if (!fault)
                *ret = (FutureTime){ zone_day_begins(zone, MAX_OF(day, INT64_C(2))), day, .is_day = true,
                                     .is_weekday = is_named && weekday_parse(text, 0) >= 0 };
        else if (!datetime_parse(text, DATE_ORDER_DAY_FIRST, &t) && !datetime_parse(text, DATE_ORDER_MONTH_FIRST, &t))
                return "is neither a time, such as \"Fri 15:10\" or \"2026-11-20 15:10\", nor a duration, such as 2d "
                       "or \"2 hours\"";
        return fault;
}

/* Appends this year or the next to a date such as "15 Feb", whichever gives its next occurrence. Returns an absent
 * text if neither does, or if the text is not a date without a year. */
static Text missing_year_append(Text text, int64_t today, Arena *arena)
{
        const int year = civil_from_days(today).year;
        DateTime t;
        for (int i = 0; i < 2 && !datetime_parse(text, DATE_ORDER_DAY_FIRST, &t); i++) {
                const Text whole = arena_textf(arena, TEXT_F " %d", TEXT_ARG(text), year + i);
                if (datetime_parse(whole, DATE_ORDER_UNKNOWN, &t) && datetime_day(&t) >= today)
                        return whole;
        }
        return TEXT_NONE;
}

const char *future_time_read(Text text, const TimeContext *context, Arena *arena, FutureTime *ret)
{
        char buffer[PLAIN_BYTES];
        const Zone *zone = context->zone;
        const Text plain = spelling_plain(text, buffer), word = spelling_word(plain);
        const bool is_fixed = word.len > 0 && weekday_parse(word, 0) < 0; /* "tomorrow" counts from today */
        const WallTime since = wall_is_set(context->after) && !is_fixed ? context->after : context->now;
        Text lower = arena_lower(arena, plain);
        (void)text_scan(&lower, "in ");
        Span span;
        WallTime at;
        DateTime written;
        const bool may_be_span = span_parse(minutes_unit_append(lower, arena), &span);
        const bool may_be_time = timestamp_said(plain, zone, since, true, &at);
        if (!may_be_span && !may_be_time) {
                const Text dated =
                        missing_year_append(plain, zone_day(zone, wall_later(context->now, context->after)), arena);
                return dated.data ? future_time_read(dated, context, arena, ret)
                                  : day_read(plain, zone, since, arena, ret);
        }
        if (may_be_span && may_be_time)
                return ambiguity_text(plain, zone_local(zone, at), arena);
        FutureTime t = { .at = may_be_span ? wall_add(context->now, span) : at, .is_span = may_be_span };
        t.day = zone_day(zone, t.at);
        if (datetime_parse(plain, DATE_ORDER_UNKNOWN, &written)) {
                date_fix_open_end(&written);
                t.day = datetime_day(&written);
                t.has_offset = written.has_offset;
        }
        *ret = t;
        return NULL;
}
