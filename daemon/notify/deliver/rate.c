#include "rate.h"

#include <stdlib.h>

/* Returns a recorded time; index 0 is the oldest. */
static WallTime sent_at(const RateWindow *rate, size_t index)
{
        return rate->sent[(rate->oldest + index) % rate->capacity];
}

void rate_record(RateWindow *rate, WallTime now)
{
        if (rate->capacity == 0)
                return;
        rate->sent[rate->oldest] = now;
        rate->oldest = (rate->oldest + 1) % rate->capacity;
}

void rate_configure(RateWindow *rate, size_t messages, Span window)
{
        const RateWindow previous = *rate;
        *rate = (RateWindow){ .window = window, .capacity = messages };
        if (messages > 0) {
                rate->sent = calloc(messages, sizeof(WallTime));
                must(rate->sent != NULL);
        }
        for (size_t i = 0; i < previous.capacity; i++)
                rate_record(rate, sent_at(&previous, i));
        free(previous.sent);
}

WallTime rate_free_at(const RateWindow *rate, size_t pending)
{
        if (rate->capacity == 0)
                return WALL_NONE;
        return pending < rate->capacity ? wall_add(sent_at(rate, pending), rate->window) : WALL_NEVER;
}

size_t rate_room(const RateWindow *rate, size_t pending, WallTime now)
{
        if (rate->capacity == 0)
                return SIZE_MAX;
        size_t room = 0;
        while (pending + room < rate->capacity && !wall_before(now, rate_free_at(rate, pending + room)))
                room++;
        return room;
}

/* Merges both rings, newest first, to find the result that must leave the window before another message fits. */
WallTime rate_shared_free_at(const RateWindow *rate, const RateWindow *other, size_t pending)
{
        WallTime at = WALL_NEVER;
        for (size_t own = rate->capacity, others = other->capacity; pending < rate->capacity; pending++) {
                const bool is_others = others > 0 && wall_before(sent_at(rate, own - 1), sent_at(other, others - 1));
                at = wall_add(is_others ? sent_at(other, --others) : sent_at(rate, --own), rate->window);
        }
        return at;
}

size_t rate_shared_room(const RateWindow *rate, const RateWindow *other, size_t pending, WallTime now)
{
        const size_t room = rate_room(rate, pending, now), taken = other->capacity - rate_room(other, 0, now);
        return room - MIN_OF(taken, room);
}

void rate_shift(RateWindow *rate, Span by)
{
        for (size_t i = 0; i < rate->capacity; i++)
                if (wall_is_set(rate->sent[i]))
                        rate->sent[i] = wall_add(rate->sent[i], by);
}

void rate_write(const RateWindow *rate, JsonWriter *w)
{
        if (rate->capacity == 0)
                return;
        json_field_open(w, "sent", '[');
        for (size_t i = 0; i < rate->capacity; i++)
                json_put_integer(w, sent_at(rate, i).us);
        json_close(w, ']');
}

/* Adds the times from rate_write() that are newer than all times in the ring. */
void rate_read(RateWindow *rate, const JsonValue *object)
{
        if (rate->capacity == 0)
                return;
        WallTime newest = sent_at(rate, rate->capacity - 1), at;
        for (JsonWalk walk = json_walk(json_get(object, TEXT("sent"))); json_next(&walk);)
                if (json_integer(walk.value, &at.us) && wall_before(newest, at))
                        rate_record(rate, at);
}
