/* waiting.c - what waits for channels that do not work, and what becomes of it next. */
#include <stdio.h>

#include "base/clock.h"
#include "outbox/outbox.h"
#include "outbox/problem_log.h"
#include "outbox/replaced.h"
#include "outbox/resend.h"
#include "outbox/sync.h"
#include "query/query.h"
#include "store/cases.h"
#include "store/customer_log.h"
#include "store/outbox.h"

enum {
        LOOKED_AT_MAX = 1000 /* messages of one channel */
};

/* One more that waits. True: none before it is given to the next channel as early. */
static bool waiting_count(Waiting *o, const Delivery *row, const Channel *channel, WallTime now)
{
        o->count++;
        o->has_retries |= wall_is_set(row->first_tried_at);
        o->since = wall_earlier(o->since, row->due_at);
        if (row->message == MESSAGE_SYNC) /* nothing takes its place */
                return false;
        o->fell_over += row->fell_over;
        if (row->fell_over || !channel)
                return false;
        WallTime next_at = wall_add(wall_is_set(row->first_tried_at) ? row->first_tried_at : now, channel->patience);
        if (next_at.us >= o->next_at.us)
                return false;
        o->next_at = next_at;
        return true;
}

/* Channels of one host that does not work are one. */
static Waiting *waiting_of_host(const ChannelView *view, Waiting *list, size_t count)
{
        for (size_t i = 0; view->host_is_broken && i < count; i++)
                if (list[i].host.data && text_equal(list[i].host, view->host))
                        return &list[i];
        return NULL;
}

static int waiting_add(Txn *tx, const ChannelView *view, Waiting *ret)
{
        const Channel *channel = config_channel(tx->config, view->name);
        Delivery first = { 0 }, row;
        int64_t *rows;
        int left = LOOKED_AT_MAX - (int)ret->count;
        int count = store_deliveries_due(tx->store, view->name, WALL_NEVER, (Page){ .limit = (size_t)left + 1 },
                                         tx->arena, &rows);
        ret->is_more = count > left;
        int r = MIN_OF(count, 0);
        for (int i = 0; i < MIN_OF(count, left) && r >= 0; i++) {
                r = store_delivery_load(tx->store, rows[i], tx->arena, &row);
                if (r >= 0 && waiting_count(ret, &row, channel, tx->now))
                        first = row;
        }
        if (r < 0 || first.row == 0)
                return r;
        const Channel *next = outbox_next_channel(tx, &first);
        ret->reader = first.recipient;
        ret->next_channel = next ? arena_text(tx->arena, next->name) : TEXT_NONE;
        return 0;
}

static int channel_look(Txn *tx, const ChannelView *view, Waiting *list, size_t max, size_t *count)
{
        Waiting *known = waiting_of_host(view, list, *count);
        if (!view->is_in_trouble || (known ? known->is_more : *count == max))
                return 0;
        Waiting fresh = { .channel = arena_text(tx->arena, view->name),
                          .host = view->host_is_broken ? arena_text(tx->arena, view->host) : TEXT_NONE,
                          .since = WALL_NEVER,
                          .next_at = WALL_NEVER };
        Waiting *one = known ? known : &fresh;
        int r = waiting_add(tx, view, one);
        if (!known && fresh.count > 0)
                list[(*count)++] = fresh;
        return r;
}

int query_waiting(Session *session, WallTime now, Arena *arena, Waiting *ret, size_t max, size_t *ret_count)
{
        Txn tx = txn_new(session, arena, now);
        ChannelView view;
        int r = 0;
        *ret_count = 0;
        for (size_t place = 0; r >= 0 && channels_view(tx.channels, &place, arena, &view);)
                r = channel_look(&tx, &view, ret, max, ret_count);
        return r;
}

/* Returns whether a failure lies with the customer's address, because the channel has accepted other messages. If the
 * message was retried until channel.give_up, a success after that shows only that an outage has ended. */
static bool failure_is_of_customer_address(const Txn *tx, const Delivery *row, const Channel *channel)
{
        if (row->obstacle != OBSTACLE_NONE)
                return true;
        const bool was_given_up = wall_since(row->ended_at, row->first_tried_at).us >= channel->give_up.us;
        const WallTime until = was_given_up ? row->ended_at : tx->now;
        return store_customer_message_succeeded(tx->store, row->first_tried_at, until) != 0;
}

