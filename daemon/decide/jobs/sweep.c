/* sweep.c - passes the result of a grouped notification on to its entries. */
#include <errno.h>

#include "outbox/lists.h"
#include "outbox/outbox.h"
#include "outbox/recipient.h"
#include "store/cases.h"
#include "store/due.h"
#include "store/grouping.h"
#include "store/outbox.h"
#include "txn/scheduler.h"

enum {
        SWEPT_MAX = 256 /* per transaction */
};

/* Makes a failed entry pending again, so that it is retried with its list, unless the entry is obsolete. */
static int failed_entry_retry_unless_obsolete(Txn *tx, Delivery *row)
{
        Case c;
        int r = row->case_number > 0 ? store_case_load(tx->store, row->case_number, tx->arena, &c) : 0;
        if (r < 0 || (row->case_number > 0 && recipient_drop_reason(tx, &c, row)))
                return r == -ENOENT ? 0 : r;
        row->state = DELIVERY_PENDING;
        row->ended_at = WALL_NONE;
        return store_delivery_save(tx->store, row);
}

static int entry_end_with_list(Txn *tx, Delivery *row, const Delivery *list)
{
        delivery_end(row, list->state, list->ended_at);
        row->first_tried_at = list->first_tried_at;
        row->fate.code = list->fate.code;
        row->detail = arena_textf(tx->arena, "sent with its list on " TEXT_F, TEXT_ARG(list->channel));
        int r = store_delivery_save(tx->store, row);
        return r < 0 || row->state != DELIVERY_ACCEPTED ? r : store_delivery_drop_others(tx->store, row, tx->now);
}

/* Handles an accepted entry whose list has bounced, by making it wait for that list again. Returns 1 if the entry is
 * pending now, 0 if it needs nothing more, or a negative errno. */
static int entry_handle_bounce(Txn *tx, const ListSight *list, Delivery *row)
{
        if (list->state == DELIVERY_ACCEPTED) /* Another channel has accepted the list. */
                return 0;
        delivery_end(row, DELIVERY_FAILED, tx->now);
        row->detail = TEXT("the email with its list bounced");
        int r = store_delivery_record_bounce(tx->store, row);
        if (r < 0)
                return r;
        r = failed_entry_retry_unless_obsolete(tx, row);
        return r < 0 ? r : row->state == DELIVERY_PENDING;
}

/* Passes the list's result on to one entry. If the list was dropped, because its recipient has left or is away, the
 * entry is released to be routed on its own. If the list failed, the same applies to summary lines and to cases that
 * were too old to alert, because no escalation makes up for their loss. */
static int entry_apply_list_result(Txn *tx, const ListSight *list, Delivery *row)
{
        int r = row->state == DELIVERY_ACCEPTED ? entry_handle_bounce(tx, list, row) : 1;
        if (r <= 0)
                return r;
        if (row->state == DELIVERY_FAILED)
                return list->state == DELIVERY_PENDING ? failed_entry_retry_unless_obsolete(tx, row) : 0;
        if (!list->best || list->state == DELIVERY_DROPPED)
                return outbox_entry_release(tx, row, HOLD_UNASKED);
        const bool needs_next_list = list->state == DELIVERY_FAILED && (message_has(row->message, KIND_IS_RELISTED) ||
                                                                        list_kind(list->best, NULL) == LIST_OF_SUMMARY);
        if (needs_next_list)
                return outbox_entry_release(tx, row, HOLD_UNASKED);
        bool wakes = is_owner_alert(row->message, row->why) && (list->is_given_up || list->state == DELIVERY_ACCEPTED);
        /* After an acceptance, wake only a held case. One that has recorded its alert as accepted would not notice a
         * later bounce. */
        r = wakes && list->state == DELIVERY_ACCEPTED ? store_case_has_held_steps(tx->store, row->case_number, &wakes)
                                                      : 0;
        if (wakes)
                txn_wake_case(tx, row->case_number);
        return r < 0 || list->state == DELIVERY_PENDING ? r : entry_end_with_list(tx, row, list->best);
}

/* Processes the sweep's next entries, and returns their number. */
static int list_result_apply_to_next_entries(Txn *tx, SweepRow *sweep)
{
        ListSight list;
        Delivery *rows;
        int count = store_sweep_entries(tx->store, sweep, SWEPT_MAX, tx->arena, &rows);
        if (count < 0)
                return count;
        int r = outbox_list_load(tx, sweep->list, &list);
        if (r < 0)
                return r;
        for (int i = 0; i < count; i++) {
                sweep->after = rows[i].row;
                const ArenaMark start = arena_mark(tx->arena);
                r = entry_apply_list_result(tx, &list, &rows[i]);
                arena_rewind(tx->arena, start);
                if (r < 0)
                        return r;
        }
        r = count == SWEPT_MAX ? store_sweep_save(tx->store, sweep) : store_sweep_end(tx->store, sweep);
        return r < 0 ? r : count;
}

static int sweep_next_due(Txn *tx, void *state UNUSED, WallTime *ret)
{
        int r = store_sweep_next(tx->store, &(SweepRow){ 0 });
        if (r >= 0)
                *ret = WALL_NONE;
        return r == -ENOENT ? 0 : r;
}

static int sweep_run(Txn *tx, void *state UNUSED)
{
        int r = 0;
        for (int swept = 0; swept < SWEPT_MAX; swept += r + 1) {
                SweepRow sweep;
                r = store_sweep_next(tx->store, &sweep);
                if (r == -ENOENT)
                        return 0;
                if (r < 0)
                        return r;
                r = list_result_apply_to_next_entries(tx, &sweep);
                if (r < 0)
                        return r;
        }
        return r;
}

const JobType SWEEP_JOB = { .phase = JOB_PHASE_AFTER_INPUTS, .next_due = sweep_next_due, .run = sweep_run };
