/* turn_sample.h - for tests of turns: the example company, and batches of its answers and results. */
#pragma once

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <errno.h>
#include <stdio.h>

#include "classify/classifier.h"
#include "engine/engine.h"
#include "txn/batch.h"

static const char CONFIG[] = "tests/scenario/config/example/closedloopd.conf";
static const WallTime TUESDAY = { INT64_C(1794913200000000) }; /* 2026-11-17 11:00 UTC, 08:00 at ana's */

typedef struct Scene {
        Arena *arena;
        Config *config;
        Engine *engine;
        Session *session;
        Classifier *classifier;
        int64_t offset;
} Scene;

/* Takes the store over. */
static Scene *scene_on(Store *its)
{
        static Scene scene;
        CLEANUP(report_freep) Report *report = report_new();
        Text message;
        scene = (Scene){ .arena = arena_new(1 << 16), .classifier = classifier_new(NULL) };
        assert_int_equal(config_load(CONFIG, TUESDAY, report, &scene.config), 0);
        assert_int_equal(engine_new(its, scene.arena, &scene.engine, &message), 0);
        scene.session = engine_session(scene.engine);
        assert_int_equal(engine_reload(scene.engine, scene.config, TUESDAY, scene.arena, &message), 0);
        return &scene;
}

static int scene_end(void **state)
{
        Scene *s = *state;
        s->engine = engine_free(s->engine);
        s->classifier = classifier_free(s->classifier);
        (void)config_unref(s->config);
        (void)arena_free(s->arena);
        return 0;
}

static Batch *batch_at(Scene *s, WallTime now, size_t room)
{
        Batch *batch = batch_new(s->config);
        batch->now = now;
        batch->deliveries_wanted = room;
        batch->bytes_wanted = INT64_MAX;
        return batch;
}

static void batch_answer_of(Scene *s, Batch *batch, WallTime submitted, const char *territory)
{
        char iso[ISO8601_BYTES];
        Place place = { .topic = TEXT("survey-responses"), .offset = s->offset++, .record_time = submitted };
        Text json = arena_textf(s->arena,
                                "{\"id\":\"r-%lld\",\"submitted\":\"" TEXT_F
                                "\",\"customer\":\"c-%lld\",\"territory\":\"%s\",\"nps\":2}",
                                (long long)place.offset, TEXT_ARG(wall_format(submitted, iso)), (long long)place.offset,
                                territory);
        KeptResponse answer;
        const char *reason;
        const SurveyRecord survey_record = { s->config, config_source(s->config, TEXT("relationship")), &place, json, batch->now };
        assert_int_equal(classifier_process(s->classifier, &survey_record, &answer, &reason),
                         RECORD_FLAGGED);
        batch_add(batch, INPUT_RESPONSE)->response.kept = answer;
}

static inline void batch_answer(Scene *s, Batch *batch, WallTime submitted)
{
        batch_answer_of(s, batch, submitted, "BR-S");
}

/* As the loop does: the table of channels learns first. */
static void result_add(Scene *s, Batch *batch, Delivery *d, Fate fate)
{
        ChannelNews news;
        d->fate = fate;
        channels_learn(session_channels(s->session), d, batch->now, &news);
        batch_add(batch, INPUT_RESULT)->sent = d;
}

/* Each delivery is answered the same way; the turn that takes the answers. */
static inline Batch *answer_all(Scene *s, Batch *from, FateKind fate, WallTime now, size_t room)
{
        Batch *batch = batch_at(s, now, room);
        for (Delivery *d = from->result.deliveries; d; d = d->next)
                result_add(s, batch, d, (Fate){ .kind = fate, .detail = "because" });
        engine_run(s->engine, batch);
        assert_int_equal(batch->result.error, 0);
        return batch;
}

static inline size_t count_of(const Batch *batch, Message message)
{
        size_t count = 0;
        for (const Delivery *d = batch->result.deliveries; d; d = d->next)
                count += d->message == message;
        return count;
}
