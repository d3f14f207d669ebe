/* world.c - receivers that behave as the story says, turns in virtual time, restarts. */
#include "rehearsal/world.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "store/id.h"

enum {
        TURNS_AT_ONCE_MAX = 2000,
        OUTBOX_ROOM = 64
};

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
                if (text_equal(w->slow[i].key, key) && w->slow[i].answer_at.us > w->now.us)
                        return w->slow[i].answer_at;
        if (b->takes.us == 0)
                return w->now;
        w->slow = arena_grow(w->arena, w->slow, w->slow_count, &w->slow_capacity, sizeof(Slow));
        w->slow[w->slow_count] = (Slow){ key, wall_add(w->now, b->takes) };
        return w->slow[w->slow_count++].answer_at;
}

static void flight_start(World *w, Delivery *d)
{
        Behaviour *b = behaviour_of(w, d->channel);
        Flight *f = arena_new_of(w->arena, Flight);
        if (w->stage->sends)
                w->stage->sends(w, d);
        b->tries++;
        *f = (Flight){ .delivery = d, .answer_at = answer_time(w, d, b) };
        Flight **end = &w->flights;
        while (*end)
                end = &(*end)->next;
        *end = f;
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
        if (is_repeated)
                fail(w, "S4: " TEXT_F " has been told %s twice on " TEXT_F, TEXT_ARG(d->recipient),
                     message_text(d->message), TEXT_ARG(d->channel));
        Wording wording = delivery_wording(d, w->now, w->arena);
        w->told = arena_grow(w->arena, w->told, w->told_count, &w->told_capacity, sizeof(Told));
        w->told[w->told_count++] = (Told){ .at = w->now,
                                           .recipient = arena_text(w->arena, d->recipient),
                                           .channel = arena_text(w->arena, d->channel),
                                           .message = d->message,
                                           .case_number = d->about->c ? d->about->c->number : 0,
                                           .count = d->about->count,
                                           .cases = cases_text(w, d->about->list),
                                           .words = arena_join(w->arena, wording.title, TEXT("\n"), wording.body),
                                           .key = key };
}

static void result_add(World *w, Batch *batch, Delivery *d)
{
        const Behaviour *b = behaviour_of(w, d->channel);
        bool is_accepted = b->fate == FATE_ACCEPTED;
        ChannelNews news;
        d->fate = (Fate){ .kind = b->fate, .code = is_accepted ? 200 : 500 };
        d->fate.is_of_target = b->fate == FATE_TEMPORARY || d->about->channel->type != CHANNEL_EMAIL;
        (void)snprintf(d->fate.detail, sizeof(d->fate.detail), "%s",
                       is_accepted ? "accepted" : "the receiver is out of order");
        if (b->is_silent) {
                d->fate.code = 0;
                d->fate.is_of_host = true;
        }
        channels_learn(turn_channels(w->turn), d, w->now, &news);
        batch_add(batch, INPUT_RESULT)->sent = d;
        if (is_accepted)
                told_add(w, d);
}

void results_add(World *w, Batch *batch)
{
        for (Flight *f = w->flights; f; f = f->next)
                if (f->answer_at.us <= w->now.us)
                        result_add(w, batch, f->delivery);
}

static void flights_end(World *w)
{
        for (Flight **f = &w->flights; *f;) {
                if ((*f)->answer_at.us <= w->now.us) {
                        (void)delivery_free((*f)->delivery);
                        *f = (*f)->next;
                } else {
                        f = &(*f)->next;
                }
        }
}

/* ---- turns ------------------------------------------------------------------------------------------------------ */

static void figures_add(World *w, const TurnFigures *more)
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
        const DrillPlan *plan = &w->config->drill;
        for (int i = 0; i < 2 && w->drill_key.data && !w->loses_drills; i++)
                batch_add(batch, INPUT_DRILL)->dead =
                        (DeadLetterRow){ .place = { plan->source->topic, 1, w->now.us + i, w->now },
                                         .key = w->drill_key,
                                         .value = plan->answer };
}

void world_turn(World *w, Batch *batch)
{
        batch->now = w->now;
        batch->boot = (MonoTime){ w->now.us - w->jumped.us - w->booted_at.us };
        batch->boot_id = w->boot_id;
        batch->is_synchronised = w->is_synchronised;
        batch->deliveries_wanted = OUTBOX_ROOM;
        batch->bytes_wanted = INT64_MAX;
        drill_deliver(w, batch);
        judge_tallies_move(w->judge, batch);
        batch->is_behind = w->is_behind;
        turn_run(w->turn, batch);
        if (batch->error != 0)
                fail(w, "a turn failed: %s: " TEXT_F, strerror(-batch->error), TEXT_ARG(batch->error_text));
        flights_end(w);
        while (batch->deliveries) {
                Delivery *d = batch->deliveries;
                batch->deliveries = d->next;
                flight_start(w, d);
        }
        figures_add(w, &batch->figures);
        w->in_doubt = batch->clock.is_open;
        if (!w->in_doubt)
                w->believed = w->jumped;
        w->drill_key = arena_text(w->arena, batch->figures.drill_key);
        w->wake_at = batch->has_more || w->drill_key.data ? w->now : batch->wake_at;
        if (w->stage->turned)
                w->stage->turned(w);
}

