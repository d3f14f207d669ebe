/* future_time.h - parses a future time for all commands, forms and scenarios. Pure.
 *     a span from now    "2d", "2 hours", "90m", "in 2h"
 *     a time             "15:00", "Fri 3pm", "Fri 14h30", "2026-11-20 15:10", "2026-11-20T15:10:00+01:00"
 *     a day              "Friday", "tomorrow", "2026-11-20"
 * "2h" and "1h30" on their own are spans in English, and times of day in French and Portuguese.
 * They are refused as ambiguous. */
#pragma once

#include "base/arena.h"
#include "values/calendar.h"

typedef struct TimeContext {
        const Zone *zone;
        WallTime now;
        WallTime after; /* "Fri" and "15:00" mean the next such time after this one; if unset, after now. */
} TimeContext;

typedef struct FutureTime {
        WallTime at; /* The time, or the start of the day if only a day was given. It may be in the past. */
        int64_t day; /* The day as written, or else the day of `at` in the context's zone. */
        bool is_day, is_weekday, is_span;
        bool has_offset;
} FutureTime;

/* Returns NULL on success, or an error that is worded to follow the quoted text: "is ambiguous; ...". */
const char *future_time_read(Text text, const TimeContext *context, Arena *arena, FutureTime *ret);
