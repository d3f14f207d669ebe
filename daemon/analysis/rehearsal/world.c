/* world.c - receivers that behave as the story says, turns in virtual time, restarts. */
#include "rehearsal/world.h"

#include <stdio.h>

#include "case/delivery_key.h"
#include "message/layout.h"
#include "store/case_scan.h"
#include "store/dead_letters.h"
#include "store/id.h"
#include "store/offsets.h"
#include "text/outside.h"

enum {
        OUTBOX_ROOM = 64,
        EFFORT_MAX = 20000,
        EFFORT_WITH_OUTAGE_MAX = 10 * EFFORT_MAX, /* A failing channel is tried each minute. */
        MEMORY_BYTES_MAX = 8 << 20,
};

/* Counted, not timed: a story holds or fails alike on every machine. */
void world_spend(World *w)
{
        const int64_t limit = w->has_outage ? EFFORT_WITH_OUTAGE_MAX : EFFORT_MAX;
        if (w->venue->is_company && (++w->effort > limit || arena_bytes(w->arena) > MEMORY_BYTES_MAX))
                misspelt(w,
                         "this scenario is too large. Use a few responses over a few weeks, or closedloopctl rehearse");
}

/* ---- receivers -------------------------------------------------------------------------------------------------- */

Behaviour *behaviour_of(World *w, Text channel)
{
        for (size_t i = 0; i < w->behaviour_count; i++)
                if (text_equal(w->behaviours[i].channel, channel))
                        return &w->behaviours[i];
        w->behaviours =
                arena_grow(w->arena, w->behaviours, w->behaviour_count, &w->behaviour_capacity, sizeof(Behaviour));
        w->behaviours[w->behaviour_count] = (Behaviour){ .channel = arena_text(w->arena, channel) };
        return &w->behaviours[w->behaviour_count++];
}

static Text key_text(World *w, const Delivery *d)
{
        char buffer[ID_TEXT_BYTES];
        return arena_text(w->arena, id_text(d->id, buffer));
}

/* A message that was sent before a restart is answered when it would have been. */
static WallTime answer_time(World *w, const Delivery *d, const Behaviour *b)
{
        Text key = key_text(w, d);
        for (size_t i = 0; i < w->slow_count; i++)
                if (text_equal(w->slow[i].key, key) && w->slow[i].answer_at.us > w->stage.now.us)
                        return w->slow[i].answer_at;
        if (b->takes.us == 0)
                return w->stage.now;
        w->slow = arena_grow(w->arena, w->slow, w->slow_count, &w->slow_capacity, sizeof(Slow));
        w->slow[w->slow_count] = (Slow){ key, wall_add(w->stage.now, b->takes) };
        return w->slow[w->slow_count++].answer_at;
}

static WallTime on_send(void *userdata, const Delivery *d)
{
        World *w = userdata;
        Behaviour *b = behaviour_of(w, d->channel);
        if (w->venue->sends)
                w->venue->sends(w, d);
        w->has_outage |= b->fate != FATE_ACCEPTED;
        world_spend(w);
        b->tries++;
        return answer_time(w, d, b);
}

static Text cases_text(World *w, const AboutList *list)
{
        Buffer b = buffer_in(w->arena);
        for (size_t i = 0; list && i < list->shown_count; i++)
                buffer_putf(&b, "%s%lld", i > 0 ? " " : "", (long long)list->shown[i]->case_number);
        return buffer_text(&b);
}

/* S4: what is known to be accepted is not sent again. */
static void told_add(World *w, const Delivery *d)
{
        Text key = key_text(w, d);
        bool is_repeated = false;
        for (size_t i = 0; i < w->told_count; i++)
                is_repeated |= text_equal(w->told[i].key, key);
        if (is_repeated && !(w->stalled & 1U << w->stage.instance))
                fail(w, "S4: " TEXT_F " has been sent %s twice on " TEXT_F, TEXT_ARG(d->recipient),
                     message_text(d->message), TEXT_ARG(d->channel));
        Wording wording = delivery_wording(d, w->stage.now, w->arena);
        w->told = arena_grow(w->arena, w->told, w->told_count, &w->told_capacity, sizeof(Told));
        w->told[w->told_count++] = (Told){ .at = w->stage.now,
                                           .recipient = arena_text(w->arena, d->recipient),
                                           .channel = arena_text(w->arena, d->channel),
                                           .message = d->message,
                                           .why = d->why,
                                           .case_number = d->about->c ? d->about->c->number : 0,
                                           .count = d->about->count,
                                           .cases = cases_text(w, d->about->list),
                                           .words = arena_join(w->arena, wording.title, TEXT("\n"), layout_expand(w->arena, wording.body, outside_lines)),
                                           /* a story about a policy need not know on which day it is played */
                                           .is_expected = d->about->digest && !d->about->digest->head.data,
                                           .instance = w->stage.instance,
                                           .key = key };
}

