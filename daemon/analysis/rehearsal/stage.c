#include "rehearsal/stage.h"

#include <errno.h>

#include "engine/change.h"
#include "store/dead_letters.h"

enum {
        TURNS_AT_ONCE_MAX = 2000
};

static bool is_working(const StageInstance *instance)
{
        return instance->engine && !instance->is_stalled;
}

void stage_switch(Stage *s, size_t instance)
{
        for (size_t i = 0; i < STAGE_INSTANCES_MAX && !is_working(&s->instances[instance % STAGE_INSTANCES_MAX]); i++)
                instance++;
        s->instances[s->instance].wake_at = s->wake_at;
        s->instance = instance % STAGE_INSTANCES_MAX;
        s->engine = s->instances[s->instance].engine;
        s->session = s->engine ? engine_session(s->engine) : NULL;
        s->wake_at = s->instances[s->instance].wake_at;
}

static void flights_end(Stage *s, size_t instance, WallTime until)
{
        size_t kept = 0;
        for (size_t i = 0; i < s->flight_count; i++)
                if (s->flights[i].instance != instance || wall_before(until, s->flights[i].answer_at))
                        s->flights[kept++] = s->flights[i];
                else
                        (void)delivery_free(s->flights[i].delivery);
        s->flight_count = kept;
}

void stage_instance_kill(Stage *s, size_t instance)
{
        Engine *engine = s->instances[instance].engine;
        s->batch = batch_free(s->batch);
        s->last = batch_free(s->last);
        flights_end(s, instance, WALL_NEVER);
        if (engine && s->store)
                (void)session_steal_store(engine_session(engine));
        s->instances[instance] = (StageInstance){ engine_free(engine) };
        stage_switch(s, s->instance);
}

static void service_kill(Stage *s)
{
        for (size_t i = 0; i < STAGE_INSTANCES_MAX; i++)
                stage_instance_kill(s, i);
}

int stage_instance_start(Stage *s, size_t instance)
{
        Store *store = s->store;
        int r = store          ? 0
                : s->is_shared ? store_open_shared(s->path, NULL, s->arena, &store, &s->fault)
                               : store_open(s->path ? s->path : ":memory:", s->arena, &store, &s->fault);
        if (r >= 0 && !store_is_shared(store))
                s->store = store;
        if (r >= 0)
                r = engine_new(store, s->arena, &s->instances[instance].engine, &s->fault);
        if (r < 0) {
                (void)store_free(s->store ? NULL : store);
                return r;
        }
        stage_switch(s, instance);
        s->wake_at = s->now;
        r = s->path ? engine_start(s->engine, s->config, s->now, s->arena, &s->fault)
                    : engine_reload(s->engine, s->config, s->now, s->arena, &s->fault);
        if (s->instance_count > 0)
                engine_join(s->engine, arena_textf(s->arena, "%zu", instance + 1), (int64_t)instance, s->lease);
        return r;
}

int stage_reload_counts(Stage *s)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        StoredIds stored;
        observer_discard_counts(s->classifier->observer);
        const int r = recent_ids_read(s->session, 0, arena, &stored);
        if (r < 0) {
                s->fault = arena_textf(s->arena, "could not read the database: %s", store_error(session_store(s->session)));
                return r;
        }
        observer_load_ids(s->classifier->observer, &stored);
        return 0;
}

int stage_start(Stage *s, const char *path)
{
        int r = 0;
        service_kill(s);
        s->path = path;
        if (path) /* else it cannot be opened again */
                s->store = store_free(s->store);
        if (!s->classifier)
                s->classifier = classifier_new(observer_new());
        for (size_t i = 0; i < MAX_OF(s->instance_count, (size_t)1) && r >= 0; i++)
                r = stage_instance_start(s, i);
        return r < 0 ? r : stage_reload_counts(s);
}

int stage_adopt(Stage *s, const Config *config, Text *reterr_message)
{
        int r = 0;
        for (size_t i = 0; i < STAGE_INSTANCES_MAX && r >= 0; i++)
                if (s->instances[i].engine)
                        r = engine_reload(s->instances[i].engine, config, s->now, s->arena, reterr_message);
        return r;
}

void stage_end(Stage *s)
{
        service_kill(s);
        s->store = store_free(s->store);
        s->classifier = classifier_free(s->classifier);
        s->config = config_unref(s->config);
}

Batch *stage_batch(Stage *s)
{
        if (!s->batch)
                s->batch = batch_new(s->config);
        return s->batch;
}

