/* The database decides what is due: a run that keeps losing its in-memory hints sends the same notifications as one that
 * does not, at most one tick later. SEED=N repeats one run. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <stdio.h>
#include <stdlib.h>

#include "../../daemon/notify/deliver/way.h"
#include "jobs/commands.h"
#include "rehearsal/stage.h"
#include "txn/scheduler.h"

enum {
        SEEDS = 8,
        INPUT_SECONDS = 200,
        SECONDS = 300,
        QUIET_DAYS = 28, /* before the run; one more makes a source count as silent */
        SENT_MAX = 1024
};

/* Sunday 2026-11-22 23:57:55 UTC: the daily and weekly jobs fall due during the run. */
static const WallTime START = { INT64_C(1795391875000000) };

typedef struct Sent {
        char key[96];
        WallTime at;
} Sent;

typedef struct Run {
        Stage stage;
        unsigned input_seed, loss_seed;
        int loss_percent;
        int64_t records;
        Text drill_key; /* of the record that is on its way through Kafka */
        WallTime retention_at;
        Sent sent[SENT_MAX];
        size_t count;
} Run;

static bool loses(Run *run)
{
        return rand_r(&run->loss_seed) % 100 < run->loss_percent;
}

/* Every job's hint, every channel's, and the timer that was set from them. */
static void hints_discard(Run *run)
{
        Channels *channels = session_channels(run->stage.session);
        for (JobId job = 0; job < JOB_MAX; job++)
                if (loses(run))
                        scheduler_discard_hint(session_writer(run->stage.session)->scheduler, job);
        for (size_t i = 0; i < channels->way_count; i++)
                if (loses(run)) {
                        channels->ways[i]->fetch_at = WALL_NEVER;
                        way_schedule(channels, channels->ways[i]);
                }
        if (loses(run))
                run->stage.wake_at = WALL_NEVER;
}

static void sent_add(Run *run, Text key)
{
        must(run->count < SENT_MAX);
        Sent *sent = &run->sent[run->count++];
        sent->at = run->stage.now;
        (void)snprintf(sent->key, sizeof(sent->key), TEXT_F, TEXT_ARG(key));
}

static void batch_prepare(void *userdata, Batch *batch)
{
        Run *run = userdata;
        const DrillPlan *drill = &run->stage.config->drill;
        batch->boot.us = batch->now.us;
        if (run->drill_key.data)
                batch_add(batch, INPUT_DRILL)->dead =
                        (DeadLetterRow){ .place = { drill->source->topic, 1, batch->now.us, batch->now },
                                         .key = run->drill_key,
                                         .value = drill->answer };
        run->drill_key = TEXT_NONE;
        hints_discard(run);
}

/* Retention sends nothing, so its rounds are recorded like notifications. */
static void batch_review(void *userdata, const Batch *batch)
{
        Run *run = userdata;
        const WallTime round_at = session_erasures(run->stage.session).round_at;
        if (wall_before(run->retention_at, round_at)) {
                run->retention_at = round_at;
                sent_add(run, TEXT("retention"));
        }
        hints_discard(run);
        run->drill_key = arena_text(run->stage.arena, batch->result.figures.drill_key);
        if (run->drill_key.data)
                run->stage.wake_at = run->stage.now;
}

/* Eva's receiver refuses every first alert once. */
static void receiver_answer(void *userdata, Delivery *d)
{
        Run *run = userdata;
        if (text_is(d->recipient, "eva") && d->message == MESSAGE_ALERT && d->attempts == 0 && d->epoch == 1) {
                d->fate = (Fate){ .kind = FATE_TEMPORARY, .code = 500 };
                return;
        }
        sent_add(run, arena_textf(run->stage.arena, "%s of case %lld to " TEXT_F, message_text(d->message),
                                  (long long)d->case_number, TEXT_ARG(d->recipient)));
}

static void response_add(Run *run, const char *name, const char *owner)
{
        Stage *s = &run->stage;
        const Source *source = config_source(s->config, text_from(name));
        const Place place = { .topic = source->topic, .offset = run->records++, .record_time = s->now };
        const Text json =
                arena_textf(s->arena, "{\"id\":\"%lld\",\"nps\":2,\"rep\":\"%s\"}", (long long)place.offset, owner);
        assert_int_equal(stage_record(s, source, &place, json), RECORD_FLAGGED);
}

static void action_add(Run *run, EventKind kind)
{
        Act *act = arena_new_of(run->stage.arena, Act);
        *act = (Act){ .kind = kind,
                      .case_number = run->records - rand_r(&run->input_seed) % 3,
                      .by = TEXT("joe"),
                      .to = TEXT("ben"),
                      .result = TEXT("spoke") };
        batch_add(stage_batch(&run->stage), INPUT_ACT)->act = act;
}

static void input_add(Run *run)
{
        Stage *s = &run->stage;
        const int choice = rand_r(&run->input_seed) % 10;
        const WallTime soon = wall_add(s->now, span_times(SPAN_SECOND, 18));
        if (choice < 6) {
                response_add(run, choice < 2 ? "paged" : "whole", choice < 4 ? "ana" : "eva");
        } else if (choice < 8) {
                action_add(run, choice == 6 ? EVENT_CONTACT : EVENT_ASSIGN);
        } else if (choice == 8) {
                Silence silence = {
                        .source = TEXT("paged"), .author = TEXT("joe"), .reason = TEXT("outage"), .until = soon
                };
                const char *refusal;
                assert_int_equal(silence_request(s->session, &silence, s->now, s->arena, &refusal), 0);
                assert_null(refusal);
        } else {
                Absence leave = { .person = TEXT("ana"), .from = soon, .until = wall_add(soon, SPAN_MINUTE) };
                assert_int_equal(absences_replace(s->session, &leave, (AbsenceList){ &leave, 1 }, s->now), 0);
        }
}

