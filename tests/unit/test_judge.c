/* What `map test` says of a message: what the service would read in it, and what it would make of it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "classify/judge.h"

static const char CONFIG[] = "tests/scenario/config/example/closedloopd.conf";
static const WallTime NOW = { INT64_C(1794913200000000) }; /* 2026-11-17 11:00 UTC */

static Arena *arena;
static Config *config;
static Classifier *classifier;

static int begin(void **state UNUSED)
{
        CLEANUP(report_freep) Report *report = report_new();
        arena = arena_new(1 << 16);
        classifier = classifier_new(NULL);
        return config_load(CONFIG, NOW, report, &config);
}

static int end(void **state UNUSED)
{
        classifier = classifier_free(classifier);
        config = config_unref(config);
        arena = arena_free(arena);
        return 0;
}

static const JsonValue *explained(const char *source, const char *json)
{
        Buffer b = buffer_in(arena);
        JsonWriter w = json_writer(&b);
        const JsonValue *root = NULL;
        Place place = { .topic = TEXT("t"), .record_time = NOW };
        judge_explain(classifier, config, config_source(config, text_from(source)), &place, text_from(json), NOW, &w);
        assert_int_equal(json_read_in(arena, buffer_text(&b), &root), JSON_FAULT_NONE);
        return root;
}

static Text said_of(const JsonValue *root, const char *field, const char *what)
{
        for (JsonWalk w = json_walk(json_get(root, TEXT("fields"))); json_next(&w);)
                if (text_is(json_text(json_get(w.value, TEXT("name"))), field))
                        return json_text(json_get(w.value, text_from(what)));
        return TEXT_NONE;
}

static void assert_text(Text found, const char *expected)
{
        if (!text_is(found, expected))
                fail_msg("\"" TEXT_F "\" instead of \"%s\"", TEXT_ARG(found), expected);
}

static void it_says_what_the_service_would_make_of_an_answer(void **state UNUSED)
{
        static const struct {
                const char *source, *json, *becomes;
        } cases[] = {
                { "relationship", "{\"id\":1,\"nps\":1,\"customer\":\"c-1\",\"territory\":\"BR-S\"}",
                  "a case for ana" },
                { "relationship", "{\"id\":1,\"nps\":1,\"territory\":\"BR-S\"}",
                  "counted, no case: it has no customer ID" },
                { "shop", "{\"id\":1,\"nps\":1,\"territory\":\"BR-S\"}", "a case for ana" },
                { "relationship",
                  "{\"id\":1,\"nps\":1,\"customer\":1,\"territory\":\"BR-S\",\"submitted\":\"2026-10-17T11:00:00Z\"}",
                  "a case for ana, but too old to alert" },
                { "relationship", "{\"id\":1,\"nps\":9}", "counted, no case: no call is needed" },
                { "relationship", "{\"id\":1,\"NPS\":1}",
                  "counted, no case: none of the scores that the rules use could be read" },
        };
        for (size_t i = 0; i < COUNT_OF(cases); i++) {
                const JsonValue *root = explained(cases[i].source, cases[i].json);
                assert_text(json_text(json_get(root, TEXT("becomes"))), cases[i].becomes);
                bool is_routed = strncmp(cases[i].becomes, "a case", 6) == 0 || strstr(cases[i].becomes, "no customer");
                assert_int_equal(json_text(json_get(root, TEXT("owner"))).data != NULL, is_routed);
        }
}

static void a_field_that_is_not_there_is_shown_with_its_path_and_the_keys_that_are(void **state UNUSED)
{
        const JsonValue *root =
                explained("relationship", "{\"id\":1,\"nps\":1,\"Customer ID\":\"c-1\",\"comment\":\"\"}");
        assert_text(said_of(root, "customer", "why"), "missing from the record at customer");
        assert_text(said_of(root, "customer", "near"), "id, nps, 'Customer ID', comment");
        assert_text(said_of(root, "comment", "why"), "empty at comment");
        root = explained("relationship", "{\"id\":1,\"nps\":11}");
        assert_text(said_of(root, "nps", "why"), "outside its scale at nps");
}

static bool is_for_a_turn(const Source *source, int id, int nps, WallTime at)
{
        KeptResponse answer;
        const char *reason;
        Text json = arena_textf(arena, "{\"id\":%d,\"nps\":%d}", id, nps);
        const SurveyRecord survey_record = { config, source, &(Place){ .topic = TEXT("t"), .record_time = at }, json, at };
        (void)classifier_process(classifier, &survey_record, &answer, &reason);
        bool is_kept = answer.memory != NULL;
        (void)arena_free(answer.memory);
        return is_kept;
}

static void a_satisfied_answer_is_looked_up_only_where_it_may_correct_another(void **state UNUSED)
{
        enum {
                UNHAPPY = 20000
        };
        Growing *growing = growing_new();
        Source source = config->sources[0];
        int in_vain = 0;
        classifier->keep.growing = growing;
        source.edit_period = SPAN_ZERO;
        assert_false(is_for_a_turn(&source, 0, 9, NOW));
        source.edit_period = SPAN_DAY;
        assert_true(is_for_a_turn(&source, 0, 9, NOW)); /* what the store has is not known yet */
        growing_set_whole(growing, true);
        for (int id = 0; id < UNHAPPY; id++)
                assert_true(is_for_a_turn(&source, id, 1, NOW));
        for (int id = 0; id < UNHAPPY; id++) {
                assert_true(is_for_a_turn(&source, id, 9, wall_add(NOW, source.edit_period)));
                in_vain += is_for_a_turn(&source, UNHAPPY + id, 9, NOW);
        }
        assert_in_range(in_vain, 0, UNHAPPY / 100);
        assert_false(is_for_a_turn(&source, 0, 9, wall_add(NOW, span_times(source.edit_period, 2))));
        classifier->keep.growing = growing_free(growing);
}

int main(void)
{
        const struct CMUnitTest tests[] = {
                cmocka_unit_test(a_satisfied_answer_is_looked_up_only_where_it_may_correct_another),
                cmocka_unit_test(it_says_what_the_service_would_make_of_an_answer),
                cmocka_unit_test(a_field_that_is_not_there_is_shown_with_its_path_and_the_keys_that_are),
        };
        return cmocka_run_group_tests_name("judge", tests, begin, end);
}
