/* news.c - a turn decides by much that it keeps in memory. Where others share the store, each transaction therefore begins
 * by reading what theirs have changed of that, and ends with one row that says what it has changed itself. Between its
 * turns an instance listens without a lock, and so knows whether there is anything for it to do.
 *
 * Why not read all again when another has written? Under load that is before each turn, and there may be ten thousand
 * channels. Only who has missed some news does so. */
#include <errno.h>
#include <stdlib.h>

#include "base/clock.h"
#include "engine/in_force.h"
#include "instance.h"

enum {
        NEWS_AT_ONCE = 64,
        QUEUE_LONG = 64 /* of another's messages: it gets places for them only with its own turns */
};

static const Span SLICE = { 100 * INT64_C(1000) }; /* of a turn, for one kind of work */

/* ---- saying ----------------------------------------------------------------------------------------------------- */

void news_stale(Turn *turn, Stale what)
{
        if (turn->instance)
                turn->instance->says |= what;
}

void news_say(Turn *turn, const NewsItem *item)
{
        if (!turn->instance)
                return;
        JsonWriter *json = &turn->instance->writer;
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

void news_withdraw(Turn *turn, const Withdrawal *x)
{
        const MessageKey *d = &x->accepted;
        if (instance_others_send(turn->instance))
                news_say(turn,
                         &(NewsItem){ NEWS_WITHDRAWN,
                                      { x->case_number, x->up_to, x->is_all, d->row, d->epoch, d->rung, d->occurrence },
                                      d->recipient });
}

static uint64_t news_hash(const NewsRow *row)
{
        return text_hash(row->items) + (uint64_t)row->instance + (uint64_t)row->sequence;
}

static int news_tell(Turn *turn, const Work *w)
{
        Instance *me = turn->instance;
        JsonWriter *json = &me->writer;
        json_close(json, ']');
        json_members(json, J_INTEGER("at", me->heard_at.us), J_INTEGER("stale", me->says),
                     J_INTEGER("due", turn->due_at.us), J_INTEGER("settles", turn->settles_at.us),
                     J_BOOL("sweeps", turn->has_sweeps));
        claims_tell(turn, w, json);
        json_field_open(json, "ways", '[');
        channels_tell(turn->channels, json);
        json_close(json, ']');
        json_close(json, '}');
        const NewsRow row = { me->heard + 1, me->row.id, buffer_text(&me->items) };
        me->told_hash = news_hash(&row);
        return store_news_add(turn->store, &row);
}

/* ---- hearing ---------------------------------------------------------------------------------------------------- */

static void withdrawal_hear(Turn *turn, const NewsItem *item)
{
        Instance *me = turn->instance;
        const int64_t *n = item->numbers;
        const MessageKey accepted = { n[3], (int32_t)n[4], (int32_t)n[5], (int32_t)n[6], item->text };
        if (turn->out.count == 0)
                return;
        if (!me->for_loop)
                me->for_loop = batch_new(turn->config);
        batch_withdraw(me->for_loop, (Withdrawal){ n[0], n[1], accepted, n[2] != 0 });
}

static void item_hear(Turn *turn, const JsonValue *said)
{
        NewsItem item = { (NewsKind)news_number(json_at(said, 0)), .text = json_text(json_at(said, 1)) };
        for (size_t i = 0; i < COUNT_OF(item.numbers); i++)
                item.numbers[i] = news_number(json_at(said, i + 2));
        const int64_t first = item.numbers[0];
        switch (item.kind) {
        case NEWS_WITHDRAWN:
                withdrawal_hear(turn, &item);
                break;
        case NEWS_HELD:
                if (turn->out.count > 0)
                        number_set_add(&turn->held, first);
                break;
        case NEWS_GROWING:
                growing_mark_add(turn->growing, (uint32_t)first, (WallTime){ item.numbers[1] * SPAN_DAY.us });
                break;
        case NEWS_TROUBLED:
                (void)troubled_set(turn, item.text, first != 0);
                break;
        case NEWS_DRILL:
                turn->drill_written = first;
                turn->drill_at = WALL_NONE;
                break;
        case NEWS_AGED:
                turn->forgetting.trusts_clock = false;
                if (wall_is_set(turn->forgetting.next_round_at) && !turn->forgetting.is_in_round)
                        turn->forgetting.next_round_at.us = first;
                break;
        default: /* of a later version */
                break;
        }
}

static void changes_hear(Turn *turn, const JsonValue *news)
{
        const unsigned stale = (unsigned)news_number(json_get(news, TEXT("stale")));
        turn->instance->stale |= stale;
        turn->forgetting.trusts_clock |= (stale & STALE_DISTRUST) != 0;
        turn->due_at = wall_earlier(turn->due_at, (WallTime){ news_number(json_get(news, TEXT("due"))) });
        turn->settles_at = wall_earlier(turn->settles_at, (WallTime){ news_number(json_get(news, TEXT("settles"))) });
        turn->has_sweeps = json_is_true(json_get(news, TEXT("sweeps")));
        for (JsonWalk walk = json_walk(json_get(news, TEXT("items"))); json_next(&walk);)
                item_hear(turn, walk.value);
        channels_hear(turn->channels, json_get(news, TEXT("ways")));
}

/* Its own are news to it where it has not heard that they were committed. */
static void row_hear(Turn *turn, const NewsRow *row, Arena *memory)
{
        Instance *me = turn->instance;
        const JsonValue *news = NULL;
        me->has_gap |= json_read_in(memory, row->items, &news) != JSON_FAULT_NONE;
        me->heard = row->sequence;
        me->heard_hash = news_hash(row);
        me->heard_at.us = news_number(json_get(news, TEXT("at")));
        if (row->instance != me->row.id)
                peer_note(turn, row->instance, news, memory);
        else
                me->stale |= STALE_WORK;
        if (!me->has_gap)
                changes_hear(turn, news);
}

void news_foresee(Turn *turn)
{
        NewsRow *rows;
        if (turn->instance)
                (void)!store_news(turn->store, turn->instance->heard, NEWS_AT_ONCE, turn->scratch, &rows);
}

/* The last one that it knows is read again. If that is gone, it was away for too long; if it is another one, the database
 * has gone back in time. 1: there is more. */
static int page_hear(Turn *turn)
{
        Instance *me = turn->instance;
        CLEANUP(arena_freep) Arena *memory = arena_new(8192);
        NewsRow *rows;
        int count = store_news(turn->store, me->heard, NEWS_AT_ONCE, memory, &rows);
        if (count < 0)
                return count;
        if (me->heard > 0 && (count == 0 || news_hash(rows) != me->heard_hash)) {
                me->heard = 0;
                me->has_gap = true;
                return 1;
        }
        me->has_gap |= me->heard == 0 && count > 0 && rows->sequence > 1;
        for (int i = me->heard > 0; i < count; i++)
                row_hear(turn, &rows[i], memory);
        return count == NEWS_AT_ONCE;
}

static int stale_read(Turn *turn)
{
        Instance *me = turn->instance;
        int r = me->stale & STALE_MEMBERS ? members_load(turn) : 0;
        if (r >= 0)
                r = kept_read(turn, me->stale);
        if (r < 0)
                return r;
        me->recalls |= turn->out.count > 0 && (me->stale & (STALE_LANES | STALE_CUSTOMER)) != 0;
        me->stale = 0;
        leases_follow(turn);
        return 0;
}

static int news_hear(Turn *turn)
{
        Instance *me = turn->instance;
        const int64_t before = me->heard;
        int r;
        while ((r = page_hear(turn)) > 0)
                continue;
        if (r < 0)
                me->stale |= STALE_MEMBERS; /* what has been heard by now is followed next time */
        if (r < 0 || (me->heard == before && !me->has_gap && me->stale == 0))
                return r;
        me->stale |= me->has_gap ? STALE_ALL : 0;
        me->has_gap = false;
        return stale_read(turn);
}

int turn_listen(Turn *turn, WallTime now)
{
        int r = turn->instance ? news_hear(turn) : 0;
        if (r < 0 || !turn->instance)
                return r;
        growing_set_known(turn->growing, wall_add(now, SPAN_SECOND));
        channels_pass_over(turn->channels, now);
        return r;
}

void news_pass_on(Turn *turn, Batch *batch)
{
        Instance *me = turn->instance;
        batch->tenure = instance_tenure(me);
        if (!me || batch->error != 0)
                return;
        for (size_t i = 0; me->for_loop && i < me->for_loop->withdrawal_count; i++)
                batch_withdraw(batch, me->for_loop->withdrawals[i]);
        me->for_loop = batch_free(me->for_loop);
        batch->recalls = me->recalls || batch->presence.is_stopping; /* nobody has to wait for its slowest receiver */
        me->recalls = false;
}

/* ---- transactions ----------------------------------------------------------------------------------------------- */

int turn_begin(Turn *turn)
{
        Instance *me = turn->instance;
        int r = store_begin(turn->store);
        if (r < 0 || !me)
                return r;
        arena_reset(me->scratch);
        me->items = buffer_in(me->scratch);
        me->writer = json_writer(&me->items);
        json_open(&me->writer, '{');
        json_field_open(&me->writer, "items", '[');
        return news_hear(turn);
}

/* It may have waited long for the others. Its lease counts from here, too: by both clocks, and by its own no later. */
static Span time_ask(Work *w)
{
        const Span step = clock_follow(store_turn(w->store).now, w->batch->boot);
        w->began_at = w->batch->boot = clock_boot();
        w->now = w->batch->now = clock_wall();
        return step;
}

/* In virtual time the batch has the database's. */
static Span time_compare(DatabaseClock *c, const Batch *batch)
{
        const WallTime before = c->at_boot;
        c->at_boot.us = batch->now.us - batch->boot.us;
        return wall_is_set(before) ? wall_since(c->at_boot, before) : SPAN_ZERO;
}

/* Each turn hears the database's time: see clock_turn.c. Pauses of channels may have been moved by another instance
 * already, so they are only ever made shorter. */
static void time_hear(Work *w)
{
        DatabaseClock *c = &w->turn->database_clock;
        const Span step = c->is_followed ? time_ask(w) : time_compare(c, w->batch);
        if (llabs(step.us) <= SPAN_SECOND.us)
                return;
        c->unsaved.us += step.us;
        w->turn->clock_saved_at = WALL_NONE;
        if (step.us < 0)
                channels_shift(w->turn->channels, w->now, step);
}

/* No two follow the database's clock exactly alike, and a turn before the last would look like a clock that was set. */
int work_begin(Work *w)
{
        Instance *me = w->turn->instance;
        int r = turn_begin(w->turn);
        if (r < 0 || !me)
                return r;
        time_hear(w);
        if (wall_since(me->heard_at, w->now).us < SPAN_SECOND.us)
                w->now = wall_later(w->now, me->heard_at);
        growing_set_known(w->turn->growing, wall_add(w->now, SPAN_SECOND));
        r = work_attend(w);
        me->heard_at = w->now;
        return r < 0 ? r : stale_read(w->turn);
}

MonoTime work_slice(const Work *w)
{
        return w->began_at.us != 0 ? mono_add(clock_boot(), SLICE) : w->began_at;
}

bool slice_is_over(MonoTime end)
{
        return end.us != 0 && mono_before(end, clock_boot());
}

static int news_commit(Turn *turn, const Work *w)
{
        Instance *me = turn->instance;
        int r = me ? news_tell(turn, w) : 0;
        if (r >= 0)
                r = store_commit(turn->store);
        if (r >= 0 && me) {
                me->heard++;
                me->heard_hash = me->told_hash;
                me->says = 0;
        }
        return r;
}

int work_commit(Work *w)
{
        int r = news_commit(w->turn, w);
        w->batch->holds_up = w->began_at.us != 0 && (mono_since(clock_boot(), w->began_at).us > 3 * SLICE.us ||
                                                     w->turn->instance->elsewhere.count > QUEUE_LONG);
        if (r >= 0 && w->turn->instance)
                instance_committed(w);
        return r;
}

/* It may have been committed all the same: then the others believe that it has messages which never reached its loop. */
void news_undo(Turn *turn)
{
        if (!turn->instance)
                return;
        turn->instance->stale |= STALE_WORK | STALE_MEMBERS | STALE_TOLD | STALE_ADDRESSES | STALE_FORGETTING;
        turn->instance->says |= STALE_WORK;
}

int turn_end(Turn *turn, int r)
{
        if (!turn->instance)
                return store_end(turn->store, r);
        if (r >= 0)
                r = news_commit(turn, NULL);
        if (r >= 0)
                return 0;
        store_rollback(turn->store);
        if (r != -ENOENT && r != -EINVAL && r != -EAGAIN) /* which are answers: nothing has changed */
                news_undo(turn);
        return r;
}
