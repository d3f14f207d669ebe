/* resend_plan.c - decides which failed messages will be sent again, and when they are checked. */
#include "case/delivery_key.h"
#include "case/quiet.h"
#include "outbox/channel_problem.h"
#include "outbox/resend.h"
#include "store/cases.h"
#include "txn/scheduler.h"
#include "txn/subject.h"

static const char DUE_KEY[] = "resend_due";

/* ---- the next check ---------------------------------------------------------------------------------------------- */

int resend_due_load(Txn *tx, WallTime *ret)
{
        WallTime at = WALL_NONE;
        const int r = txn_number_get(tx, DUE_KEY, &at.us);
        if (r < 0)
                return r;

        const bool was_clock_ahead = wall_before(wall_add(tx->now, span_times(RESEND_INTERVAL, 2)), at);
        *ret = was_clock_ahead ? tx->now : at;
        return 0;
}

int resend_due_save(Txn *tx, WallTime at)
{
        if (wall_is_set(at))
                scheduler_hint(tx->writer->scheduler, JOB_RESEND, at);
        return txn_number_set(tx, DUE_KEY, at.us);
}

int resend_wake(Txn *tx)
{
        WallTime due_at;
        const int r = resend_due_load(tx, &due_at);
        if (r < 0 || !wall_is_set(due_at))
                return r;
        const int saved = resend_due_save(tx, tx->now);
        return saved < 0 ? saved : 1;
}

/* ---- which messages ---------------------------------------------------------------------------------------------- */

/* A system or a pager would act on an old event as if it were new, and a customer would wonder at a late message. */
static bool is_for_staff(const Txn *tx, const Delivery *row, const Channel *channel)
{
        if (is_for_customer(row->message) || channel->is_sync || channel->driver->has_incidents)
                return false;
        return txn_recipient(tx, row) != NULL;
}

/* A morning's list is not resent, because the next one replaces it. */
static int is_about_real_cases(Txn *tx, const Delivery *row)
{
        if (row->message == MESSAGE_LIST)
                return !list_is_of_morning(list_kind(row, NULL));
        if (row->case_number == 0 || row->changes.data)
                return 0;

        Case c;
        const int r = store_case_load(tx->store, row->case_number, tx->arena, &c);
        return r < 0 ? r : !c.is_drill;
}

/* A message that outlasts channel.patience opens a problem, which the next message to arrive ends. If that has
 * happened, the channel works, and the failure lies with this message. */
static int has_failed_in_outage(Txn *tx, const Delivery *row)
{
        if (!row->fell_over)
                return 1;

        const int scope = channel_failure_scope(tx, row);
        return scope < 0 ? scope : scope != FAILURE_NONE;
}

static int is_to_be_resent(Txn *tx, const Delivery *row, const Channel *channel)
{
        /* A message that tests the channel fails anew each day, so its age must be limited too. */
        const Span age = wall_since(tx->now, delivery_decided_at(row));
        if (channel->states_give_up || age.us > span_times(SPAN_DAY, RESEND_DAYS).us)
                return 0;
        if (!is_for_staff(tx, row, channel))
                return 0;

        const int r = is_about_real_cases(tx, row);
        return r <= 0 ? r : has_failed_in_outage(tx, row);
}

int resend_plan(Txn *tx, Delivery *row, const Channel *channel)
{
        int r = is_to_be_resent(tx, row, channel);
        if (r <= 0)
                return r;
        row->obstacle = OBSTACLE_OUTAGE;

        WallTime due_at;
        r = resend_due_load(tx, &due_at);
        if (r < 0 || wall_is_set(due_at))
                return r;
        return resend_due_save(tx, wall_add(tx->now, RESEND_INTERVAL));
}