RecordClass stage_record(Stage *s, const Source *source, const Place *place, Text value)
{
        KeptResponse answer;
        const char *reason = NULL;
        (void)!engine_listen(s->engine, s->now); /* what fails here fails the turn, too */
        s->classifier->keep.growing = session_writer(s->session)->growing;
        const SurveyRecord survey_record = { s->config, source, place, value, s->now };
        RecordClass judged = classifier_process(s->classifier, &survey_record, &answer, &reason);
        if (answer.memory) {
                answer.arrived_at = s->now;
                batch_add(stage_batch(s), INPUT_RESPONSE)->response.kept = answer;
        }
        if (judged == RECORD_UNREADABLE) {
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
                if (s->flights[i].instance != s->instance || wall_before(s->now, s->flights[i].answer_at))
                        continue;
                d->fate = (Fate){ .kind = FATE_ACCEPTED, .code = 200, .detail = "accepted" };
                if (s->hooks.answer)
                        s->hooks.answer(s->userdata, d);
                channels_learn(session_channels(s->session), d, s->now, &news);
                batch_add(batch, INPUT_RESULT)->sent = d;
        }
}

static void flights_begin(Stage *s, Batch *batch)
{
        while (batch->result.deliveries) {
                Delivery *d = batch->result.deliveries;
                WallTime answer_at = s->hooks.send ? s->hooks.send(s->userdata, d) : s->now;
                batch->result.deliveries = d->next;
                s->flights =
                        arena_grow(s->arena, s->flights, s->flight_count, &s->flight_capacity, sizeof(StageFlight));
                s->flights[s->flight_count++] = (StageFlight){ d, answer_at, s->instance };
        }
}

int stage_turn(Stage *s)
{
        if (s->is_busy)
                return 0;
        StageInstance *me = &s->instances[s->instance];
        const bool only_listens = me->listens && !s->batch && wall_before(s->now, s->wake_at);
        Batch *batch = stage_batch(s);
        batch->presence = me->presence;
        (void)batch_free(s->last);
        s->last = steal(s->batch);
        batch->now = s->now;
        /* Only polling shows what other instances have scheduled. A single one goes by its hints, so tests notice a missing hint. */
        batch->wants_poll |= s->instance_count > 0 && me->polled_second != s->now.us / SPAN_SECOND.us;
        me->polled_second = s->now.us / SPAN_SECOND.us;
        batch->deliveries_wanted = me->presence.is_stopping ? 0 : s->outbox_room;
        batch->bytes_wanted = INT64_MAX;
        results_add(s, batch);
        observer_move_counts(s->classifier->observer, batch);
        if (s->hooks.prepare)
                s->hooks.prepare(s->userdata, batch);
        engine_run(s->engine, batch);
        if (batch->result.error != 0) {
                s->fault = arena_textf(s->arena, "a transaction failed: %s: " TEXT_F, strerror(-batch->result.error),
                                       TEXT_ARG(batch->result.error_text));
                return batch->result.error;
        }
        flights_end(s, s->instance, s->now);
        flights_begin(s, batch);
        s->wake_at = batch->result.has_more ? s->now : batch->result.wake_at;
        me->tenure = batch->result.tenure;
        me->listens = false;
        if (only_listens && batch->result.commit_took.us == 0)
                return 0;
        for (size_t i = 0; i < s->instance_count; i++)
                s->instances[i].listens = i != s->instance;
        if (s->hooks.review)
                s->hooks.review(s->userdata, batch);
        return 0;
}

static WallTime instance_moment(const Stage *s, size_t instance)
{
        const StageInstance *one = &s->instances[instance];
        WallTime next = one->listens ? s->now : instance == s->instance ? s->wake_at : one->wake_at;
        for (size_t i = 0; i < s->flight_count; i++)
                if (s->flights[i].instance == instance)
                        next = wall_earlier(next, s->flights[i].answer_at);
        return is_working(one) ? wall_later(next, s->now) : WALL_NEVER;
}

/* Of several at one moment, it is the next one's turn. */
static WallTime next_moment(const Stage *s, size_t *ret_instance)
{
        WallTime next = s->batch ? s->now : instance_moment(s, s->instance);
        *ret_instance = s->instance;
        for (size_t i = s->instance_count; !s->batch && i-- > 1;) {
                const size_t other = (s->instance + i) % s->instance_count;
                if (!wall_before(next, instance_moment(s, other)))
                        next = instance_moment(s, *ret_instance = other);
        }
        return next;
}

int stage_advance(Stage *s, WallTime until, bool also_then)
{
        int turns = 0;
        size_t instance;
        for (WallTime next;
             !s->is_busy && ((next = next_moment(s, &instance)).us < until.us || (also_then && next.us == until.us));) {
                turns = next.us <= s->now.us ? turns + 1 : 0;
                if (turns == TURNS_AT_ONCE_MAX) {
                        s->fault = TEXT("the simulation is stuck: time does not advance");
                        return -ELOOP;
                }
                s->now = wall_later(s->now, next);
                stage_switch(s, instance);
                int r = stage_turn(s);
                if (r < 0)
                        return r;
        }
        s->now = until;
        return 0;
}
