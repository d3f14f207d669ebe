/* reply_time.h - extracts the time of a call from a rep's reply: "yesterday 11:00", "I spoke to her on Monday at 3".
 * Every word up to the end of the time's clause must be understood, so "Spoke to her, the fitter came Monday 10:00"
 * gives no time. Pure. */
#pragma once

#include "base/arena.h"
#include "values/calendar.h"

typedef struct ReplyTime {
        WallTime at;       /* Unset if the reply gives no unambiguous time of a call. */
        bool is_mentioned; /* The reply mentions a time, even an incomplete one such as "yesterday". */
} ReplyTime;

/* Finds the time of the call in the text. customer is the customer's name, and may be absent. Days count back from
 * sent_at, in the writer's time zone. */
ReplyTime reply_time(Text text, Text customer, const Zone *zone, WallTime sent_at, Arena *arena);
