/* changelog.c - a turn decides by much that it keeps in memory. Where others share the store, each transaction therefore begins
 * by reading what theirs have changed of that, and ends with one row that says what it has changed itself. Between its
 * turns an instance listens without a lock, and so knows whether there is anything for it to do.
 *
 * Why not read all again when another has written? Under load that is before each turn, and there may be ten thousand
 * channels. Only who has missed some news does so. */
#include <errno.h>
#include <stdlib.h>

#include "base/clock.h"
#include "instance.h"
#include "store/instances.h"

enum {
        NEWS_AT_ONCE = 64,
        QUEUE_LONG = 64 /* of another's messages: it gets places for them only with its own turns */
};

static const Span SLOW_TRANSACTION = { 300 * INT64_C(1000) };

/* ---- saying ----------------------------------------------------------------------------------------------------- */

void cluster_invalidate(Cluster *me, Stale what)
{
        if (me)
                me->says |= what;
}

void cluster_publish(Cluster *me, const ClusterEvent *item)
{
        if (!me)
                return;
        JsonWriter *json = &me->writer;
        size_t count = COUNT_OF(item->numbers);
        while (count > 0 && item->numbers[count - 1] == 0)
                count--;
        json_open(json, '[');
        json_put_integer(json, item->kind);
        json_put_text(json, item->text);
        for (size_t i = 0; i < count; i++)
                json_put_integer(json, item->numbers[i]);
        json_close(json, ']');
}

void cluster_withdraw(Cluster *me, const Withdrawal *x)
{
        const MessageKey *d = &x->accepted;
        if (cluster_others_send(me))
                cluster_publish(me, &(ClusterEvent){ CLUSTER_WITHDRAWN,
                                                     { x->case_number, x->up_to, x->is_all, d->row, d->epoch, d->rung,
                                                       d->occurrence },
                                                     d->recipient });
}

static uint64_t news_hash(const NewsRow *row)
{
        return text_hash(row->items) + (uint64_t)row->instance + (uint64_t)row->sequence;
}

static int news_tell(Cluster *me, const Txn *tx)
{
        JsonWriter *json = &me->writer;
        json_close(json, ']');
        json_members(json, J_INTEGER("at", me->heard_at.us), J_INTEGER("stale", me->says));
        claims_tell(me, tx, json);
        json_field_open(json, "ways", '[');
        channels_tell(me->channels, json);
        json_close(json, ']');
        json_close(json, '}');
        const NewsRow row = { me->heard + 1, me->row.id, buffer_text(&me->items) };
        me->told_hash = news_hash(&row);
        return store_news_add(me->store, &row);
}

/* ---- hearing ---------------------------------------------------------------------------------------------------- */

static void withdrawal_hear(Cluster *me, const ClusterEvent *item)
{
        const int64_t *n = item->numbers;
        const MessageKey accepted = { n[3], (int32_t)n[4], (int32_t)n[5], (int32_t)n[6], item->text };
        if (me->claim_count == 0)
                return;
        if (!me->for_loop)
                me->for_loop = batch_new(session_config(me->session));
        batch_withdraw(me->for_loop, (Withdrawal){ n[0], n[1], accepted, n[2] != 0 });
}

static void item_hear(Cluster *me, const JsonValue *said)
{
        ClusterEvent item = { (ClusterEventKind)news_number(json_at(said, 0)), .text = json_text(json_at(said, 1)) };
        for (size_t i = 0; i < COUNT_OF(item.numbers); i++)
                item.numbers[i] = news_number(json_at(said, i + 2));
        if (item.kind == CLUSTER_WITHDRAWN)
                withdrawal_hear(me, &item);
        else
                me->listener.apply(me->session, &item);
}

static void changes_hear(Cluster *me, const JsonValue *news)
{
        const unsigned stale = (unsigned)news_number(json_get(news, TEXT("stale")));
        me->stale |= stale;
        for (JsonWalk walk = json_walk(json_get(news, TEXT("items"))); json_next(&walk);)
                item_hear(me, walk.value);
        channels_hear(me->channels, json_get(news, TEXT("ways")));
}

/* Its own are news to it where it has not heard that they were committed. */
static void row_hear(Cluster *me, const NewsRow *row, Arena *memory)
{
        const JsonValue *news = NULL;
        me->has_gap |= json_read_in(memory, row->items, &news) != JSON_FAULT_NONE;
        me->heard = row->sequence;
        me->heard_hash = news_hash(row);
        me->heard_at.us = news_number(json_get(news, TEXT("at")));
        if (row->instance != me->row.id)
                peer_note(me, row->instance, news, memory);
        else
                me->stale |= STALE_WORK;
        if (!me->has_gap)
                changes_hear(me, news);
}

void cluster_prefetch(Txn *tx)
{
        NewsRow *rows;
        if (tx->writer->cluster)
                (void)!store_news(tx->store, tx->writer->cluster->heard, NEWS_AT_ONCE, tx->arena, &rows);
}

