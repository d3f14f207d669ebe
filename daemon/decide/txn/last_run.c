#include "txn/last_run.h"

#include "store/meta.h"

enum {
        PAST_NUMBERS_MAX = 6
};

static const int64_t TIME_MAX_US = INT64_C(253402300800000000); /* year 10000 */

static int64_t time_bounded(int64_t us)
{
        return MAX_OF(INT64_C(0), MIN_OF(us, TIME_MAX_US));
}

ClockPast last_run_parse(Text text)
{
        int64_t numbers[PAST_NUMBERS_MAX] = { 0 };
        size_t count = 0;
        Text word;
        while (count < PAST_NUMBERS_MAX && text_split(&text, ' ', &word) && text_integer(word, &numbers[count]))
                count++;
        if (count == 0)
                return (ClockPast){ 0 };
        WallTime believed = { time_bounded(numbers[0]) };
        if (count < 3)
                return (ClockPast){ .believed = believed,
                                    .shown = believed,
                                    .ends_at = { count == 2 ? TIME_MAX_US : 0 } };
        return (ClockPast){ .believed = believed,
                            .shown = { count == PAST_NUMBERS_MAX ? time_bounded(numbers[4]) : believed.us },
                            .boot = { time_bounded(numbers[1]) },
                            .boot_id = numbers[2],
                            .ends_at = { count == PAST_NUMBERS_MAX ? time_bounded(numbers[3]) : 0 },
                            .is_quiet = numbers[5] != 0 };
}

Text last_run_format(const ClockPast *past, Arena *arena)
{
        Text known = arena_textf(arena, "%lld %lld %lld", (long long)past->believed.us, (long long)past->boot.us,
                                 (long long)past->boot_id);
        if (past->ends_at.us == 0)
                return known;
        return arena_textf(arena, TEXT_F " %lld %lld %d", TEXT_ARG(known), (long long)past->ends_at.us,
                           (long long)past->shown.us, past->is_quiet);
}

int last_run_load(Store *store, Arena *arena, ClockPast *ret)
{
        Text own_text = TEXT_NONE, shared_text = TEXT_NONE;
        int r = store_meta_get(store, LAST_RUN_KEY, arena, &own_text);
        if (r < 0)
                return r;
        r = store_meta_get(store, LAST_RUN_SHARED_KEY, arena, &shared_text);
        if (r < 0)
                return r;

        const ClockPast own = last_run_parse(own_text), shared = last_run_parse(shared_text);
        *ret = wall_before(own.believed, shared.believed) ? shared : own;
        return 0;
}
