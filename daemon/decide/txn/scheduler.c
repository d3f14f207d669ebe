#include "txn/scheduler.h"

struct Scheduler {
        Arena *memory;
        const Session *session;
        const JobType *const *types;
        void *states[JOB_MAX];
        WallTime hints[JOB_MAX];
};

Scheduler *scheduler_new(const Session *session, const JobType *const types[static JOB_MAX])
{
        Arena *memory = arena_new(4096);
        Scheduler *s = arena_new_of(memory, Scheduler);
        *s = (Scheduler){ .memory = memory, .session = session, .types = types };
        for (JobId job = 0; job < JOB_MAX; job++)
                s->states[job] = arena_array(memory, int64_t, types[job]->state_bytes / sizeof(int64_t) + 1);
        return s;
}

Scheduler *scheduler_free(Scheduler *s)
{
        for (JobId job = 0; job < JOB_MAX; job++)
                if (s->types[job]->done)
                        s->types[job]->done(s->states[job]);
        (void)arena_free(s->memory);
        return NULL;
}

void *job_state(const Session *session, JobId job)
{
        return session_writer(session)->scheduler->states[job];
}

void scheduler_hint(Scheduler *s, JobId job, WallTime at)
{
        s->hints[job] = wall_earlier(s->hints[job], at);
}

void scheduler_discard_hint(Scheduler *s, JobId job)
{
        s->hints[job] = WALL_NEVER;
}

void scheduler_invalidate(Scheduler *s, unsigned stale)
{
        for (JobId job = 0; job < JOB_MAX; job++) {
                const JobType *type = s->types[job];
                if (stale & (type->resets_on | STALE_WORK | STALE_RELOAD | STALE_TIME))
                        scheduler_hint(s, job, WALL_NONE);
                if (!(stale & type->resets_on))
                        continue;
                if (type->reset)
                        type->reset(s->states[job], s->session, stale);
                else
                        memset(s->states[job], 0, type->state_bytes);
        }
}

static WallTime job_wake_at(const Scheduler *s, JobId job)
{
        return s->types[job]->needs_clock && session_writer(s->session)->doubt->is_open ? WALL_NEVER : s->hints[job];
}

WallTime scheduler_wake_at(const Scheduler *s)
{
        WallTime at = WALL_NEVER;
        for (JobId job = 0; job < JOB_MAX; job++)
                at = wall_earlier(at, job_wake_at(s, job));
        return at;
}

static int job_poll(Scheduler *s, Txn *tx, JobId job)
{
        WallTime at = WALL_NEVER;
        const int r = s->types[job]->next_due(tx, s->states[job], &at);
        if (r < 0)
                return r;
        scheduler_hint(s, job, at);
        return 0;
}

int scheduler_poll(Scheduler *s, Txn *tx)
{
        for (JobId job = 0; job < JOB_MAX; job++) {
                const int r = job_poll(s, tx, job);
                if (r < 0)
                        return r;
        }
        return 0;
}

int scheduler_run(Scheduler *s, Txn *tx, JobPhase phase)
{
        for (JobId job = 0; job < JOB_MAX && !tx->batch->is_urgent; job++) {
                if (s->types[job]->phase != phase || wall_before(tx->now, job_wake_at(s, job)))
                        continue;
                int r = s->types[job]->run(tx, s->states[job]);
                scheduler_discard_hint(s, job);
                if (r < 0)
                        return r;
                r = job_poll(s, tx, job);
                if (r < 0)
                        return r;
        }
        return 0;
}