/* The last one that it knows is read again. If that is gone, it was away for too long; if it is another one, the database
 * has gone back in time. 1: there is more. */
static int page_hear(Cluster *me)
{
        CLEANUP(arena_freep) Arena *memory = arena_new(8192);
        NewsRow *rows;
        int count = store_news(me->store, me->heard, NEWS_AT_ONCE, memory, &rows);
        if (count < 0)
                return count;
        if (me->heard > 0 && (count == 0 || news_hash(rows) != me->heard_hash)) {
                me->heard = 0;
                me->has_gap = true;
                return 1;
        }
        me->has_gap |= me->heard == 0 && count > 0 && rows->sequence > 1;
        for (int i = me->heard > 0; i < count; i++)
                row_hear(me, &rows[i], memory);
        return count == NEWS_AT_ONCE;
}

static int stale_read(Cluster *me)
{
        int r = me->stale & STALE_MEMBERS ? members_load(me) : 0;
        if (r >= 0 && me->stale != 0)
                r = me->listener.invalidate(me->session, me->stale);
        if (r < 0)
                return r;
        me->recalls |= me->claim_count > 0 && (me->stale & (STALE_LANES | STALE_CUSTOMER)) != 0;
        me->stale = 0;
        leases_follow(me);
        return 0;
}

int cluster_listen(Cluster *me)
{
        const int64_t before = me->heard;
        int r;
        while ((r = page_hear(me)) > 0)
                continue;
        if (r < 0)
                me->stale |= STALE_MEMBERS; /* what has been heard by now is followed next time */
        if (r < 0 || (me->heard == before && !me->has_gap && me->stale == 0))
                return r;
        me->stale |= me->has_gap ? STALE_ALL : 0;
        me->has_gap = false;
        return stale_read(me);
}

void cluster_report(Cluster *me, Batch *batch)
{
        batch->result.tenure = instance_tenure(me);
        if (!me || batch->result.error != 0)
                return;
        for (size_t i = 0; me->for_loop && i < me->for_loop->result.withdrawal_count; i++)
                batch_withdraw(batch, me->for_loop->result.withdrawals[i]);
        me->for_loop = batch_free(me->for_loop);
        batch->result.recalls =
                me->recalls || batch->presence.is_stopping; /* nobody has to wait for its slowest receiver */
        me->recalls = false;
}

/* ---- transactions ----------------------------------------------------------------------------------------------- */

int cluster_begin(Txn *tx)
{
        Cluster *me = tx->writer->cluster;
        int r = store_begin(tx->store);
        if (r >= 0)
                r = session_reload(tx->session, 0);
        if (r < 0 || !me)
                return r;
        arena_reset(me->scratch);
        me->items = buffer_in(me->scratch);
        me->writer = json_writer(&me->items);
        json_open(&me->writer, '{');
        json_field_open(&me->writer, "items", '[');
        return cluster_listen(me);
}

/* No two follow the database's clock exactly alike, and a turn before the last would look like a clock that was set. */
int cluster_attend(Txn *tx)
{
        Cluster *me = tx->writer->cluster;
        if (wall_since(me->heard_at, tx->now).us < SPAN_SECOND.us)
                tx->now = wall_later(tx->now, me->heard_at);
        int r = membership_renew(tx);
        me->heard_at = tx->now;
        return r < 0 ? r : stale_read(me);
}

static int news_commit(Cluster *me, const Txn *tx)
{
        int r = news_tell(me, tx);
        if (r >= 0)
                r = store_commit(me->store);
        if (r >= 0) {
                me->heard++;
                me->heard_hash = me->told_hash;
                me->says = 0;
        }
        return r;
}

int cluster_commit(Txn *tx)
{
        Cluster *me = tx->writer->cluster;
        if (!me)
                return store_commit(tx->store);
        int r = news_commit(me, tx);
        tx->batch->result.holds_up =
                tx->began_at.us != 0 &&
                (mono_since(clock_boot(), tx->began_at).us > SLOW_TRANSACTION.us || me->elsewhere.count > QUEUE_LONG);
        if (r >= 0)
                instance_committed(tx);
        return r;
}

/* It may have been committed all the same: then the others believe that it has messages which never reached its loop. */
void cluster_rolled_back(Cluster *me)
{
        if (!me)
                return;
        me->stale |= STALE_WORK | STALE_MEMBERS | STALE_FAILURES | STALE_ADDRESSES | STALE_FORGETTING;
        me->says |= STALE_WORK;
}

int cluster_end(Txn *tx, int r)
{
        Cluster *me = tx->writer->cluster;
        if (!me)
                return store_end(tx->store, r);
        if (r >= 0)
                r = news_commit(me, NULL);
        if (r >= 0)
                return 0;
        store_rollback(me->store);
        if (r != -ENOENT && r != -EINVAL && r != -EAGAIN) /* which are answers: nothing has changed */
                cluster_rolled_back(me);
        return r;
}
