/* The consistency check finds what is planted behind the engine's back, and nothing in healthy data. */
#include "audit/consistency.h"
#include "store/cases.h"
#include "store/outbox.h"
#include "turn_sample.h"

static int scene_begin(void **state)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1024);
        Store *store;
        assert_int_equal(store_open(":memory:", arena, &store, &(Text){ 0 }), 0);
        *state = scene_on(store);
        return 0;
}

static void findings_expect(Scene *s, WallTime now, const char *expected)
{
        const Consistency result = consistency_check(s->session, now, (Consistency){ 0 });
        assert_true(result.next_at.us != 0);
        assert_string_equal(arena_textf(s->arena, TEXT_F, TEXT_ARG(consistency_text(&result.found, s->arena))).data,
                            expected);
}

static void planted_inconsistencies_are_counted(void **state)
{
        Scene *s = *state;
        Store *store = session_store(s->session);
        CLEANUP(batch_freep) Batch *batch = batch_at(s, TUESDAY, 10);
        for (int i = 0; i < 3; i++)
                batch_answer(s, batch, TUESDAY);
        engine_run(s->engine, batch);
        assert_int_equal(count_of(batch, MESSAGE_ALERT), 3);
        findings_expect(s, TUESDAY, "");
        (void)batch_free(answer_all(s, batch, FATE_ACCEPTED, TUESDAY, 10));
        findings_expect(s, wall_add(TUESDAY, SPAN_DAY), "3 cases with an overdue step (#1, #2, #3)");

        assert_int_equal(store_begin(store), 0);
        for (int64_t number = 1; number <= 2; number++) {
                Case c;
                assert_int_equal(store_case_load(store, number, s->arena, &c), 0);
                Case stuck = c;
                stuck.due_at = WALL_NONE;
                stuck.is_held = number == 2; /* for an alert that has already arrived */
                stuck.sequence++;
                assert_int_equal(store_case_save(store, &c, &stuck), 0);
        }
        Delivery row;
        assert_int_equal(store_delivery_load(store, 3, s->arena, &row), 0);
        row.state = DELIVERY_PENDING;
        row.row = 0;
        row.next_at = TUESDAY;
        row.occurrence++;
        assert_int_equal(store_delivery_add(store, &row), 1);
        row.next_at = WALL_NONE;
        row.list = 99; /* which does not exist */
        assert_int_equal(store_delivery_save(store, &row), 0);
        assert_int_equal(store_commit(store), 0);
        findings_expect(s, TUESDAY,
                        "2 open cases with no next step (#1, #2); 1 pending notification with no next attempt");
}

static void steps_that_are_too_far_or_missing_are_found_and_clock_trust_reschedules_them(void **state)
{
        Scene *s = *state;
        Store *store = session_store(s->session);
        CLEANUP(batch_freep) Batch *batch = batch_at(s, TUESDAY, 10);
        for (int i = 0; i < 3; i++)
                batch_answer(s, batch, TUESDAY);
        engine_run(s->engine, batch);
        (void)batch_free(answer_all(s, batch, FATE_ACCEPTED, TUESDAY, 10));

        assert_int_equal(store_begin(store), 0);
        for (int64_t number = 1; number <= 3; number++) {
                Case c;
                assert_int_equal(store_case_load(store, number, s->arena, &c), 0);
                Case stuck = c;
                stuck.due_at = number == 1 ? wall_add(TUESDAY, span_times(SPAN_DAY, 30)) : WALL_NONE;
                for (size_t i = 0; i < c.steps.count; i++)
                        stuck.steps.items[i].due_at = stuck.due_at;
                FollowUp waits = { number == 3, number == 2 ? FOLLOW_UP_RESOLUTION : FOLLOW_UP_REPLY, c.owner,
                                   .due_at = wall_add(TUESDAY, SPAN_HOUR) };
                if (number > 1) {
                        stuck.state = CASE_CONTACTED;
                        stuck.contacted_at = TUESDAY;
                        stuck.resolve_by = number == 2 ? waits.due_at : WALL_NONE;
                        stuck.steps = (StepList){ 0 };
                        stuck.follow_ups = (FollowUpList){ &waits, 1 };
                }
                assert_int_equal(store_case_save(store, &c, &stuck), 0);
        }
        assert_int_equal(store_commit(store), 0);
        findings_expect(s, TUESDAY,
                        "3 cases with a next step that is missing or later than the policy allows (#1, #2, #3)");

        assert_false(engine_trust_clock(s->engine));
        for (int i = 0; i < 2; i++) {
                CLEANUP(batch_freep) Batch *next = batch_at(s, TUESDAY, 0);
                next->boot = (MonoTime){ 1 };
                engine_run(s->engine, next);
        }
        findings_expect(s, TUESDAY, "");
}

int main(void)
{
        const struct CMUnitTest tests[] = {
                cmocka_unit_test_setup_teardown(planted_inconsistencies_are_counted, scene_begin, scene_end),
                cmocka_unit_test_setup_teardown(
                        steps_that_are_too_far_or_missing_are_found_and_clock_trust_reschedules_them, scene_begin,
                        scene_end),
        };
        return cmocka_run_group_tests(tests, NULL, NULL);
}
