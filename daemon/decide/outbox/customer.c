/* customer.c - which message to the customer an event causes, and whether it is still true. */
#include "outbox/customer.h"

#include "outbox/lists.h"
#include "outbox/outbox.h"
#include "outbox/state.h"
#include "store/outbox.h"

enum {
        RESPONSE_HOURS_MAX = 48,
        ROWS_MAX = 256, /* the newest messages of a case that are looked at */
};

bool customer_may_be_informed(const Txn *tx, const Answer *answer)
{
        return tx->config->customers.channel && !tx->batch->is_played && !answer->is_drill && !answer->is_again &&
               answer->dead_letter == 0 &&
               wall_since(tx->now, answer->response->submitted).us < RESPONSE_HOURS_MAX * SPAN_HOUR.us;
}

static bool awaits_confirmation(const Case *c)
{
        return c->state == CASE_CLOSED && case_claims_resolution(c) && c->customer_view == CUSTOMER_SILENT &&
               !follow_up_last(c->follow_ups, FOLLOW_UP_COMMITMENT) && !case_outcome_is_questioned(c);
}

/* MESSAGE_MAX: none. */
static Message message_of_event(const Case *before, const CaseEvent *event, const Case *next)
{
        if (event->kind == EVENT_FLAGGED && event->informs_customer)
                return MESSAGE_CUSTOMER_RECEIVED;
        if (event->kind == EVENT_ATTEMPT && next->state == CASE_OPEN && !text_is(event->channel, "email"))
                return MESSAGE_CUSTOMER_TRIED;
        if (event->kind == EVENT_APPOINTMENT)
                return MESSAGE_CUSTOMER_APPOINTMENT;
        return awaits_confirmation(next) && !awaits_confirmation(before) ? MESSAGE_CUSTOMER_RESOLVED : MESSAGE_MAX;
}

static int earlier_questions_drop(Txn *tx, int64_t case_number)
{
        Delivery *rows;
        const DeliveryFilter filter = { .case_number = case_number, .limit = ROWS_MAX };
        const int count = store_deliveries(tx->store, &filter, tx->arena, &rows);
        int r = MIN_OF(count, 0);
        for (Delivery *row = rows; row < rows + count && r >= 0; row++)
                if (row->message == MESSAGE_CUSTOMER_RESOLVED && row->state == DELIVERY_PENDING &&
                    !outbox_is_in_flight(tx, row->row))
                        r = outbox_drop(tx, row, TEXT("not sent: the case has changed"));
        return r;
}

/* It grows when the case is reopened, but not when it is handed over. */
static int32_t round_of(const Case *c)
{
        return (int32_t)MAX_OF(c->measure.deadlines.count, (size_t)1);
}

int customer_messages_decide(Txn *tx, const Subject *s, const CaseEvent *event, const Case *next)
{
        const CustomerPlan *plan = &tx->config->customers;
        if (!plan->channel || !next->informs_customer || next->mode != MODE_LIVE || case_is_forgotten(next))
                return 0;
        const Message message = message_of_event(&s->c, event, next);
        if (message == MESSAGE_MAX || !plan->sends[message])
                return 0;

        const bool is_question = message == MESSAGE_CUSTOMER_RESOLVED;
        WallTime due_at = is_question ? ladder_delay_from(&s->scene, plan->ask_after, tx->now) : tx->now;
        if (!channel_addresses_by_email(plan->channel) && message != MESSAGE_CUSTOMER_RECEIVED) /* no SMS at night */
                due_at = hours_next_open(party_hours(s->scene.owner), party_zone(s->scene.owner), due_at);
        Delivery row = {
                .case_number = next->number,
                .epoch = round_of(next),
                .rung = RUNG_OF_CUSTOMERS - (int32_t)message,
                .occurrence = is_question || message == MESSAGE_CUSTOMER_APPOINTMENT ? next->sequence : 0,
                .sequence = next->sequence,
                .recipient = TEXT("customer"),
                .channel = plan->channel->name,
                .why = RECIPIENT_CUSTOMER,
                .message = message,
                .due_at = due_at,
                .next_at = due_at,
        };
        const int r = is_question ? earlier_questions_drop(tx, next->number) : 0;
        channels_expect(tx->channels, row.channel, due_at);
        return r < 0 ? r : MIN_OF(store_delivery_add(tx->store, &row), 0);
}

bool customer_message_is_obsolete(const Txn *tx, const Case *c, const Delivery *row)
{
        if (case_is_forgotten(c) || row->epoch != round_of(c))
                return true;
        if (row->message == MESSAGE_CUSTOMER_RESOLVED)
                return !awaits_confirmation(c);
        if (row->message == MESSAGE_CUSTOMER_APPOINTMENT) {
                const FollowUp *appointment = follow_up_find(c->follow_ups, row->occurrence);
                return !appointment || !wall_before(tx->now, appointment->due_at);
        }
        const bool has_tried = c->attempts > 0;
        return c->state != CASE_OPEN || c->appointments > 0 ||
               (row->message == MESSAGE_CUSTOMER_TRIED
                        ? !has_tried
                        : has_tried && tx->config->customers.sends[MESSAGE_CUSTOMER_TRIED] &&
                                  !text_is(c->last_attempt_channel, "email"));
}
