/* resend.c - queues a message that has waited for the end of an outage. */
#include "outbox/resend.h"

#include "case/delivery_key.h"
#include "outbox/lists.h"
#include "outbox/outbox.h"
#include "store/outbox.h"

enum {
        DELIVERIES_MAX = 512 /* how many of a case's newest deliveries are searched for a later step */
};

static bool is_later_step_for_same_person(const Delivery *other, const Delivery *row)
{
        if (!delivery_is_of_step(other) || other->epoch != row->epoch || other->row <= row->row)
                return false;
        if (other->list > 0) /* A line of a list says less. */
                return false;
        if (!text_equal(other->recipient, row->recipient) || delivery_is_same_notification(other, row))
                return false;
        return !delivery_has_ended_unsent(other) || delivery_awaits_resend(other);
}

/* Of several reminders or escalations that a person has missed, the latest says it all. */
static int is_replaced_by_later_step(Txn *tx, const Delivery *row)
{
        if (!delivery_is_of_step(row) || row->message == MESSAGE_ALERT || row->message == MESSAGE_REOPENED)
                return 0;

        const DeliveryFilter filter = { .case_number = row->case_number, .limit = DELIVERIES_MAX };
        Delivery *others;
        const int count = store_deliveries(tx->store, &filter, tx->arena, &others);
        for (int i = 0; i < count; i++)
                if (is_later_step_for_same_person(&others[i], row))
                        return 1;
        return MIN_OF(count, 0);
}

int resend_enqueue(Txn *tx, Delivery *row)
{
        Delivery pending = *row;
        pending.state = DELIVERY_PENDING;
        bool is_obsolete;
        int r = delivery_has_ended(tx, &pending, &is_obsolete);
        if (r < 0)
                return r;
        if (is_obsolete || !outbox_retry_channel(tx, row)) {
                row->obstacle = OBSTACLE_NONE;
                return store_delivery_save(tx->store, row);
        }

        r = is_replaced_by_later_step(tx, row);
        if (r < 0)
                return r;
        if (r > 0)
                return outbox_drop(tx, row, TEXT("a later message has replaced it"));

        delivery_allow_grouping(row);
        r = outbox_requeue(tx, row);
        return r < 0 ? r : row->state == DELIVERY_PENDING;
}
