#include "outbox/replaced.h"

#include "case/delivery_key.h"
#include "outbox/lists.h"
#include "store/outbox.h"

enum {
        DELIVERIES_MAX = 512 /* how many of a case's newest deliveries are searched */
};

/* Of several reminders or escalations that a person has missed, the latest says it all. */
static bool is_reminder_or_escalation(const Delivery *row)
{
        if (delivery_is_of_step(row))
                return row->message != MESSAGE_ALERT && row->message != MESSAGE_REOPENED;
        return row->message == MESSAGE_COMMITMENT_DUE || row->message == MESSAGE_UNANSWERED ||
               row->message == MESSAGE_UNRESOLVED || row->message == MESSAGE_HOW_IT_ENDED;
}

static bool is_about_same_work(const Delivery *a, const Delivery *b)
{
        if (delivery_is_of_step(a) || delivery_is_of_step(b))
                return delivery_is_of_step(a) && delivery_is_of_step(b) && a->epoch == b->epoch;
        return a->message == b->message && delivery_follow_up_number(a) == delivery_follow_up_number(b);
}

/* A later message that has failed too is sent again along with this one, or in its place. */
static bool is_later_reminder(const Delivery *other, const Delivery *row)
{
        if (other->row <= row->row || other->state == DELIVERY_DROPPED || !is_reminder_or_escalation(other))
                return false;
        if (!text_equal(other->recipient, row->recipient) || delivery_is_same_notification(other, row))
                return false;
        return is_about_same_work(other, row);
}

int delivery_is_replaced(Txn *tx, const Delivery *row)
{
        if (row->message == MESSAGE_LIST) /* The lines of a failed summary have gone into the next one. */
                return list_kind(row, NULL) == LIST_OF_SUMMARY;
        if (row->case_number == 0 || !is_reminder_or_escalation(row) || !txn_recipient(tx, row))
                return 0;

        const DeliveryFilter filter = { .case_number = row->case_number, .limit = DELIVERIES_MAX };
        Delivery *others;
        const int count = store_deliveries(tx->store, &filter, tx->arena, &others);
        if (count < 0)
                return count;
        Subject s;
        const int r = subject_load(tx, row->case_number, false, &s);
        if (r < 0)
                return r;

        bool is_replaced = false;
        for (const Delivery *other = others; other < others + count && !is_replaced; other++) {
                /* A line of a list says less than a message. */
                const bool is_line = other->list > 0 || list_is_of_morning(outbox_list_kind(tx, &s, &s.c, other));
                is_replaced = !is_line && is_later_reminder(other, row);
        }
        subject_done(&s);
        return is_replaced;
}
