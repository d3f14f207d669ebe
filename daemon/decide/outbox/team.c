#include "outbox/team.h"

#include "store/outbox.h"

enum {
        ROWS_MAX = 64 /* How many of a case's newest rows are searched. Beyond them, the channel gets a duplicate. */
};

/* No delivery problem is recorded, because the configuration is valid, and anybody can request a sign-in link for
 * any address. */
int private_message_drop_and_report(Txn *tx, Delivery *row)
{
        row->channel = TEXT("");
        delivery_end(row, DELIVERY_DROPPED, tx->now);
        row->detail = TEXT("not sent: the recipient has only a team channel");
        const int r = store_delivery_add(tx->store, row);
        if (r <= 0)
                return r;
        const MessageKind *kind = message_kind(row->message);
        const Text key = arena_textf(tx->arena, "withheld %s " TEXT_F, kind->name, TEXT_ARG(row->recipient));
        return outbox_notify_operators_daily(
                tx, key.data,
                arena_textf(tx->arena,
                            "a private notification could not be sent\nA private notification (%s) was not sent to "
                            "\"" TEXT_F "\", who has only a team channel. Add a private channel for them in "
                            "people.csv%s.",
                            kind->description, TEXT_ARG(row->recipient),
                            row->message == MESSAGE_SIGNAL   ? ", or run closedloopctl signals"
                            : row->message == MESSAGE_REVIEW ? ", and run closedloopctl reviews"
                                                             : ""));
}

static bool is_same_message(const Delivery *a, const Delivery *b)
{
        const bool has_same_key = a->epoch == b->epoch && a->rung == b->rung && a->occurrence == b->occurrence;
        return has_same_key && a->message == b->message && a->why == b->why && text_equal(a->channel, b->channel);
}

/* Returns whether another member's copy makes `row` unnecessary. A copy that is still pending must leave no later
 * than `row`, and have a fallback channel if `row` has one. */
static bool copy_makes_redundant(const Txn *tx, const Delivery *copy, const Delivery *row)
{
        if (copy->state != DELIVERY_PENDING)
                return copy->state == DELIVERY_ACCEPTED;
        return !wall_before(row->next_at, copy->due_at) &&
               !absence_at(session_absences(tx->session), copy->recipient, tx->now) &&
               (outbox_next_channel(tx, copy) || !outbox_next_channel(tx, row));
}

int team_message_is_duplicate(Txn *tx, const Delivery *row)
{
        Delivery *rows;
        const DeliveryFilter filter = { .case_number = row->case_number, .limit = ROWS_MAX };
        const int count = row->why == RECIPIENT_OWNER ? store_deliveries(tx->store, &filter, tx->arena, &rows) : 0;
        for (int i = 0; i < count; i++)
                if (is_same_message(&rows[i], row) && copy_makes_redundant(tx, &rows[i], row))
                        return 1;
        return MIN_OF(count, 0);
}
