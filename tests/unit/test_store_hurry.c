#include "store_sample.h"

#include <errno.h>

/* A store in a hurry knows most of its cases by heart. Whatever is done to them, it answers as an ordinary one does. */

enum {
        STEPS = 30000, /* so that cases have to give up their places */
        CUSTOMERS = 9000
};

static uint64_t chance = 1;

static int64_t below(int64_t end)
{
        chance = chance * 6364136223846793005 + 1442695040888963407;
        return (int64_t)(chance >> 33) % end;
}

static Text some_source(void)
{
        return below(4) == 0 ? TEXT("repairs") : TEXT("relationship");
}

static Text some_customer(void)
{
        return arena_textf(arena, "c-%lld", (long long)below(CUSTOMERS));
}

static void one_add(Store *both[static 2], int64_t number)
{
        Case c = sample_case(number);
        c.source = some_source();
        c.customer = below(20) == 0 ? TEXT_NONE : some_customer();
        c.due_at = noon_plus(below(5000));
        for (int i = 0; i < 2; i++)
                assert_int_equal(store_case_add(both[i], &c), 0);
}

static void one_change(Store *both[static 2], int64_t number)
{
        Case before[2];
        for (int i = 0; i < 2; i++)
                assert_int_equal(store_case_load(both[i], number, arena, &before[i]), 0);
        assert_int_equal(before[1].sequence, before[0].sequence);
        assert_same_time(before[1].due_at, before[0].due_at);
        assert_same_text(before[1].customer, before[0].customer);
        Case c = before[0];
        c.sequence++;
        c.state = (CaseState)(CASE_OPEN + below(3));
        c.due_at = c.state == CASE_OPEN ? noon_plus(below(5000)) : WALL_NONE;
        if (below(500) == 0) {
                c.forgotten_at = NOON;
                c.customer = TEXT_NONE;
        }
        for (int i = 0; i < 2; i++) {
                assert_int_equal(store_case_save(both[i], &before[i], &c), 0);
                assert_int_equal(store_case_save(both[i], &before[i], &c), -ESTALE);
        }
}

static void both_ask(Store *both[static 2], bool reads_rows)
{
        const Text source = some_source(), customer = some_customer();
        const WallTime now = noon_plus(below(20));
        int64_t found[2][6] = { 0 };
        for (int i = 0; i < 2; i++) {
                Case c;
                CasePlace *due;
                WallTime next;
                found[i][0] =
                        reads_rows && store_case_of_customer(both[i], source, customer, arena, &c) >= 0 ? c.number : 0;
                found[i][1] = store_cases_due(both[i], (CasePlace){ 0 }, now, 10, arena, &due);
                for (int j = 0; j < found[i][1]; j++)
                        found[i][2] = found[i][2] * 7 + due[j].number;
                assert_int_equal(store_next_due(both[i], WALL_NONE, &next), 0);
                found[i][3] = next.us;
                assert_int_equal(reads_rows ? store_count_due(both[i], now, &found[i][4]) : 0, 0);
        }
        assert_memory_equal(found[1], found[0], sizeof(found[0]));
}

static void it_answers_as_an_ordinary_store_does(void **state)
{
        Store *both[2] = { steal(store) };
        Arena *first = arena;
        assert_int_equal(make_memory(state), 0);
        assert_int_equal(store_hurry(both[1] = store), 0);
        assert_int_equal(store_begin(both[0]), 0);
        begin();
        for (int64_t step = 0, cases = 0; step < STEPS; step++) {
                arena_reset(arena);
                if (cases == 0 || below(2) == 0)
                        one_add(both, ++cases);
                else
                        one_change(both, below(2) == 0 ? 1 + below(cases) : cases - below(MIN_OF(cases, INT64_C(20))));
                both_ask(both, step < 1000 || step > STEPS - 3000); /* in between no row is needed */
        }
        (void)store_free(both[0]);
        (void)arena_free(first);
}

int main(void)
{
        const struct CMUnitTest tests[] = { IN_MEMORY(it_answers_as_an_ordinary_store_does) };
        return cmocka_run_group_tests(tests, NULL, NULL);
}
