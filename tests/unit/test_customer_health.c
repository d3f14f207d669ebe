/* When refused messages to customers are a fault, and what ends it. */
#include "turn_sample.h"

#include "outbox/customer_health.h"

static int scene_begin(void **state)
{
        Store *store;
        Text message;
        CLEANUP(arena_freep) Arena *arena = arena_new(256);
        assert_int_equal(store_open(":memory:", arena, &store, &message), 0);
        *state = scene_on(store);
        return 0;
}

/* Each case has one message, of the same number. BLAME_UNKNOWN: it is accepted. */
static void result(Scene *s, int minute, int64_t number, const char *address, Blame blame, bool came_back)
{
        Txn tx = txn_new(s->session, s->arena, wall_add(TUESDAY, span_times(SPAN_MINUTE, minute)));
        const Delivery row = { .row = number, .case_number = number, .fate.blame = blame };
        assert_int_equal(store_begin(tx.store), 0);
        const int r = blame == BLAME_UNKNOWN ? customer_health_record_acceptance(&tx, &row, text_from(address))
                                             : customer_health_record_refusal(&tx, &row, text_from(address), came_back);
        assert_int_equal(store_end(tx.store, r), 0);
}

static bool has_fault(Scene *s, int minute, CustomerFaultKind kind)
{
        CustomerFault faults[CUSTOMER_FAULT_MAX];
        const WallTime now = wall_add(TUESDAY, span_times(SPAN_MINUTE, minute));
        assert_int_equal(customer_faults_load(session_store(s->session), now, s->arena, faults), 0);
        return wall_is_set(faults[kind].since);
}

static void a_refused_sender_ends_with_a_message_that_does_not_come_back(void **state)
{
        Scene *s = *state;
        result(s, 0, 1, "a@strict.example", BLAME_AUTHENTICATION, true);
        result(s, 1, 2, "b@lax.example", BLAME_UNKNOWN, false);
        assert_true(has_fault(s, 100000, CUSTOMER_FAULT_SENDER));
        result(s, 20, 3, "c@strict.example", BLAME_UNKNOWN, false);
        result(s, 21, 3, "c@strict.example", BLAME_ADDRESS, true);
        assert_true(has_fault(s, 100000, CUSTOMER_FAULT_SENDER));
        result(s, 40, 4, "d@STRICT.example", BLAME_UNKNOWN, false);
        assert_true(has_fault(s, 49, CUSTOMER_FAULT_SENDER));
        assert_false(has_fault(s, 50, CUSTOMER_FAULT_SENDER));

        result(s, 60, 5, "e@forwarder.example", BLAME_AUTHENTICATION, true);
        for (int64_t number = 6; number < 16; number++)
                result(s, 61, number, "f@lax.example", BLAME_UNKNOWN, false);
        assert_false(has_fault(s, 71, CUSTOMER_FAULT_SENDER));

        result(s, 80, 20, NULL, BLAME_SENDER, false);
        assert_true(has_fault(s, 80, CUSTOMER_FAULT_SENDER));
        result(s, 81, 21, "g@lax.example", BLAME_UNKNOWN, false);
        assert_false(has_fault(s, 81, CUSTOMER_FAULT_SENDER));
}

static void bounces_are_in_a_row_if_their_messages_were(void **state)
{
        Scene *s = *state;
        for (int64_t number = 1; number <= 400; number++)
                result(s, 0, number, NULL, BLAME_UNKNOWN, false);
        for (int64_t number = 10; number <= 400; number += 10)
                result(s, 1, number, NULL, BLAME_ADDRESS, true);
        assert_false(has_fault(s, 1, CUSTOMER_FAULT_ADDRESSES));
        for (int64_t number = 371; number <= 400; number++)
                result(s, 2, number, NULL, BLAME_ADDRESS, true);
        assert_true(has_fault(s, 100000, CUSTOMER_FAULT_ADDRESSES));
        assert_false(has_fault(s, 2, CUSTOMER_FAULT_SENDER));
}

int main(void)
{
        const struct CMUnitTest tests[] = {
                cmocka_unit_test_setup_teardown(a_refused_sender_ends_with_a_message_that_does_not_come_back,
                                                scene_begin, scene_end),
                cmocka_unit_test_setup_teardown(bounces_are_in_a_row_if_their_messages_were, scene_begin, scene_end),
        };
        return cmocka_run_group_tests(tests, NULL, NULL);
}
