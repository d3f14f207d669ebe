#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <semaphore.h>

#include "base/job_thread.h"

enum {
        JOBS = 1000
};

static sd_event *event;
static JobThread *thread;
static int order[JOBS], run_count, done_count;
static sem_t here, gate;

static void job_run(void *userdata)
{
        order[run_count++] = *(int *)userdata;
}

static void job_done(void *userdata)
{
        assert_int_equal(order[done_count++], *(int *)userdata);
}

static void gate_run(void *userdata UNUSED)
{
        (void)sem_post(&here);
        (void)sem_wait(&gate);
}

static void settle_until(int count)
{
        while (done_count < count)
                assert_true(sd_event_run(event, 10000000) > 0);
}

static int begin(void **state UNUSED)
{
        run_count = done_count = 0;
        if (sem_init(&here, 0, 0) < 0 || sem_init(&gate, 0, 0) < 0 || sd_event_new(&event) < 0)
                return -1;
        return job_thread_new(event, "jobs", 1, &thread);
}

static int end(void **state UNUSED)
{
        event = sd_event_unref(event);
        return 0;
}

static void jobs_are_done_one_after_the_other_in_their_order(void **state UNUSED)
{
        int numbers[JOBS];
        for (int i = 0; i < JOBS; i++) {
                numbers[i] = i;
                job_thread_add(thread, (Job){ job_run, job_done, &numbers[i] });
        }
        settle_until(JOBS);
        assert_true(job_thread_stop(thread, SPAN_MINUTE));
}

static void what_was_not_begun_at_a_stop_is_never_run(void **state UNUSED)
{
        int number = 7;
        job_thread_add(thread, (Job){ .run = gate_run });
        job_thread_add(thread, (Job){ job_run, job_done, &number });
        (void)sem_wait(&here);
        assert_false(job_thread_stop(thread, (Span){ 1000 })); /* it hangs */
        (void)sem_post(&gate);
        assert_true(job_thread_stop(thread, SPAN_MINUTE));
        assert_int_equal(run_count, 0);
}

static void there_may_be_none_to_stop(void **state UNUSED)
{
        assert_true(job_thread_stop(thread, SPAN_MINUTE));
        assert_true(job_thread_stop(NULL, SPAN_MINUTE));
}

int main(void)
{
        const struct CMUnitTest tests[] = {
                cmocka_unit_test_setup_teardown(jobs_are_done_one_after_the_other_in_their_order, begin, end),
                cmocka_unit_test_setup_teardown(what_was_not_begun_at_a_stop_is_never_run, begin, end),
                cmocka_unit_test_setup_teardown(there_may_be_none_to_stop, begin, end),
        };
        return cmocka_run_group_tests(tests, NULL, NULL);
}
