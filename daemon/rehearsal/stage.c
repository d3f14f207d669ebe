#include "rehearsal/stage.h"

#include <errno.h>

#include "turn/change.h"

enum {
        TURNS_AT_ONCE_MAX = 2000
};

static void service_kill(Stage *s)
{
        s->batch = batch_free(s->batch);
        s->last = batch_free(s->last);
        while (s->flight_count > 0)
                (void)delivery_free(s->flights[--s->flight_count].delivery);
        s->turn = turn_free(s->turn);
}

int stage_start(Stage *s, const char *path)
{
        Store *store = !path && s->turn ? turn_store_steal(s->turn) : NULL; /* it cannot be opened again */
        service_kill(s);
        int r = store          ? 0
                : s->is_shared ? store_open_shared(path, NULL, s->arena, &store, &s->fault)
                               : store_open(path ? path : ":memory:", s->arena, &store, &s->fault);
        if (r >= 0)
                r = turn_new(store, s->arena, &s->turn, &s->fault);
        if (r < 0) {
                (void)store_free(store);
                return r;
        }
        if (!s->judge) {
                s->judge = judge_new();
                judge_count(s->judge);
        }
        judge_follow(s->judge, turn_growing(s->turn));
        s->wake_at = s->now;
        return path ? turn_start(s->turn, s->config, s->now, s->arena, &s->fault)
                    : turn_adopt(s->turn, s->config, s->now, s->arena, &s->fault);
}

void stage_end(Stage *s)
{
        service_kill(s);
        s->judge = judge_free(s->judge);
        s->config = config_unref(s->config);
}

Batch *stage_batch(Stage *s)
{
        if (!s->batch)
                s->batch = batch_new(s->config);
        return s->batch;
}

Judged stage_record(Stage *s, const Source *source, const Place *place, Text value)
{
        Answer answer;
        const char *reason = NULL;
        Judged judged = judge_record(s->judge, s->config, source, place, value, s->now, &answer, &reason);
        if (answer.memory)
                batch_add(stage_batch(s), INPUT_ANSWER)->answer = answer;
        if (judged == JUDGED_DEAD) {
                Batch *batch = stage_batch(s);
                Text kept = arena_text(batch->arena, value);
                batch_add(batch, INPUT_DEAD)->dead =
                        (DeadLetterRow){ .place = *place, .reason = text_from(reason), .value = kept };
        }
        return judged;
}

static void results_add(Stage *s, Batch *batch)
{
        for (size_t i = 0; i < s->flight_count; i++) {
                ChannelNews news;
                Delivery *d = s->flights[i].delivery;
                if (wall_before(s->now, s->flights[i].answer_at))
                        continue;
                d->fate = (Fate){ .kind = FATE_ACCEPTED, .code = 200, .detail = "accepted" };
                if (s->hooks.answer)
                        s->hooks.answer(s->userdata, d);
                channels_learn(turn_channels(s->turn), d, s->now, &news);
                batch_add(batch, INPUT_RESULT)->sent = d;
        }
}

static void flights_end(Stage *s)
{
        size_t kept = 0;
        for (size_t i = 0; i < s->flight_count; i++)
                if (wall_before(s->now, s->flights[i].answer_at))
                        s->flights[kept++] = s->flights[i];
                else
                        (void)delivery_free(s->flights[i].delivery);
        s->flight_count = kept;
}

static void flights_begin(Stage *s, Batch *batch)
{
        while (batch->deliveries) {
                Delivery *d = batch->deliveries;
                WallTime answer_at = s->hooks.send ? s->hooks.send(s->userdata, d) : s->now;
                batch->deliveries = d->next;
                s->flights =
                        arena_grow(s->arena, s->flights, s->flight_count, &s->flight_capacity, sizeof(StageFlight));
                s->flights[s->flight_count++] = (StageFlight){ d, answer_at };
        }
}

int stage_turn(Stage *s)
{
        Batch *batch = stage_batch(s);
        (void)batch_free(s->last);
        s->last = steal(s->batch);
        batch->now = s->now;
        batch->deliveries_wanted = s->outbox_room;
        batch->bytes_wanted = INT64_MAX;
        results_add(s, batch);
        judge_tallies_move(s->judge, batch);
        if (s->hooks.prepare)
                s->hooks.prepare(s->userdata, batch);
        turn_run(s->turn, batch);
        if (batch->error != 0) {
                s->fault = arena_textf(s->arena, "a turn failed: %s: " TEXT_F, strerror(-batch->error),
                                       TEXT_ARG(batch->error_text));
                return batch->error;
        }
        flights_end(s);
        flights_begin(s, batch);
        s->wake_at = batch->has_more ? s->now : batch->wake_at;
        if (s->hooks.review)
                s->hooks.review(s->userdata, batch);
        return 0;
}

static WallTime next_moment(const Stage *s)
{
        WallTime next = s->batch ? s->now : s->wake_at;
        for (size_t i = 0; i < s->flight_count; i++)
                next = wall_earlier(next, s->flights[i].answer_at);
        return next;
}

int stage_advance(Stage *s, WallTime until, bool also_then)
{
        int turns = 0;
        for (WallTime next; (next = next_moment(s)).us < until.us || (also_then && next.us == until.us);) {
                turns = next.us <= s->now.us ? turns + 1 : 0;
                if (turns == TURNS_AT_ONCE_MAX) {
                        s->fault = TEXT("the turns do not come to rest at one moment");
                        return -ELOOP;
                }
                s->now = wall_later(s->now, next);
                int r = stage_turn(s);
                if (r < 0)
                        return r;
        }
        s->now = until;
        return 0;
}
