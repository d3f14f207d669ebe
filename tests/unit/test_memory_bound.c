#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "base/arena.h"
#include "base/memory_bound.h"

static const size_t TOO_MUCH = SIZE_MAX / 8;

typedef struct Work {
        size_t bytes;
        int held_destroyed, released_destroyed;
        bool has_ended;
} Work;

static void count_up(void *counter)
{
        ++*(int *)counter;
}

static void work_run(void *userdata)
{
        Work *work = userdata;
        MemoryHold released = { count_up, &work->released_destroyed }, held = { count_up, &work->held_destroyed };
        memory_bound_hold(&released);
        memory_bound_hold(&held);
        memory_bound_release(&released);

        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        (void)arena_weigh(arena);
        assert_non_null(arena_alloc(arena, work->bytes));
        memory_bound_release(&held);
        work->has_ended = true;
}

static void work_that_fits_runs_to_its_end(void **state UNUSED)
{
        Work work = { .bytes = 2 << 20 };
        assert_true(memory_bound_run(work_run, &work));
        assert_true(work.has_ended);
        assert_int_equal(work.held_destroyed + work.released_destroyed, 0);
        assert_int_equal(memory_bound_take_requested(), work.bytes);
}

static void abandoned_work_leaves_nothing_behind(void **state UNUSED)
{
        for (int round = 0; round < 2; round++) {
                Work work = { .bytes = TOO_MUCH };
                assert_false(memory_bound_run(work_run, &work));
                assert_false(work.has_ended);
                assert_int_equal(work.held_destroyed, 1);
                assert_int_equal(work.released_destroyed, 0);
                assert_int_equal(arenas_weighed(), 0);
                assert_true(memory_fits(1 << 20));
        }
}

int main(void)
{
        const struct CMUnitTest tests[] = {
                cmocka_unit_test(work_that_fits_runs_to_its_end),
                cmocka_unit_test(abandoned_work_leaves_nothing_behind),
        };
        return cmocka_run_group_tests(tests, NULL, NULL);
}
