/* reschedule.c - after a clock that was ahead is corrected, visits all cases once and brings forward the due times
 * that it had set too late. */
#include "cases/stranded.h"
#include "cluster/cluster.h"
#include "store/cases.h"
#include "store/due.h"
#include "store/silences.h"
#include "txn/scheduler.h"

enum {
        CASES_MAX = 512 /* per transaction */
};

static int reschedule_next_due(Txn *tx, void *state UNUSED, WallTime *ret)
{
        int64_t after = -1;
        const int r = txn_number_get(tx, STRANDED_JOB_KEY, &after);
        if (after >= 0)
                *ret = WALL_NONE;
        return r;
}

/* Ends the silences that would last longer than SILENCE_DAYS_MAX from now. The silences job then notifies their
 * authors and releases their cases. */
static int overlong_silences_end(Txn *tx)
{
        const SilenceList all = session_silences(tx->session);
        for (size_t i = 0; i < all.count; i++) {
                Silence s = all.items[i];
                if (wall_since(s.until, tx->now).us <= SILENCE_DAYS_MAX * SPAN_DAY.us)
                        continue;
                s.until = s.remind_at = tx->now;
                const int r = store_silence_save(tx->store, &s);
                if (r < 0)
                        return r;
        }
        scheduler_hint(tx->writer->scheduler, JOB_SILENCES, tx->now);
        cluster_invalidate(tx->writer->cluster, STALE_SILENCES);
        return session_reload(tx->session, STALE_SILENCES);
}

static int reschedule_run(Txn *tx, void *state UNUSED)
{
        int64_t after = -1, next = 0, *cases = NULL;
        int r = txn_number_get(tx, STRANDED_JOB_KEY, &after);
        if (r < 0 || after < 0)
                return r;
        r = after == 0 ? overlong_silences_end(tx) : 0;
        if (r < 0)
                return r;
        r = store_case_next(tx->store, &next);
        if (r < 0)
                return r;

        /* The last transaction handles the cases that are stranded for another reason than the clock. */
        const bool is_last = after >= next;
        const int count = is_last ? cases_due_too_late_find(tx, &cases)
                                  : store_cases_with_future_events(tx->store, after, after + CASES_MAX, tx->now,
                                                                   tx->arena, &cases);
        if (count < 0)
                return count;
        for (int i = 0; i < count; i++) {
                r = case_due_times_recompute(tx, cases[i], is_last);
                if (r < 0)
                        return r;
        }
        return txn_number_set(tx, STRANDED_JOB_KEY, is_last ? -1 : after + CASES_MAX);
}

const JobType RESCHEDULE_JOB = { .phase = JOB_PHASE_BEFORE_INPUTS,
                                 .next_due = reschedule_next_due,
                                 .run = reschedule_run };
