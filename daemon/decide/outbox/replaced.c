#include "outbox/replaced.h"

#include "case/delivery_key.h"
#include "outbox/lists.h"
#include "outbox/recipient.h"
#include "store/outbox.h"

enum {
        DELIVERIES_MAX = 512 /* how many of a case's newest deliveries are searched */
};

/* Of several requests or escalations for the same work that a person has missed, the latest says it all. */
static bool is_request_or_escalation(const Delivery *row)
{
        if (row->case_number == 0 || row->changes.data)
                return false;
        if (delivery_is_of_step(row))
                return row->message != MESSAGE_ALERT && row->message != MESSAGE_REOPENED;
        if (is_of_follow_up(row->message))
                return row->message != MESSAGE_COMMITMENT_SETTLED;
        return row->message == MESSAGE_REMINDER;
}

static bool is_about_same_work(const Delivery *earlier, const Delivery *later)
{
        if (is_of_follow_up(earlier->message) && is_of_follow_up(later->message))
                return delivery_follow_up_number(earlier) == delivery_follow_up_number(later);

        /* A step asks for the call, or for the result of the appointment. */
        const bool is_about_call = !is_of_follow_up(earlier->message) || earlier->message == MESSAGE_DID_YOU_MEET;
        return is_about_call && !is_of_follow_up(later->message) && earlier->epoch == later->epoch;
}

/* A line of a morning's list says less than a message, so neither replaces the other. A list's only line leaves as a
 * message. */
static bool is_line(const Txn *tx, const Subject *s, const Delivery *row)
{
        const bool leaves_alone = row->hold == HOLD_MORNING && row->list == 0;
        return !leaves_alone && list_is_of_morning(outbox_list_kind(tx, s, &s->c, row));
}

/* A message that is being retried must still reach its recipient's next channel. If repeats came faster than
 * channel.patience, each would otherwise be replaced before that (guarantee L3). */
static bool pending_message_may_yield(const Delivery *row, const Delivery *later)
{
        const bool awaits_fallback = wall_is_set(row->first_tried_at) && !row->fell_over;
        return later->state == DELIVERY_PENDING && text_equal(later->channel, row->channel) && !awaits_fallback;
}

/* A later message that has failed too is sent again in place of a failed one. */
static bool later_message_arrives(const Txn *tx, const Case *c, const Delivery *row, const Delivery *later)
{
        if (later->state == DELIVERY_ACCEPTED)
                return true;
        if (later->state == DELIVERY_DROPPED || wall_before(tx->now, later->due_at))
                return false;
        if (row->state == DELIVERY_PENDING && !pending_message_may_yield(row, later))
                return false;
        return !recipient_drop_reason(tx, c, later);
}

static bool may_be_replaced(const Txn *tx, const Subject *s, const Delivery *row)
{
        return is_request_or_escalation(row) && txn_recipient(tx, row) && !is_line(tx, s, row);
}

static bool asks_again(const Txn *tx, const Subject *s, const Delivery *row, const Delivery *other)
{
        if (other->sequence <= row->sequence || !text_equal(other->recipient, row->recipient))
                return false;
        return is_request_or_escalation(other) && is_about_same_work(row, other) && !is_line(tx, s, other);
}

bool delivery_would_be_replaced(const Txn *tx, const Subject *s, const Delivery *row, const Delivery *later)
{
        return asks_again(tx, s, row, later) && may_be_replaced(tx, s, row);
}

int delivery_is_replaced_in_case(Txn *tx, const Subject *s, const Delivery *row)
{
        if (row->sequence >= s->c.sequence || !may_be_replaced(tx, s, row))
                return 0;

        const DeliveryFilter filter = { .case_number = row->case_number, .limit = DELIVERIES_MAX };
        const ArenaMark start = arena_mark(tx->arena);
        Delivery *others;
        const int count = store_deliveries(tx->store, &filter, tx->arena, &others);
        bool is_replaced = false;
        for (int i = 0; i < count && !is_replaced; i++)
                is_replaced = asks_again(tx, s, row, &others[i]) && later_message_arrives(tx, &s->c, row, &others[i]);
        arena_rewind(tx->arena, start);
        return count < 0 ? count : is_replaced;
}

int delivery_is_replaced(Txn *tx, const Delivery *row)
{
        if (row->message == MESSAGE_LIST) /* The lines of a failed summary have gone into the next one. */
                return list_kind(row, NULL) == LIST_OF_SUMMARY;
        if (!is_request_or_escalation(row))
                return 0;

        Subject s;
        int r = subject_load(tx, row->case_number, false, &s);
        if (r < 0)
                return r;
        r = delivery_is_replaced_in_case(tx, &s, row);
        subject_done(&s);
        return r;
}