static int sent_order(const void *left, const void *right)
{
        const Sent *a = left, *b = right;
        return strcmp(a->key, b->key) ?: (a->at.us > b->at.us) - (a->at.us < b->at.us);
}

/* Weeks in which no hint is lost, so that there is something for the signals to report. */
static void history_play(Run *run)
{
        assert_int_equal(stage_advance(&run->stage, START, false), 0);
        run->count = 0;
}

static bool has_sent(const Run *run, const char *words)
{
        for (size_t i = 0; i < run->count; i++)
                if (strstr(run->sent[i].key, words))
                        return true;
        return false;
}

/* Inputs come every ten seconds, between two ticks. All delays end at least two ticks away from an input, so being one tick
 * late cannot change what happens first. */
static const Run *play(Arena *arena, unsigned seed, size_t instances, int loss_percent, bool polls)
{
        CLEANUP(report_freep) Report *report = report_new();
        Run *run = arena_new_of(arena, Run);
        *run = (Run){ .input_seed = seed, .loss_seed = ~seed };
        Stage *s = &run->stage;
        *s = (Stage){ .arena = arena,
                      .hooks = { .prepare = batch_prepare, .answer = receiver_answer, .review = batch_review },
                      .userdata = run,
                      .now = wall_sub(wall_add(START, span_times(SPAN_SECOND, 35)), span_times(SPAN_DAY, QUIET_DAYS)),
                      .outbox_room = 100,
                      .instance_count = instances > 1 ? instances : 0,
                      .lease = SPAN_DAY };
        assert_int_equal(config_load("tests/data/scheduler/closedloopd.conf", START, report, &s->config), 0);
        assert_int_equal(stage_start(s, NULL), 0);
        history_play(run);
        run->loss_percent = loss_percent;
        for (int second = 0; second <= SECONDS; second++) {
                assert_int_equal(stage_advance(s, wall_add(START, span_times(SPAN_SECOND, second)), true), 0);
                for (size_t i = 0; i < instances; i++) {
                        stage_switch(s, i);
                        stage_batch(s)->wants_poll = polls;
                        assert_int_equal(stage_advance(s, s->now, true), 0);
                }
                if (second % 10 != 0 || second > INPUT_SECONDS)
                        continue;
                assert_int_equal(stage_advance(s, wall_add(s->now, (Span){ SPAN_SECOND.us / 2 }), true), 0);
                stage_switch(s, (size_t)rand_r(&run->input_seed) % instances);
                input_add(run);
                (void)stage_batch(s);
        }
        stage_end(s);
        qsort(run->sent, run->count, sizeof(Sent), sent_order);
        return run;
}

static void runs_compare(size_t instances)
{
        const char *only = getenv("SEED");
        const unsigned first = only ? (unsigned)strtoul(only, NULL, 10) : 1;
        for (unsigned seed = first; seed < first + (only ? 1 : SEEDS); seed++) {
                CLEANUP(arena_freep) Arena *arena = arena_new(1 << 20);
                const Run *exact = play(arena, seed, instances, 0, false);
                const Run *lossy = play(arena, seed, instances, seed % 2 ? 100 : 50, true);
                assert_true(exact->count > 10);
                assert_true(has_sent(exact, "digest"));
                assert_true(has_sent(exact, "signal"));
                assert_true(has_sent(exact, "retention"));
                assert_true(has_sent(exact, "to dora")); /* the drill */
                for (size_t i = 0; i < MAX_OF(exact->count, lossy->count); i++) {
                        const Sent *a = &exact->sent[i], *b = &lossy->sent[i];
                        const int64_t late = wall_since(b->at, a->at).us;
                        if (strcmp(a->key, b->key) != 0 || late < 0 || late > SPAN_SECOND.us)
                                fail_msg("SEED=%u build/unit/test_scheduler: expected \"%s\", got \"%s\" %lld us later",
                                         seed, a->key, b->key, (long long)late);
                }
        }
}

static void lost_hints_delay_one_instance_by_at_most_a_tick(void **state UNUSED)
{
        runs_compare(1);
}

static void lost_hints_delay_three_instances_by_at_most_a_tick(void **state UNUSED)
{
        runs_compare(3);
}

/* Shows that the tests above really discard something. */
static void without_polling_lost_hints_lose_notifications(void **state UNUSED)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1 << 20);
        assert_true(play(arena, 1, 1, 100, false)->count < play(arena, 1, 1, 0, false)->count);
}

int main(void)
{
        const struct CMUnitTest tests[] = {
                cmocka_unit_test(lost_hints_delay_one_instance_by_at_most_a_tick),
                cmocka_unit_test(lost_hints_delay_three_instances_by_at_most_a_tick),
                cmocka_unit_test(without_polling_lost_hints_lose_notifications),
        };
        return cmocka_run_group_tests(tests, NULL, NULL);
}
