/* scheduler.h - runs the jobs of job_tbl.h when they are due.
 * The database decides: about once a second scheduler_poll() asks every job for its due time. In between, a hint can make a
 * job run earlier. A lost hint therefore delays work until the next poll, and no longer.
 * Owns:    each job's state and hint.
 * Errors:  those of the store. */
#pragma once

#include "txn/job_tbl.h"
#include "txn/txn.h"

#define JOB_ID(id, type) id,
typedef enum JobId { JOBS(JOB_ID) JOB_MAX } JobId;

typedef enum JobPhase {
        JOB_PHASE_TIMERS, /* after the two other phases; the default */
        JOB_PHASE_BEFORE_INPUTS,
        JOB_PHASE_AFTER_INPUTS,
} JobPhase;

typedef struct JobType {
        JobPhase phase;
        bool needs_clock;   /* pauses while the clock is in doubt */
        size_t state_bytes; /* The size of the job's state, which starts zeroed. Losing the state may only repeat work. */
        unsigned resets_on; /* the Stale bits that reset the job's state and make it run */
        /* Sets *ret, which starts as WALL_NEVER, to the job's next due time. It may only read, and may be called
         * outside a transaction. */
        int (*next_due)(Txn *tx, void *state, WallTime *ret);
        /* Does a bounded amount of work. May be called when nothing is due. */
        int (*run)(Txn *tx, void *state);
        void (*reset)(void *state, const Session *session, unsigned stale); /* If NULL, a reset zeroes the state. */
        void (*done)(void *state);                                          /* Frees what the state holds. May be NULL. */
} JobType;

#define JOB_DECLARE(id, type) extern const JobType type;
JOBS(JOB_DECLARE)

typedef struct Scheduler Scheduler;

Scheduler *scheduler_new(const Session *session, const JobType *const types[static JOB_MAX]);
Scheduler *scheduler_free(Scheduler *s);

int scheduler_poll(Scheduler *s, Txn *tx) MUST_CHECK;
int scheduler_run(Scheduler *s, Txn *tx, JobPhase phase) MUST_CHECK;
WallTime scheduler_wake_at(const Scheduler *s);
void scheduler_hint(Scheduler *s, JobId job, WallTime at);
void scheduler_discard_hint(Scheduler *s, JobId job);
void scheduler_invalidate(Scheduler *s, unsigned stale);
void *job_state(const Session *session, JobId job); /* Returns the job's state. Only the job's own file knows the state's type. */
