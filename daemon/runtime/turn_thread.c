#include "runtime/turn_thread.h"

#include <stdlib.h>

#include "base/clock.h"

struct TurnThread {
        JobThread *thread;
        Turn *turn;
        int64_t boot_id;
        Batch *lent;
        void (*back)(void *userdata, Batch *batch);
        void *userdata;
};

static void batch_run(void *userdata)
{
        const TurnThread *t = userdata;
        Batch *batch = t->lent;
        batch->now = clock_wall();
        batch->boot = clock_boot();
        batch->boot_id = t->boot_id;
        batch->is_synchronised = clock_is_synchronised();
        turn_run(t->turn, batch);
}

static void batch_done(void *userdata)
{
        TurnThread *t = userdata;
        t->back(t->userdata, steal(t->lent));
}

void turn_thread_submit(TurnThread *t, Batch *batch)
{
        must(!t->lent);
        t->lent = batch;
        job_thread_add(t->thread, (Job){ batch_run, batch_done, t });
}

bool turn_thread_is_idle(const TurnThread *t)
{
        return !t->lent;
}

int turn_thread_new(sd_event *event, Turn *turn, void (*back)(void *userdata, Batch *batch), void *userdata,
                    TurnThread **ret)
{
        TurnThread *t = calloc(1, sizeof(*t));
        must(t != NULL);
        *t = (TurnThread){ .turn = turn, .boot_id = clock_boot_id(), .back = back, .userdata = userdata };
        int r = job_thread_new(event, "turn", 0, &t->thread);
        if (r < 0)
                free(t);
        else
                *ret = t;
        return r;
}

bool turn_thread_stop(TurnThread *t, Span patience)
{
        if (!t)
                return true;
        if (!job_thread_stop(t->thread, patience))
                return false;
        (void)batch_free(t->lent);
        (void)turn_free(t->turn);
        free(t);
        return true;
}
