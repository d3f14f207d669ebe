/* recipient.c - whether a queued notification is still needed. */
#include "outbox/alert_failure.h"
#include "outbox/customer.h"
#include "outbox/outbox.h"

/* It has ended or was rescheduled, somebody else keeps it now, or the keeper is back. */
static bool follow_up_is_obsolete(const Txn *tx, const Case *c, const Delivery *row)
{
        const FollowUp *f = follow_up_find(c->follow_ups, row->occurrence);
        if (!f || f->kind == FOLLOW_UP_OUTCOME || f->kind == FOLLOW_UP_REPLY)
                return !f;
        if (row->message == MESSAGE_RESOLUTION_DUE && f->asked > 0)
                return true;
        if ((row->message == MESSAGE_COMMITMENT_DUE || row->message == MESSAGE_UNRESOLVED) && f->asked == 0)
                return true;
        if (row->rung <= RUNG_OF_COVER && !absence_at(session_absences(tx->session), f->who, tx->now))
                return true;
        return delivery_is_to_keeper(row) && !owner_is_gone(tx, f->who) && !roster_group(&tx->config->roster, f->who) &&
               !text_equal(f->who, row->instead_of.data ? row->instead_of : row->recipient);
}

/* Nothing more to say: the customer was reached, the case opened again or changed hands since it was decided, or what
 * is asked about was kept. It was with a transport then, or a crash has brought it back. */
bool outbox_is_obsolete(const Txn *tx, const Case *c, const Delivery *row)
{
        if (row->message == MESSAGE_SYNC)
                return false;
        if (is_for_customer(row->message))
                return customer_message_is_obsolete(tx, c, row);
        if (case_is_forgotten(c) && row->sequence < c->sequence)
                return true;
        if (row->message == MESSAGE_ANSWER || row->changes.data)
                return row->changes.data && outbox_edit_is_obsolete(tx, c, row);
        if (is_of_follow_up(row->message))
                return row->message != MESSAGE_COMMITMENT_SETTLED && follow_up_is_obsolete(tx, c, row);
        if (is_postscript(row->message)) /* but for an alert since, which has said it */
                return c->state == CASE_OPEN && row->epoch != c->epoch &&
                       (!wall_is_set(c->told_at) || wall_before(row->due_at, c->told_at) ||
                        !text_equal(row->recipient, c->owner));
        if (row->message == MESSAGE_OUTCOME_QUESTIONED)
                return row->occurrence > 0 && !follow_up_find(c->follow_ups, row->occurrence);
        if (row->message == MESSAGE_NOTE || row->message == MESSAGE_LOST || row->message == MESSAGE_OUTCOME_CHECK)
                return false;
        if (row->message == MESSAGE_HANDED_OVER)
                return c->state != CASE_CONTACTED ||
                       !(c->owner_is_group ||
                         text_equal(row->instead_of.data ? row->instead_of : row->recipient, c->owner));
        if (row->message == MESSAGE_ALERT_FAILED && alert_failure_is_obsolete(tx, row))
                return true;
        if (row->message == MESSAGE_WIN_UNDONE)
                return text_is(c->outcome, outcome_text(OUTCOME_RECOVERED));
        if (delivery_is_win(tx, row) && !text_equal(row->note, c->outcome))
                return true;
        bool is_plea = row->message == MESSAGE_HELP_NEEDED && row->rung < 0 && c->state == CASE_CONTACTED;
        bool is_news = row->message == MESSAGE_CONTACTED || row->message == MESSAGE_CLOSED || is_plea;
        if (row->epoch != c->epoch || (c->state != CASE_OPEN && !is_news))
                return true;
        bool is_owners = row->why == RECIPIENT_OWNER && !is_news && row->message != MESSAGE_CLAIMED;
        return is_owners && !c->owner_is_group &&
               !text_equal(row->instead_of.data ? row->instead_of : row->recipient, c->owner);
}
