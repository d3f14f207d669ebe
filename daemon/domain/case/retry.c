#include "case/retry.h"

enum {
        FIRST_SECONDS = 5,
        CAP_SECONDS = 1800,
        PAUSE_SECONDS_MAX = 300,
        RETRY_AFTER_SECONDS_MAX = 3600
};

static Span doubled(int times, int64_t seconds_max)
{
        return span_times(SPAN_SECOND, MIN_OF((int64_t)FIRST_SECONDS << MIN_OF(times, 20), seconds_max));
}

static int64_t jittered(int64_t us, uint64_t chance)
{
        uint64_t mixed = chance * 0x9e3779b97f4a7c15u;
        return us + us * ((int64_t)(mixed >> 33) % 4001 - 2000) / 10000;
}

Span retry_delay(int attempts, Span retry_after, uint64_t chance)
{
        must(attempts >= 1);
        int64_t us = jittered(doubled(attempts - 1, CAP_SECONDS).us, chance + (uint64_t)attempts);
        int64_t floor_us = MIN_OF(retry_after.us, RETRY_AFTER_SECONDS_MAX * INT64_C(1000000));
        return (Span){ MAX_OF(us, floor_us) };
}

Span retry_delay_after_rejection(int attempts, Span tried, uint64_t chance)
{
        const Span delay = retry_delay(attempts, SPAN_ZERO, chance);
        const int64_t us_max = MAX_OF(SPAN_MINUTE.us, tried.us / 10);
        return (Span){ MIN_OF(delay.us, us_max) };
}

Span retry_delay_in_backlog(Span waited, uint64_t chance)
{
        const int64_t us = MAX_OF(waited.us / 2, FIRST_SECONDS * SPAN_SECOND.us);
        return (Span){ jittered(MIN_OF(us, 2 * SPAN_MINUTE.us), chance) };
}

Span retry_pause(int failures)
{
        must(failures >= 0);
        return doubled(failures, PAUSE_SECONDS_MAX);
}
