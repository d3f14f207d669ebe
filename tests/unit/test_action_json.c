/* Actions that other systems write to Kafka. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "commands/action_json.h"
#include "store/dead_letters.h"

static const char CONFIG[] = "tests/scenario/config/example/closedloopd.conf";
static const WallTime TUESDAY = { INT64_C(1794913200000000) }; /* 2026-11-17 11:00 UTC, 08:00 at ana's */

static Arena *arena;
static Config *config;

static int setup(void **state UNUSED)
{
        CLEANUP(report_freep) Report *report = report_new();
        arena = arena_new(4096);
        return config_load(CONFIG, TUESDAY, report, &config);
}

static int teardown(void **state UNUSED)
{
        config = config_unref(config);
        arena = arena_free(arena);
        return 0;
}

static DeadLetterRow record_of(const char *json)
{
        return (DeadLetterRow){ .value = text_from(json),
                                .place = {
                                        .topic = TEXT("acts"), .partition = 1, .offset = 42, .record_time = TUESDAY } };
}

static const char *told(const char *json, Act *ret)
{
        const Backend backend = { .config = &config };
        const DeadLetterRow record = record_of(json);
        return action_record_read(&backend, &record, arena, ret);
}

static void assert_text(Text text, const char *expected)
{
        assert_string_equal(text.data ? text.data : "(none)", expected);
}

static void a_record_tells_what_somebody_did(void **state UNUSED)
{
        Act act;
        assert_null(told("{\"case\":12,\"act\":\"contact\",\"by\":\"ana\",\"channel\":\"phone\",\"result\":\"spoke\","
                         "\"note\":\"a new card\",\"at\":\"2026-11-17T07:40:00-03:00\",\"key\":\"call-1\"}",
                         &act));
        assert_int_equal(act.kind, EVENT_CONTACT);
        assert_int_equal(act.case_number, 12);
        assert_int_equal(act.at.us, wall_sub(TUESDAY, span_times(SPAN_MINUTE, 20)).us);
        assert_int_equal(act.told_at.us, TUESDAY.us);
        assert_text(act.by, "ana");
        assert_text(act.note, "a new card");
        assert_text(act.key, "call-1");
        assert_text(act.door, "kafka");
        assert_text(act.caller, "acts/1/42");
        assert_null(act.done);
}

static void without_a_key_its_place_is_one(void **state UNUSED)
{
        Act act;
        assert_null(told("{\"case\":1,\"act\":\"claim\",\"by\":\"ana\"}", &act));
        assert_text(act.key, "kafka acts/1/42");
}

/* However late it is read. */
static void a_time_of_day_is_of_when_it_was_told(void **state UNUSED)
{
        Act act;
        assert_null(told("{\"case\":1,\"act\":\"contact\",\"by\":\"ana\",\"at\":\"07:40\"}", &act));
        assert_int_equal(act.at.us, wall_sub(TUESDAY, span_times(SPAN_MINUTE, 20)).us);
}

static void what_cannot_be_read_says_why(void **state UNUSED)
{
        static const struct {
                const char *json, *reason;
        } cases[] = {
                { NULL, "tombstone" },
                { "{", "not JSON" },
                { "[1]", "case is required: give its number" },
                { "{\"case\":\"12\",\"act\":\"claim\"}", "case is required: give its number" },
                { "{\"case\":1,\"act\":\"sing\"}", "act must be one of contact, attempt, " },
                { "{\"case\":1,\"act\":\"claim\",\"why\":\"x\"}", "claim has no field \"why\"" },
                { "{\"case\":1,\"act\":\"claim\"}", "by is required: give the person's ID from people.csv" },
                { "{\"case\":1,\"act\":\"undo\",\"by\":\"administrator\"}", "by is required: give the person's ID from people.csv" },
                { "{\"case\":1,\"act\":\"contact\",\"by\":\"ana\",\"result\":\"sang\"}", "result must be one of spoke, " },
                { "{\"case\":1,\"act\":\"commit\",\"by\":\"ana\",\"what\":\"x\"}", "due is required: give the due time" },
        };
        Act act;
        for (size_t i = 0; i < COUNT_OF(cases); i++) {
                const char *reason = told(cases[i].json, &act);
                assert_non_null(reason);
                if (!text_starts(text_from(reason), text_from(cases[i].reason)))
                        assert_string_equal(reason, cases[i].reason);
                assert_text(act.door, "kafka");
        }
}

int main(void)
{
        const struct CMUnitTest tests[] = {
                cmocka_unit_test_setup_teardown(a_record_tells_what_somebody_did, setup, teardown),
                cmocka_unit_test_setup_teardown(without_a_key_its_place_is_one, setup, teardown),
                cmocka_unit_test_setup_teardown(a_time_of_day_is_of_when_it_was_told, setup, teardown),
                cmocka_unit_test_setup_teardown(what_cannot_be_read_says_why, setup, teardown),
        };
        return cmocka_run_group_tests(tests, NULL, NULL);
}