static void on_answer(void *userdata, Delivery *d)
{
        World *w = userdata;
        static const Behaviour CUT_OFF = { .fate = FATE_TEMPORARY, .is_silent = true };
        const Behaviour *b = w->cut_off & 1U << w->stage.instance ? &CUT_OFF : behaviour_of(w, d->channel);
        bool is_accepted = b->fate == FATE_ACCEPTED;
        d->fate = (Fate){ .kind = b->fate, .code = is_accepted ? 200 : 500 };
        /* Operators' messages are retried for weeks, which would use up the scenario's effort. */
        if (w->venue->is_company && d->message == MESSAGE_OPERATOR && b->fate == FATE_TEMPORARY &&
            wall_is_set(d->first_tried_at) && wall_since(w->stage.now, d->first_tried_at).us > d->about->channel->give_up.us)
                d->fate.kind = FATE_PERMANENT;
        if (b->fate == FATE_GONE && d->about->channel->driver->is_mail)
                d->fate.blame = BLAME_ADDRESS;
        d->fate.is_of_target = b->fate == FATE_TEMPORARY || !d->about->channel->driver->is_mail;
        (void)snprintf(d->fate.detail, sizeof(d->fate.detail), "%s",
                       is_accepted ? "accepted" : "the receiver is unavailable");
        if (b->is_silent) {
                d->fate.code = 0;
                d->fate.is_of_host = true;
        }
        if (is_accepted)
                told_add(w, d);
}

/* ---- turns ------------------------------------------------------------------------------------------------------ */

static void figures_add(World *w, const BatchCounts *more)
{
        w->figures.opened += more->opened;
        w->figures.joined += more->joined;
        w->figures.reopened += more->reopened;
        w->figures.repeated += more->repeated;
        w->figures.anonymous += more->anonymous;
        w->figures.too_old += more->too_old;
        w->figures.dead += more->dead;
}

/* Twice, as after a crash. It has a partition to itself. */
static void drill_deliver(World *w, Batch *batch)
{
        const DrillPlan *plan = &w->stage.config->drill;
        for (int i = 0; i < 2 && w->drill_key.data && !w->loses_drills; i++)
                batch_add(batch, INPUT_DRILL)->dead =
                        (DeadLetterRow){ .place = { plan->source->topic, 1, w->stage.now.us + i, w->stage.now },
                                         .key = w->drill_key,
                                         .value = plan->answer };
}

static void on_prepare(void *userdata, Batch *batch)
{
        World *w = userdata;
        batch->boot = (MonoTime){ w->stage.now.us - w->jumped.us - w->booted_at.us };
        batch->boot_id = w->boot_id;
        batch->is_synchronised = w->is_synchronised;
        batch->is_behind = w->is_behind;
        drill_deliver(w, batch);
}

static void on_review(void *userdata, const Batch *batch)
{
        World *w = userdata;
        world_spend(w);
        figures_add(w, &batch->result.figures);
        w->in_doubt = batch->result.clock.is_open;
        if (!w->in_doubt)
                w->believed = w->jumped;
        w->drill_key = arena_text(w->arena, batch->result.figures.drill_key);
        if (w->drill_key.data)
                w->stage.wake_at = w->stage.now;
        if (w->venue->turned)
                w->venue->turned(w);
}

static void stage_check(World *w, int error)
{
        if (error < 0)
                fail(w, TEXT_F, TEXT_ARG(w->stage.fault));
}

void world_turn(World *w)
{
        stage_check(w, stage_turn(&w->stage));
}

void world_advance(World *w, WallTime until, bool also_then)
{
        stage_check(w, stage_advance(&w->stage, until, also_then));
        if (also_then && !w->stage.is_busy && w->venue->rests)
                w->venue->rests(w);
}

void world_settle(World *w)
{
        w->clock_waits = false;
        world_advance(w, w->stage.now, true);
}

CaseList cases_read(World *w, Arena *arena)
{
        CaseList list = { .arena = arena };
        int count = store_cases_newest(session_store(w->stage.session), arena, &list.cases);
        check(w, MIN_OF(count, 0), "list cases");
        list.count = (size_t)count;
        return list;
}

/* ---- beginning, restarting, reloading --------------------------------------------------------------------------- */

void config_swap(World *w, Config *config)
{
        for (size_t i = 0; i < w->record_count; i++)
                w->records[i].source = config_source_of(config, w->records[i].topic);
        (void)config_unref(w->stage.config);
        w->stage.config = config;
}

static void topics_make(World *w)
{
        Store *store = session_store(w->stage.session);
        w->topics = arena_array(w->arena, StoryTopic, w->stage.config->source_count);
        check(w, store_begin(store), "begin");
        for (size_t i = 0; i < w->stage.config->source_count; i++) {
                StoryTopic *topic = &w->topics[w->topic_count++];
                topic->name = arena_text(w->arena, w->stage.config->sources[i].topic);
                OffsetRow row = { .topic = topic->name, .anchor_offset = -1 };
                check(w, store_offset_add(store, &row), "add an offset");
                check(w, store_first_start_set(store, topic->name, w->stage.now), "start a source");
        }
        check(w, store_commit(store), "commit");
}

void world_start(World *w)
{
        w->stage.arena = w->arena;
        w->stage.hooks = (StageHooks){ on_prepare, on_send, on_answer, on_review };
        w->stage.userdata = w;
        w->stage.outbox_room = OUTBOX_ROOM;
        w->stage.is_shared = w->venue->is_shared;
        w->stage.instance_count = w->venue->instances;
        w->stage.lease = span_times(SPAN_DAY, 100000); /* or most turns of a week would only renew it */
        w->stage.config = w->venue->config(w, w->config_name);
        stage_check(w, stage_start(&w->stage, w->venue->store));
        topics_make(w);
        w->boot_id = 1;
        w->booted_at = wall_sub(w->stage.now, SPAN_DAY);
        w->has_started = true;
}

/* What was with a transport is forgotten, as after kill -9. */
void world_restart(World *w)
{
        if (!w->has_started)
                return;
        w->has_crashed = true;
        stage_check(w, stage_start(&w->stage, w->venue->store));
}

void world_end(World *w)
{
        stage_end(&w->stage);
        (void)arena_free(w->arena);
}
