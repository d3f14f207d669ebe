/* reports.c - what managers and the catch-all were told about a case. */
#include "case/delivery_key.h"
#include "search.h"
#include "txn/subject.h"

/* ---- a missed deadline ------------------------------------------------------------------------------------------- */

static bool step_is_on_its_way(const Delivery *row, WallTime now)
{
        if (row->state != DELIVERY_PENDING || !delivery_is_of_step(row))
                return false;
        const bool is_held = wall_before(now, row->due_at) || row->obstacle == OBSTACLE_ALERT;
        return row->list == 0 && !is_held;
}

static bool reports_miss(const HistoryQuery *query, const Delivery *row)
{
        const bool is_theirs = text_equal(row->recipient, query->reader) || text_equal(row->instead_of, query->reader);
        if (!is_theirs || row->why == RECIPIENT_OWNER)
                return false;
        if (!delivery_is_of_step(row) && row->message != MESSAGE_WINDOW_MISSED)
                return false;
        if (row->state == DELIVERY_ACCEPTED)
                return !wall_before(row->ended_at, case_call_by(query->c));
        return step_is_on_its_way(row, query->tx->now);
}

int history_miss_is_reported(Txn *tx, const Case *c, Text reader)
{
        return history_has(&(HistoryQuery){ tx, c, .reader = reader }, reports_miss);
}

/* An alert that is planned for the owner's working hours is due only then. */
static bool is_late_alert(const HistoryQuery *query, const Delivery *row)
{
        const bool is_alert = is_owner_alert(row->message, row->why) && row->epoch == query->c->epoch;
        if (!is_alert || row->state == DELIVERY_DROPPED)
                return false;
        const WallTime arrived_at = row->state == DELIVERY_ACCEPTED ? row->ended_at : query->tx->now;
        return row->fell_over || wall_since(arrived_at, row->due_at).us >= SPAN_HOUR.us;
}

int history_alert_was_late(Txn *tx, const Case *c)
{
        return history_has(&(HistoryQuery){ tx, c }, is_late_alert);
}

/* ---- a lost customer --------------------------------------------------------------------------------------------- */

static bool reports_loss(const HistoryQuery *query, const Delivery *row)
{
        return row->message == MESSAGE_LOST && row->sequence == query->sequence && !delivery_has_ended_unsent(row);
}

int history_loss_is_reported(Txn *tx, const Case *c, int32_t sequence)
{
        return history_has(&(HistoryQuery){ tx, c, .sequence = sequence }, reports_loss);
}

static bool withdraws_loss(const HistoryQuery *query, const Delivery *row)
{
        if (row->message != MESSAGE_LOSS_UNDONE || delivery_has_ended_unsent(row))
                return false;
        return row->sequence == query->sequence && text_equal(row->recipient, query->reader);
}

int history_loss_withdrawal_is_reported(Txn *tx, const Case *c, int32_t sequence, Text reader)
{
        return history_has(&(HistoryQuery){ tx, c, reader, sequence }, withdraws_loss);
}

static bool says_lost_since_event(const HistoryQuery *query, const Delivery *row)
{
        if (row->sequence < query->sequence || delivery_has_ended_unsent(row))
                return false;
        if (row->changes.data || !txn_recipient(query->tx, row))
                return false;
        const bool shows_outcome = row->message == MESSAGE_CLOSED || row->message == MESSAGE_OUTCOME_QUESTIONED;
        return row->message == MESSAGE_LOST || (shows_outcome && row->sequence == query->sequence);
}

int history_loss_reports_list(Txn *tx, const Case *c, int32_t sequence, Delivery **ret)
{
        return history_select(&(HistoryQuery){ tx, c, .sequence = sequence }, says_lost_since_event, ret);
}

/* ---- a response that was too old for an alert -------------------------------------------------------------------- */

static bool reports_too_old(const HistoryQuery *query, const Delivery *row)
{
        const bool has_arrived = row->message == MESSAGE_TOO_OLD && row->state == DELIVERY_ACCEPTED;
        return has_arrived && text_equal(row->recipient, query->reader);
}

int history_too_old_is_reported(Txn *tx, const Case *c, Text reader)
{
        return history_has(&(HistoryQuery){ tx, c, .reader = reader }, reports_too_old);
}