/* A refused sender is a problem of its own. */
static bool recipient_exists(const Txn *tx, const Delivery *row)
{
        if (is_for_customer(row->message)) {
                const Channel *channel = config_channel(tx->config, row->channel);
                return channel && !failure_is_of_customer_address(tx, row, channel);
        }
        if (text_starts(row->recipient, TEXT("channel:")))
                return config_channel(tx->config, text_from_offset(row->recipient, sizeof("channel:") - 1)) != NULL;
        return roster_person(&tx->config->roster, row->recipient, tx->now) != NULL;
}

/* The last day, or since a dismissal. An open problem keeps the failures that it began with, however old they become. */
static WallTime given_up_since(const Txn *tx)
{
        const ProblemRow key = problem_row(NOTICE_DELIVERIES_GIVEN_UP, NULL, TEXT_NONE, TEXT_NONE);
        ProblemRow row = { 0 };
        (void)!store_problem_load(tx->store, &key, tx->arena, &row);
        if (wall_is_set(row.since) && !wall_is_set(row.ended_at) && !wall_before(tx->now, row.since))
                return wall_sub(row.since, SPAN_SECOND);
        return wall_later(wall_sub(tx->now, SPAN_DAY), wall_earlier(row.ended_at, tx->now));
}

static void given_up_add(GivenUp *found, const Delivery *row)
{
        if (found->count++ > 0 && wall_before(found->since, row->ended_at))
                return;
        found->row = row->row;
        found->case_number = row->case_number;
        found->since = row->ended_at;
        const Text reply = row->message == MESSAGE_SYNC ? row->detail : TEXT_NONE;
        (void)snprintf(found->reply, sizeof(found->reply), TEXT_F, TEXT_ARG(reply));
}

/* An erasure also counts when its channel is gone: the system still has the data. */
static int failed_syncs_add(Txn *tx, GivenUp *found)
{
        Delivery *rows;
        const int count = sync_failures(tx, TEXT_NONE, LOOKED_AT_MAX, &rows);
        for (int i = 0; i < count; i++) {
                const Channel *channel = config_channel(tx->config, rows[i].channel);
                Case c;
                const int r = store_case_load(tx->store, rows[i].case_number, tx->arena, &c);
                if (r < 0)
                        return r;
                found->erasures += case_is_forgotten(&c);
                if (case_is_forgotten(&c) || (channel && channel->is_sync))
                        given_up_add(found, &rows[i]);
        }
        return MIN_OF(count, 0);
}

/* An entry follows its list. */
static int failure_needs_retry(Txn *tx, const Delivery *failed)
{
        if (failed->list > 0 || delivery_awaits_resend(failed) || !recipient_exists(tx, failed))
                return 0;
        Delivery pending = *failed;
        pending.state = DELIVERY_PENDING;
        bool has_ended;
        int r = delivery_has_ended(tx, &pending, &has_ended);
        if (r < 0 || has_ended)
                return MIN_OF(r, 0);
        r = delivery_is_replaced(tx, failed);
        return r < 0 ? r : r == 0;
}

GivenUp query_given_up(Session *session, WallTime now, GivenUp last)
{
        const MonoTime began = clock_mono();
        if (mono_before(began, last.rests_until))
                return last;
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        Txn tx = txn_new(session, arena, now);
        GivenUp found = { 0 };
        Delivery *rows;
        int count = store_deliveries_given_up(tx.store, given_up_since(&tx), LOOKED_AT_MAX, arena, &rows);
        int r = MIN_OF(count, 0);
        for (int i = 0; i < count && r >= 0; i++) {
                r = failure_needs_retry(&tx, &rows[i]);
                if (r > 0)
                        given_up_add(&found, &rows[i]);
        }
        if (r >= 0)
                r = failed_syncs_add(&tx, &found);
        found.rests_until = mono_add(began, span_times(mono_since(clock_mono(), began), 20));
        return r < 0 ? last : found;
}