static WallTime next_moment(const World *w)
{
        WallTime next = w->wake_at;
        for (const Flight *f = w->flights; f; f = f->next)
                next = wall_earlier(next, f->answer_at);
        return next;
}

/* Everything that becomes due until then, each at its own time. */
void world_advance(World *w, WallTime until, bool also_then)
{
        int turns = 0;
        for (WallTime next = next_moment(w); next.us < until.us || (also_then && next.us == until.us);
             next = next_moment(w)) {
                turns = next.us <= w->now.us ? turns + 1 : 0;
                if (turns == TURNS_AT_ONCE_MAX)
                        fail(w, "the turns do not come to rest at one moment");
                w->now = wall_later(w->now, next);
                CLEANUP(batch_freep) Batch *batch = batch_new(w->config);
                results_add(w, batch);
                world_turn(w, batch);
        }
        if (also_then && w->stage->rests)
                w->stage->rests(w);
        w->now = until;
}

void world_settle(World *w)
{
        w->clock_waits = false;
        world_advance(w, w->now, true);
}

CaseList cases_read(World *w, Arena *arena)
{
        CaseList list = { .arena = arena };
        int count = store_cases(turn_store(w->turn), &(CaseFilter){ .limit = 256 }, arena, &list.cases);
        check(w, MIN_OF(count, 0), "list cases");
        list.count = (size_t)count;
        return list;
}

/* ---- beginning, restarting, reloading --------------------------------------------------------------------------- */

static void folder_make(World *w)
{
        char name[] = "/tmp/closedloop-scenario-XXXXXX";
        must(mkdtemp(name) != NULL);
        w->folder = strdup(name);
        must(w->folder != NULL);
}

void config_swap(World *w, Config *config)
{
        for (size_t i = 0; i < w->record_count; i++)
                w->records[i].source = config_source_of(config, w->records[i].topic);
        (void)config_unref(w->config);
        w->config = config;
}

static void turn_make(World *w)
{
        Store *store = NULL;
        Text message = TEXT_NONE;
        Text path = arena_textf(w->arena, "%s/closedloop.db", w->folder);
        if (store_open(path.data, w->arena, &store, &message) < 0 ||
            turn_new(store, w->arena, &w->turn, &message) < 0 ||
            turn_start(w->turn, w->config, w->now, w->arena, &message) < 0)
                fail(w, "could not start: " TEXT_F, TEXT_ARG(message));
        judge_follow(w->judge, turn_growing(w->turn));
        w->wake_at = w->now;
}

static void topics_make(World *w)
{
        Store *store = turn_store(w->turn);
        check(w, store_begin(store), "begin");
        for (size_t i = 0; i < w->config->source_count; i++) {
                StoryTopic *topic = &w->topics[w->topic_count++];
                must(w->topic_count <= TOPICS_MAX);
                topic->name = arena_text(w->arena, w->config->sources[i].topic);
                OffsetRow row = { .topic = topic->name, .anchor_offset = -1 };
                check(w, store_offset_add(store, &row), "add an offset");
        }
        check(w, store_commit(store), "commit");
}

void world_start(World *w)
{
        if (!w->config_name.data)
                fail(w, "expected \"config NAME\" before the first time");
        folder_make(w);
        w->config = w->stage->config(w, w->config_name);
        w->judge = judge_new();
        judge_count(w->judge);
        turn_make(w);
        topics_make(w);
        w->boot_id = 1;
        w->booted_at = wall_sub(w->now, SPAN_DAY);
        w->has_started = true;
}

/* What was with a transport is forgotten, as after kill -9. */
void world_restart(World *w)
{
        if (!w->has_started)
                return;
        for (Flight *f = w->flights; f; f = f->next)
                (void)delivery_free(f->delivery);
        w->flights = NULL;
        w->turn = turn_free(w->turn);
        w->has_crashed = true;
        turn_make(w);
}

void world_end(World *w)
{
        for (Flight *f = w->flights; f; f = f->next)
                (void)delivery_free(f->delivery);
        w->turn = turn_free(w->turn);
        w->judge = judge_free(w->judge);
        (void)config_unref(w->config);
        if (w->folder) {
                Text command = arena_textf(w->arena, "rm -rf '%s'", w->folder);
                (void)!system(command.data);
        }
        free(w->folder);
        (void)arena_free(w->arena);
}
