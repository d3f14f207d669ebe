/* resend.c - queues a message that has waited for the end of an outage. */
#include "outbox/resend.h"

#include "outbox/lists.h"
#include "outbox/outbox.h"
#include "outbox/replaced.h"
#include "store/outbox.h"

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

        r = delivery_is_replaced(tx, row);
        if (r < 0)
                return r;
        if (r > 0)
                return outbox_drop(tx, row, TEXT(DETAIL_REPLACED));

        delivery_allow_grouping(row);
        r = outbox_requeue(tx, row);
        return r < 0 ? r : row->state == DELIVERY_PENDING;
}
