#include "rules/response_age.h"

bool response_is_too_old_to_replay(const Source *source, WallTime given_at, WallTime now)
{
        return wall_before(wall_add(given_at, source->max_age), now);
}

bool response_is_too_old(const Source *source, ResponseTimes times)
{
        if (!response_is_too_old_to_replay(source, times.given_at, times.read_at))
                return false;
        if (!wall_is_set(times.arrived_at) || wall_before(times.arrived_at, times.history_ends_at))
                return true;

        const bool is_history = wall_before(times.given_at, times.history_ends_at);
        const Span limit = is_history ? source->max_age : source->max_delay;
        return wall_before(wall_add(times.given_at, limit), times.arrived_at);
}
