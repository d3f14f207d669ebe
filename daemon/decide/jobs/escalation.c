/* escalation.c - runs the escalation steps and follow-ups that are due. */
#include "cases/events.h"
#include "cases/prefetch.h"
#include "store/cases.h"
#include "txn/scheduler.h"

enum {
        CASES_MAX = 256,          /* per transaction */
        BACKLOG_CASES_MAX = 1024, /* takes about 20 ms, which an alert may have to wait */
        /* During a backlog, only every 16th transaction passes deliveries on to the event loop. */
        BACKLOG_SEND_EVERY = 16,
};

typedef struct EscalationJob {
        unsigned backlog_runs; /* consecutive runs that left due cases behind */
        /* The last case visited while the clock is in doubt. Cases stay due then, and must be visited only once. */
        CasePlace after;
} EscalationJob;

static int escalation_next_due(Txn *tx, void *state, WallTime *ret)
{
        const EscalationJob *job = state;
        CasePlace *next;
        if (!txn_clock_in_doubt(tx))
                return store_next_due(tx->store, WALL_NONE, ret);
        int count = store_cases_due(tx->store, job->after, WALL_NEVER, 1, tx->arena, &next);
        if (count > 0)
                *ret = next->at;
        return count;
}

/* During a backlog, the steps are stored first and most of their messages are sent afterwards, because sending is
 * slower and would make the last steps late. */
static int escalation_run(Txn *tx, void *state)
{
        EscalationJob *job = state;
        CasePlace *due;
        const int most = job->backlog_runs > 0 ? BACKLOG_CASES_MAX : CASES_MAX;
        int count = store_cases_due(tx->store, job->after, tx->now, (size_t)most, tx->arena, &due);
        if (count == most && job->backlog_runs % BACKLOG_SEND_EVERY != 0)
                tx->batch->deliveries_wanted = tx->batch->result.delivery_count;
        prefetch_due(tx, due, count);
        const MonoTime end = txn_slice(tx);
        int done = 0, r = MIN_OF(count, 0);
        while (done < count && r >= 0 && (done == 0 || !slice_is_over(end)))
                r = case_on_timer(tx, due[done++].number);
        tx->effects.has_backlog = count == most || done < count;
        tx->batch->result.has_more |= tx->effects.has_backlog;
        job->backlog_runs = tx->effects.has_backlog ? job->backlog_runs + 1 : 0;
        if (done > 0 && txn_clock_in_doubt(tx))
                job->after = due[done - 1];
        return r;
}

const JobType ESCALATION_JOB = {
        .state_bytes = sizeof(EscalationJob),
        .resets_on = STALE_WORK | STALE_TIME,
        .next_due = escalation_next_due,
        .run = escalation_run,
};
