/* retry.c - an administrator queues failed notifications again, or enables disabled addresses. */
#include <errno.h>

#include "cluster/cluster.h"
#include "outbox/commands.h"
#include "outbox/lists.h"
#include "outbox/outbox.h"
#include "store/channels.h"
#include "store/outbox.h"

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

/* The same notification on another channel. */
static bool is_sibling(const Delivery *a, const Delivery *b)
{
        return a->case_number == b->case_number && a->epoch == b->epoch && a->rung == b->rung &&
               a->occurrence == b->occurrence && text_equal(a->recipient, b->recipient);
}

/* Later pages need no sibling check: the query leaves out rows that have a pending one. */
static int page_requeue(Txn *tx, Delivery *rows, int count, RetryCounts *counts)
{
        int r = MIN_OF(count, 0);
        for (int i = 0; i < count && r >= 0; i++) {
                Delivery pending = rows[i];
                pending.state = DELIVERY_PENDING;
                if (pending.list > 0) /* it follows its list */
                        continue;
                bool skips = !config_channel(tx->config, pending.channel);
                for (int j = 0; j < i; j++)
                        skips |= rows[j].state == DELIVERY_PENDING && is_sibling(&rows[j], &pending);
                if (!skips)
                        r = delivery_has_ended(tx, &pending, &skips);
                counts->skipped += skips;
                if (r < 0 || skips)
                        continue;
                counts->queued++;
                channels_probe_now(tx->channels, pending.channel);
                r = row_requeue(tx, &rows[i]);
        }
        return r;
}

int outbox_retry_failed(Session *session, Text channel, WallTime now, RetryCounts *ret)
{
        Txn tx = txn_new(session, session_scratch(session), now);
        int r = cluster_begin(&tx), count = PAGE_ROWS;
        *ret = (RetryCounts){ 0 };
        for (int64_t after = 0; r >= 0 && count == PAGE_ROWS; arena_reset(tx.arena)) {
                Delivery *rows;
                count = store_deliveries_retryable(tx.store, channel, after, PAGE_ROWS, tx.arena, &rows);
                r = page_requeue(&tx, rows, count, ret);
                if (count > 0)
                        after = rows[count - 1].row;
        }
        return cluster_end(&tx, r);
}
