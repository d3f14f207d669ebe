/* settle.c - classifies partial responses that have waited long enough for their remaining pages. */
#include <errno.h>

#include "cases/update.h"
#include "store/responses.h"
#include "txn/scheduler.h"

enum {
        RESPONSES_MAX = 256 /* per transaction */
};

static int settle_next_due(Txn *tx, void *state UNUSED, WallTime *ret)
{
        ResponseRow row;
        int r = store_response_waiting(tx->store, tx->arena, &row);
        if (r >= 0)
                *ret = row.settles_at;
        return r == -ENOENT ? 0 : r;
}

static int settle_run(Txn *tx, void *state UNUSED)
{
        const MonoTime end = txn_slice(tx);
        int r = 1;
        for (int i = 0; i < RESPONSES_MAX && r > 0 && !slice_is_over(end); i++) {
                ArenaMark start = arena_mark(tx->arena);
                r = response_settle_next(tx);
                arena_rewind(tx->arena, start);
        }
        tx->batch->result.has_more |= r > 0;
        return r;
}

const JobType SETTLE_JOB = { .next_due = settle_next_due, .run = settle_run };
