/* recheck.c - resumes held cases. A held case waits for the result of its owner's alert, which normally resumes it
 * at once. As a safety net, every held case also has a recheck time in the database. */
#include "cases/events.h"
#include "store/cases.h"
#include "store/due.h"
#include "txn/scheduler.h"

enum {
        CASES_MAX = 64 /* per transaction */
};

typedef struct RecheckJob {
        /* The second of the last run. One run a second keeps an outage with many held cases cheap. */
        int64_t last_second;
} RecheckJob;

static int recheck_next_due(Txn *tx, void *state, WallTime *ret)
{
        const RecheckJob *job = state;
        int64_t *cases;
        if (job->last_second == tx->now.us / SPAN_SECOND.us)
                return 0;
        int count = store_cases_to_recheck(tx->store, tx->now, wall_add(tx->now, SPAN_HOUR), 1, tx->arena, &cases);
        if (count > 0)
                *ret = tx->now;
        return count;
}

static int held_case_recheck(Txn *tx, int64_t number)
{
        Case c;
        AlertState alert;
        int r = store_case_load(tx->store, number, tx->arena, &c);
        if (r < 0)
                return r;
        r = case_alert_state(tx, &c, &alert, &(WallTime){ 0 });
        if (r < 0)
                return r;
        if (alert != ALERT_PENDING) {
                r = case_on_timer(tx, number);
                if (r < 0)
                        return r;
        }
        return store_case_recheck_set(tx->store, number, wall_add(tx->now, SPAN_MINUTE));
}

static int held_cases_recheck_run(Txn *tx, void *state)
{
        RecheckJob *job = state;
        int64_t *cases;
        job->last_second = tx->now.us / SPAN_SECOND.us;
        int count =
                store_cases_to_recheck(tx->store, tx->now, wall_add(tx->now, SPAN_HOUR), CASES_MAX, tx->arena, &cases);
        if (count < 0)
                return count;
        const MonoTime end = txn_slice(tx);
        int r = count;
        for (int i = 0; i < count && !slice_is_over(end); i++) {
                r = held_case_recheck(tx, cases[i]);
                if (r < 0)
                        return r;
        }
        return r;
}

const JobType RECHECK_JOB = {
        .needs_clock = true,
        .state_bytes = sizeof(RecheckJob),
        .next_due = recheck_next_due,
        .run = held_cases_recheck_run,
};
