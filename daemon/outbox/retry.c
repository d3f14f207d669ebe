/* retry.c - an administrator queues failed notifications again, or enables disabled addresses. */
#include <errno.h>

#include "cluster/cluster.h"
#include "outbox/commands.h"
#include "outbox/lists.h"

enum {
        PAGE_ROWS = 256
};

int outbox_enable_channel(Session *session, Text channel, Text recipient)
{
        Txn tx = txn_new(session, NULL, WALL_NONE);
        int r = cluster_begin(&tx);
        if (r >= 0)
                r = store_addresses_try(tx.store, channel, recipient);
        cluster_invalidate(tx.writer->cluster, STALE_ADDRESSES);
        r = cluster_end(&tx, r);
        return r < 0 ? r : session_reload(session, STALE_ADDRESSES);
}

static int row_requeue(Txn *tx, Delivery *row)
{
        row->state = DELIVERY_PENDING;
        row->next_at = tx->now;
        row->first_tried_at = row->ended_at = WALL_NONE;
        row->list = 0;
        row->fell_over = false;
        channels_expect(tx->channels, row->channel, tx->now);
        int r = store_delivery_save(tx->store, row);
        return r >= 0 && row->message == MESSAGE_LIST ? outbox_sweep_request(tx, row, DELIVERY_FAILED) : r;
}

int outbox_retry(Session *session, int64_t delivery, WallTime now)
{
        Txn tx = txn_new(session, session_scratch(session), now);
        Delivery row;
        int r = cluster_begin(&tx);
        if (r >= 0)
                r = store_delivery_load(tx.store, delivery, tx.arena, &row);
        if (r >= 0)
                r = row.state == DELIVERY_FAILED ? row_requeue(&tx, &row) : -EINVAL;
        return cluster_end(&tx, r);
}
