#include "note_hold.h"

#include "case/delivery_key.h"
#include "outbox/lists.h"
#include "outbox/state.h"
#include "store/outbox.h"

enum {
        ROWS_MAX = 64 /* Only so many of the case's newest deliveries are searched. */
};

#define HOLD_MAX SPAN_HOUR
#define HOLD_STEP span_times(SPAN_MINUTE, 10) /* by which a hold is shortened until it ends in working hours */

int note_hold_find(Txn *tx, int64_t case_number, WallTime *ret)
{
        const DeliveryFilter filter = { .case_number = case_number, .limit = ROWS_MAX };
        Delivery *rows;
        const int count = store_deliveries(tx->store, &filter, tx->arena, &rows);
        if (count < 0)
                return count;

        WallTime until = tx->now;
        for (const Delivery *row = rows; row < rows + count; row++) {
                if (!delivery_is_customer_note(row) || row->state == DELIVERY_DROPPED)
                        continue;
                const bool is_waiting = row->state == DELIVERY_PENDING && !outbox_is_in_flight(tx, row->row);
                if (is_waiting && delivery_grouped_event_count(row) > 0) {
                        until = row->due_at;
                        break;
                }
                until = wall_later(until, wall_add(row->due_at, HOLD_MAX));
        }
        *ret = wall_earlier(until, wall_add(tx->now, HOLD_MAX));
        return 0;
}

WallTime note_hold_fit_to_hours(const Txn *tx, const Subject *s, const Step *note, WallTime until)
{
        const Delivery probe = { .key = delivery_key_of_event(1, note->occurrence),
                                 .recipient = note->recipient,
                                 .why = note->why,
                                 .message = note->message };
        /* Outside working hours the note waits anyway, and is not held on top of that. */
        if (wall_before(tx->now, note->due_at))
                return note->due_at;
        for (WallTime at = until; wall_before(note->due_at, at); at = wall_sub(at, HOLD_STEP))
                if (!wall_before(at, recipient_available_at(tx, s, &probe, at)))
                        return at;
        return note->due_at;
}
