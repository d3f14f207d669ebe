/* response_age.h - decides whether a response is too old to alert anybody.
 *
 * An import of old responses must not flood the reps, but a complaint that a stalled connector delivers late still needs
 * a call. So history and replays get the source's `max_age`, and everything else gets its longer `max_delay`. Time that
 * a response has waited in Kafka does not count. Pure. */
#pragma once

#include "rules/field.h"

typedef struct ResponseTimes {
        WallTime given_at;   /* when the customer submitted or edited the response */
        WallTime arrived_at; /* the earliest time at which it can have reached Kafka; unset in a replay */
        WallTime read_at;
        WallTime history_ends_at; /* the source's first start; unset if that is before all the other times */
} ResponseTimes;

bool response_is_too_old(const Source *source, ResponseTimes times);

/* The same for a response that is replayed now, or that a new source finds in its topic. */
bool response_is_too_old_to_replay(const Source *source, WallTime given_at, WallTime now);
