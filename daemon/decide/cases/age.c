#include "cases/age.h"

#include "store/discontinuities.h"
#include "store/offsets.h"

/* Caches in tx->history the time before which the source's records count as old history. That is the source's first
 * start, or the last change of topic or cluster, because a new topic may hold copies of old records with their
 * original timestamps. */
static int backlog_cutoff_load(Txn *tx, const Source *source)
{
        WallTime end = WALL_NEVER;
        Discontinuity *rows = NULL;
        const int r = store_first_start(tx->store, source->topic, &end);
        const int count = r < 0 ? r : store_discontinuities(tx->store, 0, tx->arena, &rows);
        if (count < 0)
                return count;
        for (int i = 0; i < count; i++)
                if (rows[i].kind != DISCONTINUITY_RESTORE &&
                    (!rows[i].topic.data || text_equal(rows[i].topic, source->topic)))
                        end = wall_later(end, rows[i].since);
        tx->history.source = source;
        tx->history.ends_at = end;
        return 0;
}

int age_check(Txn *tx, const KeptResponse *kept, WallTime given_at, bool *ret_is_too_old)
{
        const Source *source = kept->response->source;
        const WallTime fresh_until = wall_add(given_at, source->max_age);
        bool is_too_old = wall_before(fresh_until, tx->now);
        if (is_too_old && wall_is_set(kept->arrived_at) && !wall_before(fresh_until, kept->arrived_at)) {
                const int r = tx->history.source == source ? 0 : backlog_cutoff_load(tx, source);
                if (r < 0)
                        return r;
                is_too_old = wall_before(kept->arrived_at, tx->history.ends_at);
        }
        *ret_is_too_old = is_too_old;
        return 0;
}

int age_is_history(Txn *tx, const Response *response)
{
        const int r = tx->history.source == response->source ? 0 : backlog_cutoff_load(tx, response->source);
        if (r < 0)
                return r;
        const bool has_started = tx->history.ends_at.us != WALL_NEVER.us;
        return has_started && wall_before(response->submitted, tx->history.ends_at);
}
