/* retry.c - lets an administrator queue failed notifications again, and enable disabled addresses. */
#include <errno.h>

#include "case/delivery_key.h"
#include "cluster/cluster.h"
#include "outbox/commands.h"
#include "outbox/lists.h"
#include "outbox/outbox.h"
#include "outbox/replaced.h"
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

const Channel *outbox_retry_channel(const Txn *tx, const Delivery *row)
{
        const Channel *own = config_channel(tx->config, row->channel);
        return own ? own : outbox_first_channel(tx, row);
}

/* Moves a delivery to another channel. The channel is part of the key, so this adds a new row and drops the old one.
 * If the new row exists already, the delivery stays failed. */
static int delivery_move_to_channel(Txn *tx, Delivery *row, Text channel)
{
        Delivery old = *row;
        row->row = row->attempts = row->fate.code = 0;
        row->channel = channel;
        row->detail = TEXT_NONE;
        int r = store_delivery_add(tx->store, row);
        if (r == 0)
                row->state = DELIVERY_FAILED;
        return r <= 0 ? r : outbox_drop(tx, &old, arena_join(tx->arena, TEXT("retried on channel "), channel));
}

int outbox_requeue(Txn *tx, Delivery *row)
{
        const Channel *channel = outbox_retry_channel(tx, row);
        const Text name = channel ? channel->name : row->channel;
        row->state = DELIVERY_PENDING;
        row->next_at = tx->now;
        row->first_tried_at = row->ended_at = WALL_NONE;
        row->list = 0;
        row->fell_over = false;
        row->obstacle = row->obstacle == OBSTACLE_OUTAGE ? OBSTACLE_RESENT : OBSTACLE_NONE;
        channels_expect(tx->channels, name, tx->now);
        int r = text_equal(name, row->channel) ? store_delivery_save(tx->store, row)
                                               : delivery_move_to_channel(tx, row, name);
        bool has_entries = row->message == MESSAGE_LIST && row->state == DELIVERY_PENDING;
        return r >= 0 && has_entries ? outbox_sweep_request(tx, row, DELIVERY_FAILED) : r;
}

int outbox_retry(Session *session, int64_t delivery, WallTime now)
{
        Txn tx = txn_new(session, session_scratch(session), now);
        Delivery row;
        int r = cluster_begin(&tx);
        if (r >= 0)
                r = store_delivery_load(tx.store, delivery, tx.arena, &row);
        if (r >= 0)
                r = row.state == DELIVERY_FAILED ? outbox_requeue(&tx, &row) : -EINVAL;
        return cluster_end(&tx, r);
}

/* Returns 1 if the failed message is not worth sending again, 0 if it is, or a negative errno. A replaced one is dropped,
 * or it would count as failed again as soon as its replacement was dropped. */
static int needless_message_settle(Txn *tx, Delivery *failed)
{
        Delivery pending = *failed;
        pending.state = DELIVERY_PENDING;
        bool has_ended;
        int r = delivery_has_ended(tx, &pending, &has_ended);
        if (r < 0)
                return r;
        if (has_ended)
                return 1;

        r = delivery_is_replaced(tx, failed);
        if (r <= 0 || failed->message == MESSAGE_LIST)
                return r;
        r = outbox_drop(tx, failed, TEXT(DETAIL_REPLACED));
        return r < 0 ? r : 1;
}

/* Queues one page of failed deliveries again, and only one channel's copy of each message. Copies on later pages
 * need no check, because the query omits rows that have a pending copy. */
static int page_requeue(Txn *tx, Text only_channel, Delivery *rows, int count, RetryCounts *counts)
{
        int r = MIN_OF(count, 0);
        for (int i = 0; i < count && r >= 0; i++) {
                Delivery pending = rows[i];
                pending.state = DELIVERY_PENDING;
                if (pending.list > 0) /* An entry is retried with its list. */
                        continue;
                const Channel *channel = outbox_retry_channel(tx, &pending);
                if (only_channel.data && pending.channel.len == 0 &&
                    !(channel && text_equal(channel->name, only_channel)))
                        continue;
                bool skips = !channel;
                for (int j = 0; j < i; j++)
                        skips |= rows[j].state == DELIVERY_PENDING && delivery_is_same_notification(&rows[j], &pending);
                r = skips ? 1 : needless_message_settle(tx, &rows[i]);
                counts->skipped += r > 0;
                if (r != 0)
                        continue;
                channels_probe_now(tx->channels, channel->name);
                r = outbox_requeue(tx, &rows[i]);
                counts->queued += rows[i].state == DELIVERY_PENDING;
        }
        return MIN_OF(r, 0);
}

int outbox_retry_failed(Session *session, Text channel, WallTime now, RetryCounts *ret)
{
        Txn tx = txn_new(session, session_scratch(session), now);
        int r = outbox_enable_channel(session, channel, TEXT_NONE), count = PAGE_ROWS;
        if (r < 0)
                return r;
        r = cluster_begin(&tx);
        *ret = (RetryCounts){ 0 };
        for (int64_t after = 0; r >= 0 && count == PAGE_ROWS; arena_reset(tx.arena)) {
                Delivery *rows;
                count = store_deliveries_retryable(tx.store, channel, after, PAGE_ROWS, tx.arena, &rows);
                r = page_requeue(&tx, channel, rows, count, ret);
                if (count > 0)
                        after = rows[count - 1].row;
        }
        return cluster_end(&tx, r);
}
