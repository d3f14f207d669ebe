#include "base/beside.h"

#include <pthread.h>
#include <sched.h>
#include <stdbool.h>

#include "base/clock.h"
#include "base/must.h"

typedef struct BesideWork {
        void (*run)(void *piece);
        void *piece;
} BesideWork;

static void *work_run(void *userdata)
{
        const BesideWork *work = userdata;
        work->run(work->piece);
        return NULL;
}

void run_beside(void (*run)(void *piece), void *here, void *there)
{
        BesideWork work = { run, there };
        pthread_t thread;
        const bool has_thread = there && pthread_create(&thread, NULL, work_run, &work) == 0;
        run(here);
        if (has_thread)
                must(pthread_join(thread, NULL) == 0);
        else if (there)
                run(there);
}

/* An alert gives the processor back at once. Who keeps it is long work too, and gets no more than their half. */
void give_way(void)
{
        enum {
                KEPT_US = 2000
        };
        static _Thread_local int64_t again_at;
        const int64_t before = clock_mono().us;
        if (before < again_at)
                return;
        (void)sched_yield();
        const int64_t after = clock_mono().us, took = after - before;
        again_at = took > KEPT_US ? after + took : 0;
}
