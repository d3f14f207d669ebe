#include "outbox/alert_wait.h"

#include "case/delivery_key.h"
#include "outbox/channel_problem.h"
#include "outbox/lists.h"
#include "outbox/outbox.h"
#include "outbox/resend.h"
#include "store/outbox.h"

enum {
        DELIVERIES_MAX = 512 /* how many of a case's newest deliveries are searched for its alert */
};

/* If the alert's next attempt is further off, as for a part-timer, the manager had better hear first. */
#define ALERT_WAIT_MAX SPAN_DAY

static bool is_step_after_alert(const Txn *tx, const Delivery *row)
{
        const bool is_reminder_or_escalation =
                row->message == MESSAGE_REMINDER || row->message == MESSAGE_HELP_NEEDED ||
                row->message == MESSAGE_HELP_TOLD || row->message == MESSAGE_WINDOW_MISSED;
        return is_reminder_or_escalation && delivery_is_of_step(row) && txn_recipient(tx, row);
}

static int step_hold(Txn *tx, Delivery *row, WallTime until)
{
        row->obstacle = OBSTACLE_ALERT;
        row->list = 0;
        delivery_allow_grouping(row);
        const int r = outbox_postpone(tx, row, until);
        return r < 0 ? r : 1;
}

/* ---- while the alert is undelivered ------------------------------------------------------------------------------ */

/* Loads the delivery that carries an alert: the alert itself, or its list. */
static int carrier_load(Txn *tx, const Delivery *alert, Delivery *ret)
{
        if (alert->list == 0) {
                *ret = *alert;
                return 0;
        }
        return store_delivery_load(tx->store, alert->list, tx->arena, ret);
}

/* Returns whether the alert can be expected to arrive as soon as the step could. That is not so if only the owner's
 * address fails. */
static int is_in_same_outage(Txn *tx, const Delivery *carrier, const Delivery *step)
{
        if (carrier->state != DELIVERY_PENDING && !delivery_awaits_resend(carrier))
                return 0;
        if (!outbox_is_same_host(tx, carrier, step))
                return 0;

        const int scope = channel_failure_scope(tx, carrier);
        if (scope != FAILURE_OF_RECIPIENT)
                return scope < 0 ? scope : 1;
        const int own_scope = channel_failure_scope(tx, step);
        return own_scope < 0 ? own_scope : own_scope != FAILURE_NONE;
}

/* Returns 1 and sets *ret if an alert of the step's case is in the same outage; otherwise returns 0. */
static int delayed_alert_find(Txn *tx, const Delivery *step, Delivery *ret)
{
        const DeliveryFilter filter = { .case_number = step->case_number, .limit = DELIVERIES_MAX };
        Delivery *rows;
        const int count = store_deliveries(tx->store, &filter, tx->arena, &rows);
        for (int i = 0; i < count; i++) {
                if (!is_owner_alert(rows[i].message, rows[i].why) || rows[i].epoch != step->epoch)
                        continue;
                if (rows[i].state == DELIVERY_DROPPED)
                        continue;

                int r = carrier_load(tx, &rows[i], ret);
                if (r < 0)
                        return r;
                r = is_in_same_outage(tx, ret, step);
                if (r != 0)
                        return r;
        }
        return MIN_OF(count, 0);
}

static int wait_for_alert(Txn *tx, Delivery *row)
{
        if (!row->fell_over && outbox_next_channel(tx, row)) /* It must be tried, to get to that channel. */
                return 0;

        Delivery alert;
        int r = delayed_alert_find(tx, row, &alert);
        if (r <= 0)
                return r;

        /* The step might have shown that the channel works again. The alert does that in its place. */
        r = delivery_awaits_resend(&alert) ? resend_enqueue(tx, &alert) : 1;
        if (r <= 0)
                return r;

        const WallTime next_at = wall_later(alert.next_at, tx->now);
        if (wall_since(next_at, tx->now).us > ALERT_WAIT_MAX.us)
                return 0;
        return step_hold(tx, row, wall_add(next_at, SPAN_MINUTE));
}

/* ---- once it has arrived ----------------------------------------------------------------------------------------- */

static int wait_for_notice(Txn *tx, const LadderScene *scene, const Case *c, Delivery *row)
{
        if (!wall_before(delivery_decided_at(row), c->told_at))
                return 0;

        if (!step_is_about_the_owner(&(Step){ .why = row->why, .message = row->message })) {
                if (c->owner_is_group) /* Another member's alert may have arrived. */
                        return 0;
                const int r = outbox_drop(tx, row, TEXT("covered by the alert, which arrived late"));
                return r < 0 ? r : 1;
        }

        const WallTime notice_ends_at = ladder_delay_from(scene, scene->policy->least_notice, c->told_at);
        if (!wall_before(tx->now, notice_ends_at))
                return 0;
        row->first_tried_at = WALL_NONE; /* It no longer waits for its channel. */
        return step_hold(tx, row, notice_ends_at);
}

int alert_wait_apply(Txn *tx, const LadderScene *scene, Case *c, Delivery *row)
{
        if (!is_step_after_alert(tx, row) || txn_clock_in_doubt(tx))
                return 0;

        if (!wall_is_set(c->told_at)) {
                AlertState alert;
                WallTime told_at;
                const int r = store_alert_state(tx->store, c->number, c->epoch, &alert, &told_at);
                if (r < 0 || alert == ALERT_NONE)
                        return r;
                if (alert != ALERT_ACCEPTED)
                        return wait_for_alert(tx, row);
                c->told_at = told_at;
        }
        if (wall_before(tx->now, c->told_at)) /* by a clock that was ahead */
                return 0;
        return wait_for_notice(tx, scene, c, row);
}
