#include "cases/age.h"

#include "rules/response_age.h"
#include "store/discontinuities.h"
#include "store/offsets.h"

/* Caches in tx->history the time before which the source's records count as old history. That is the source's first
 * start, or the last change of topic or cluster, because a new topic may hold copies of old records with their
 * original timestamps. */
static int backlog_cutoff_load(Txn *tx, const Source *source)
{
        WallTime end = WALL_NONE; /* A simulation has no first start. */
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

int age_check(Txn *tx, const Source *source, WallTime given_at, WallTime arrived_at, bool *ret_is_too_old)
{
        /* Almost every response is recent enough to need no query. */
        if (!response_is_too_old_to_replay(source, given_at, tx->now)) {
                *ret_is_too_old = false;
                return 0;
        }
        const int r = tx->history.source == source ? 0 : backlog_cutoff_load(tx, source);
        if (r < 0)
                return r;
        *ret_is_too_old =
                response_is_too_old(source, (ResponseTimes){ given_at, arrived_at, tx->now, tx->history.ends_at });
        return 0;
}

int age_is_history(Txn *tx, const Response *response)
{
        const int r = tx->history.source == response->source ? 0 : backlog_cutoff_load(tx, response->source);
        if (r < 0)
                return r;
        return wall_before(response->submitted, tx->history.ends_at);
}
