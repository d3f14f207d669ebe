/* rate.h - a sliding-window rate limit: at most so many messages in any window.
 * A message counts from when it is handed out ("pending") until one window after its result. */
#pragma once

#include "base/json.h"

/* Zeroed: no limit. */
typedef struct RateWindow {
        Span window;
        size_t capacity, oldest;
        WallTime *sent; /* a ring of the latest results; owned */
} RateWindow;

/* Keeps the latest results. messages = 0 removes the limit and frees the ring. */
void rate_configure(RateWindow *rate, size_t messages, Span window);
void rate_record(RateWindow *rate, WallTime now);

/* When one more message may be handed out. WALL_NEVER: not before a result arrives. */
WallTime rate_free_at(const RateWindow *rate, size_t pending);
size_t rate_room(const RateWindow *rate, size_t pending, WallTime now);

/* The same if the results in `other` count too. Both must have a limit, and the same window. */
WallTime rate_shared_free_at(const RateWindow *rate, const RateWindow *other, size_t pending);
size_t rate_shared_room(const RateWindow *rate, const RateWindow *other, size_t pending, WallTime now);

/* The wall clock was stepped. */
void rate_shift(RateWindow *rate, Span by);
/* For other instances: a member of the object that is open in the writer. */
void rate_write(const RateWindow *rate, JsonWriter *w);
void rate_read(RateWindow *rate, const JsonValue *object);
