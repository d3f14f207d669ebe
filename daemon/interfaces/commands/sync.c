/* sync.c - the command that sends existing cases to the channels with `sync`. */
#include <errno.h>

#include "answers.h"
#include "cluster/cluster.h"
#include "outbox/sync.h"
#include "store/cases.h"

static int case_resend_to_sync_channels(Txn *tx, int64_t number, const Channel *only)
{
        Case c;
        const int r = store_case_load(tx->store, number, tx->arena, &c);
        return r < 0 ? r : sync_resend(tx, &c, only);
}

/* Queues one case, or starts a pass over many, in a transaction. For one case, returns the number of channels on
 * which it was queued. Returns a negative errno on failure. */
static int sync_enqueue(Txn *tx, const SyncArgs *a, const Channel *only)
{
        int queued = cluster_begin(tx);
        if (queued >= 0)
                queued = a->number > 0 ? case_resend_to_sync_channels(tx, a->number, only)
                                       : sync_pass_start(tx, only, a->all);
        const int r = cluster_end(tx, MIN_OF(queued, 0));
        return r < 0 ? r : queued;
}

void command_sync(Request *q, const SyncArgs *a, Session *session, WallTime now)
{
        Txn tx = txn_new(session, q->arena, now);
        const Channel *only = a->channel.data ? config_channel(tx.config, a->channel) : NULL;
        if (a->channel.data && !(only && only->is_sync)) {
                request_fail(q, ERROR_REFUSED, "there is no channel \"" TEXT_F "\" with sync = true",
                             TEXT_ARG(a->channel));
                return;
        }
        if (tx.config->sync_channel_count == 0) {
                request_fail(q, ERROR_REFUSED, "no channel has sync = true");
                return;
        }
        const int r = sync_enqueue(&tx, a, only);
        if (r == -ENOENT)
                request_fail(q, ERROR_REFUSED, "there is no case %lld", (long long)a->number);
        else if (r == 0 && a->number > 0)
                request_fail(q, ERROR_REFUSED,
                             "case %lld was not sent: erased, drill, shadow, control and unit cases are never synced",
                             (long long)a->number);
        else if (store_answered(q, session, r))
                json_object(&q->json, J_INTEGER("case", a->number), J_BOOL("all", a->all));
}
