/* rate.h - a sliding-window rate limit: at most so many messages in any window.
 * A message counts from when it is handed out ("pending") until one window after its result. */
#pragma once

#include "base/json.h"

/* A zeroed RateWindow has no limit. */
typedef struct RateWindow {
        Span window;
        size_t capacity, oldest;
        WallTime *sent; /* a ring buffer with the times of the latest results; owned */
} RateWindow;

/* Sets the limit, keeping the latest recorded times. messages = 0 removes the limit and frees the ring. */
void rate_configure(RateWindow *rate, size_t messages, Span window);
void rate_record(RateWindow *rate, WallTime now);

/* Returns when one more message may be handed out, or WALL_NEVER if pending messages fill the limit until a result
 * arrives. */
WallTime rate_free_at(const RateWindow *rate, size_t pending);
/* Returns how many more messages may be handed out now, or SIZE_MAX if there is no limit. */
size_t rate_room(const RateWindow *rate, size_t pending, WallTime now);

/* Like rate_free_at() and rate_room(), but the results in `other` count too. Both must have a limit, and the same
 * window. */
WallTime rate_shared_free_at(const RateWindow *rate, const RateWindow *other, size_t pending);
size_t rate_shared_room(const RateWindow *rate, const RateWindow *other, size_t pending, WallTime now);

/* Shifts the recorded times after a step of the wall clock. */
void rate_shift(RateWindow *rate, Span by);
/* Writes the recorded times, for other instances, as the member "sent" of the open JSON object. */
void rate_write(const RateWindow *rate, JsonWriter *w);
void rate_read(RateWindow *rate, const JsonValue *object);
