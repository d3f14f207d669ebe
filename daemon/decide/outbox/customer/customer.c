/* customer.c - decides which message to the customer an event causes, and whether a queued message is still true. */
#include "outbox/customer.h"

#include "case/deadline.h"
#include "case/delivery_key.h"
#include "cluster/cluster.h"
#include "outbox/lists.h"
#include "outbox/opt_out.h"
#include "outbox/outbox.h"
#include "outbox/state.h"
#include "outbox/unanswered.h"
#include "store/outbox.h"

enum {
        RESPONSE_HOURS_MAX = 48,
};

bool customer_may_be_informed(const Txn *tx, const Response *response)
{
        return tx->config->customers.channel &&
               wall_since(tx->now, response->submitted).us < RESPONSE_HOURS_MAX * SPAN_HOUR.us;
}

static bool customer_gets_message_kind(const Txn *tx, const Case *c, Message message)
{
        const CustomerPlan *plan = &tx->config->customers;
        const bool is_enabled = plan->channel && plan->sends[message];
        return is_enabled && c->informs_customer && c->mode == MODE_LIVE && !case_is_forgotten(c);
}

bool case_has_announceable_appointment(const Txn *tx, const Case *c)
{
        return customer_gets_message_kind(tx, c, MESSAGE_CUSTOMER_APPOINTMENT) &&
               follow_up_appointment(c->follow_ups, tx->now);
}

const Silence *customer_silence(const Txn *tx, const Case *c)
{
        const SilenceList all = session_silences(tx->session);
        for (size_t i = 0; i < all.count; i++)
                if (all.items[i].customer.data &&
                    silence_find((SilenceList){ &all.items[i], 1 }, &tx->config->roster, c, tx->now))
                        return all.items + i; /* cppcheck takes &all.items[i] for a local address */
        return NULL;
}

/* An address at its limit gets only an appointment that answers the customer's message, and corrections of one that
 * it was told of. */
static int limit_blocks_appointment_news(const Txn *tx, const Subject *s, bool *ret)
{
        CustomerHistory h;
        const int r = customer_history_load(tx, s->c.number, &h);
        if (r < 0)
                return r;
        const FollowUp *booked = follow_up_appointment(s->c.follow_ups, tx->now);
        const bool is_reply = event_answers_customer(h.events, h.event_count, s->c.sequence + 1) ||
                              (booked && event_answers_customer(h.events, h.event_count, booked->number));
        const AppointmentTold told =
                customer_last_announced_appointment(tx, &h, &(Delivery){ 0 }, customer_current_address_hash(tx, s));
        *ret = !is_reply && !wall_is_set(told.at);
        return 0;
}

int appointment_confirmation_is_blocked(const Txn *tx, const Subject *s, bool *ret)
{
        AddressState state = ADDRESS_WORKING;
        const bool is_wanted = customer_gets_message_kind(tx, &s->c, MESSAGE_CUSTOMER_APPOINTMENT);
        const int r = is_wanted ? customer_address_state(tx, s, &state) : 0;
        *ret = is_wanted && (state > ADDRESS_AT_LIMIT || customer_silence(tx, &s->c));
        if (r < 0 || *ret || state != ADDRESS_AT_LIMIT)
                return r;
        return limit_blocks_appointment_news(tx, s, ret);
}

static bool resolution_is_unconfirmed(const Case *c)
{
        const bool is_closed_as_resolved = c->state == CASE_CLOSED && case_claims_resolution(c);
        return is_closed_as_resolved && c->customer_view == CUSTOMER_SILENT &&
               !follow_up_last(c->follow_ups, FOLLOW_UP_COMMITMENT) && !case_outcome_is_questioned(c);
}

/* Returns whether the customer should be asked "Is it resolved?". They are not asked while their own message awaits
 * a reply. */
static bool should_ask_for_confirmation(const Case *c)
{
        return resolution_is_unconfirmed(c) && !follow_up_last(c->follow_ups, FOLLOW_UP_REPLY);
}

/* Returns the epoch of the messages to the customer. It grows when the case is reopened but, unlike c->epoch, not
 * when it is reassigned. */
static int32_t customer_epoch(const Case *c)
{
        return (int32_t)deadline_count(c);
}

bool customer_message_is_obsolete(const Txn *tx, const Case *c, const Delivery *row)
{
        const FollowUp *appointment = follow_up_appointment(c->follow_ups, tx->now);
        if (case_is_forgotten(c) || row->message == MESSAGE_CUSTOMER_MESSAGE)
                return case_is_forgotten(c);
        if (row->message == MESSAGE_CUSTOMER_APPOINTMENT)
                return !appointment || appointment->number != delivery_follow_up_number(row);
        if (row->message == MESSAGE_CUSTOMER_CANCELLED)
                return appointment != NULL;
        if (row->epoch != customer_epoch(c))
                return true;
        if (row->message == MESSAGE_CUSTOMER_RESOLVED)
                return !should_ask_for_confirmation(c);
        if (row->message == MESSAGE_CUSTOMER_UPDATE)
                return c->state == CASE_CLOSED && !follow_up_last(c->follow_ups, FOLLOW_UP_COMMITMENT);
        if (c->state != CASE_OPEN || c->appointments > 0)
                return true;
        const bool has_tried = c->attempts > 0;
        if (row->message == MESSAGE_CUSTOMER_TRIED)
                return !has_tried;
        /* The message about an attempt replaces the acknowledgement. */
        return has_tried && tx->config->customers.sends[MESSAGE_CUSTOMER_TRIED] &&
               !text_is(c->last_attempt_channel, "email");
}

/* ---- queueing a message ------------------------------------------------------------------------------------- */

/* Returns when the message is due. An SMS waits for the owner's working hours, unless it acknowledges the response
 * or an appointment would come first. */
static WallTime message_due_time(const Txn *tx, const Subject *s, const Case *next, Message message, bool is_repeat)
{
        const CustomerPlan *plan = &tx->config->customers;
        const WallTime asked_at = ladder_delay_from(
                &s->scene, plan->ask_after, is_repeat && wall_is_set(next->closed_at) ? next->closed_at : tx->now);
        const WallTime at = message == MESSAGE_CUSTOMER_RESOLVED ? wall_later(asked_at, tx->now) : tx->now;
        if (customer_channel_is_email(tx->config) || message == MESSAGE_CUSTOMER_RECEIVED)
                return at;
        const WallTime open_at = ladder_next_at_work(&s->scene, s->scene.owner, at);
        const FollowUp *former = follow_up_appointment(s->c.follow_ups, tx->now);
        const FollowUp *coming = follow_up_appointment(next->follow_ups, tx->now);
        const bool is_urgent =
                (former && !wall_before(open_at, former->due_at)) || (coming && !wall_before(open_at, coming->due_at));
        return is_urgent && message != MESSAGE_CUSTOMER_RESOLVED ? at : open_at;
}

static int customer_message_enqueue(Txn *tx, const Subject *s, const Case *next, Message message, bool is_repeat)
{
        const FollowUp *appointment = follow_up_appointment(next->follow_ups, tx->now);
        Delivery row = {
                .case_number = next->number,
                .epoch = customer_epoch(next),
                .key = delivery_key_for_customer(message, next->sequence, appointment, is_repeat),
                .sequence = next->sequence,
                .recipient = TEXT("customer"),
                .channel = tx->config->customers.channel->name,
                .why = RECIPIENT_CUSTOMER,
                .message = message,
                .due_at = message_due_time(tx, s, next, message, is_repeat),
        };
        row.next_at = row.due_at;
        channels_expect(tx->channels, row.channel, row.due_at);
        const int r = store_delivery_add(tx->store, &row);
        return MIN_OF(r, 0);
}

/* Queues "Is it resolved?", and drops any unsent copy. If the question was already sent for this closing, it is not
 * repeated merely because a customer's message or a wrong mark has been dealt with. */
static int resolved_question_enqueue(Txn *tx, const Subject *s, const CaseEvent *event, const Case *next)
{
        CustomerHistory h;
        int r = customer_history_load(tx, next->number, &h);
        if (r < 0)
                return r;
        for (int i = 0; i < h.row_count; i++) {
                Delivery *row = &h.rows[i];
                if (row->message != MESSAGE_CUSTOMER_RESOLVED)
                        continue;
                const bool waits = row->state == DELIVERY_PENDING && !outbox_is_in_flight(tx, row->row);
                const bool is_sent = row->state == DELIVERY_ACCEPTED || (row->state == DELIVERY_PENDING && !waits);
                if (is_sent && (resolution_is_unconfirmed(&s->c) || event->is_mark) &&
                    !wall_before(row->due_at, next->closed_at))
                        return 0;
                if (!waits)
                        continue;
                r = outbox_drop(tx, row, TEXT(CUSTOMER_UNSENT CUSTOMER_OBSOLETE));
                if (r < 0)
                        return r;
        }
        return customer_message_enqueue(tx, s, next, MESSAGE_CUSTOMER_RESOLVED, false);
}

/* ---- a new address ---------------------------------------------------------------------------------------------- */

/* Returns the message that tells a customer who has received nothing so far about the case's current state, or
 * MESSAGE_MAX if there is none. */
static Message message_for_current_state(const Txn *tx, const Case *c)
{
        static const Message BEST_FIRST[] = { MESSAGE_CUSTOMER_APPOINTMENT, MESSAGE_CUSTOMER_RESOLVED,
                                              MESSAGE_CUSTOMER_RECEIVED, MESSAGE_CUSTOMER_UPDATE };
        const FollowUp *appointment = follow_up_appointment(c->follow_ups, tx->now);
        for (size_t i = 0; i < COUNT_OF(BEST_FIRST); i++) {
                const Delivery row = { .message = BEST_FIRST[i],
                                       .epoch = customer_epoch(c),
                                       .occurrence = appointment ? appointment->number : 0 };
                if (customer_gets_message_kind(tx, c, row.message) && !customer_message_is_obsolete(tx, c, &row))
                        return row.message;
        }
        return MESSAGE_MAX;
}

/* Returns whether the address has received such a message, or will. A pending row goes to the address that the case
 * has when it is sent. */
static bool address_has_or_will_get_message(Txn *tx, const CustomerHistory *h, const Case *c, Message message,
                                            Text hash)
{
        const bool is_any = message == MESSAGE_CUSTOMER_RECEIVED || message == MESSAGE_CUSTOMER_UPDATE;
        for (const Delivery *row = h->rows; row < h->rows + h->row_count; row++) {
                if (!is_for_customer(row->message) || !(is_any || row->message == message))
                        continue;
                const CustomerLogRow *entry = customer_history_last_log_row(h, row);
                const bool is_elsewhere =
                        entry && !text_equal(entry->address, hash) && outbox_is_in_flight(tx, row->row);
                const bool is_current = !customer_message_is_obsolete(tx, c, row);
                if (row->state == DELIVERY_PENDING && is_current && !is_elsewhere)
                        return true;
                if (message_was_accepted_for_address(h, row, hash) && (is_any || is_current))
                        return true;
        }
        return false;
}

/* Queues the case's current state for a new or unblocked address, because the links in earlier messages are valid
 * only for the address that they went to. An address that was stopped for a while may also have missed a
 * cancellation. */
static int new_address_inform(Txn *tx, const Subject *s, const Case *next)
{
        Subject now;
        CustomerHistory h;
        AddressState state;
        int r = next->informs_customer ? subject_load(tx, next->number, true, &now) : 0;
        if (r < 0 || !next->informs_customer)
                return r;
        const Text hash = customer_current_address_hash(tx, &now);
        r = customer_address_state(tx, &now, &state);
        subject_done(&now);
        if (r < 0 || state > ADDRESS_AT_LIMIT || (r = customer_history_load(tx, next->number, &h)) < 0)
                return r;
        if (customer_gets_message_kind(tx, next, MESSAGE_CUSTOMER_CANCELLED) &&
            !follow_up_appointment(next->follow_ups, tx->now) &&
            wall_is_set(customer_last_announced_appointment(tx, &h, &(Delivery){ 0 }, hash).at))
                r = customer_message_enqueue(tx, s, next, MESSAGE_CUSTOMER_CANCELLED, true);
        const Message message = message_for_current_state(tx, next);
        if (r < 0 || message == MESSAGE_MAX || address_has_or_will_get_message(tx, &h, next, message, hash))
                return r;
        return customer_message_enqueue(tx, s, next, message, true);
}

int customer_resubscribe(Session *session, Text address_hash, int64_t case_number, WallTime now)
{
        Txn tx = txn_new(session, session_scratch(session), now);
        Subject s;
        int r = cluster_begin(&tx);
        if (r >= 0)
                r = store_customer_log_remove(tx.store, address_hash, CUSTOMER_LOG_UNSUBSCRIBED);
        if (r >= 0)
                r = customer_address_unblock(&tx, address_hash);
        if (r >= 0 && case_number > 0)
                r = opt_out_lift_stops(&tx, case_number);
        if (r >= 0 && case_number > 0 && (r = subject_load(&tx, case_number, false, &s)) >= 0) {
                r = new_address_inform(&tx, &s, &s.c);
                subject_done(&s);
        }
        return cluster_end(&tx, r);
}

/* ---- after each event ------------------------------------------------------------------------------------------- */

static int appointment_change_enqueue(Txn *tx, const Subject *s, const CaseEvent *event, const Case *next)
{
        const FollowUp *former = follow_up_appointment(s->c.follow_ups, tx->now);
        const FollowUp *coming = follow_up_appointment(next->follow_ups, tx->now);
        if (coming && (!former || former->number != coming->number))
                return customer_message_enqueue(tx, s, next, MESSAGE_CUSTOMER_APPOINTMENT,
                                                coming->number != next->sequence);
        const bool has_taken_place = event->kind == EVENT_CONTACT;
        return former && !coming && !has_taken_place
                       ? customer_message_enqueue(tx, s, next, MESSAGE_CUSTOMER_CANCELLED, false)
                       : 0;
}

static bool may_change_address(const Case *before, const CaseEvent *event)
{
        if (event->kind == EVENT_UNDO)
                return before->is_corrected;
        if (event->kind == EVENT_FLAGGED)
                return before->state != CASE_NEW;
        return event->kind == EVENT_CORRECT || event->kind == EVENT_UNBLOCK || event->kind == EVENT_CHANGED;
}

/* Returns the message that the event itself causes, or MESSAGE_MAX if there is none. */
static Message message_for_event(const Txn *tx, const CaseEvent *event, const Case *next)
{
        if (event->kind == EVENT_MESSAGE)
                return MESSAGE_CUSTOMER_MESSAGE;
        const bool has_tried =
                event->kind == EVENT_ATTEMPT && next->state == CASE_OPEN && !text_is(event->channel, "email");
        const Message message = has_tried ? MESSAGE_CUSTOMER_TRIED : MESSAGE_CUSTOMER_RECEIVED;
        return (has_tried || event->informs_customer) && customer_gets_message_kind(tx, next, message) ? message
                                                                                                       : MESSAGE_MAX;
}

int customer_messages_decide(Txn *tx, const Subject *s, const CaseEvent *event, const Case *next)
{
        const bool is_consent = event->kind == EVENT_UNSUBSCRIBE || event->kind == EVENT_UNBLOCK;
        const Message message = message_for_event(tx, event, next);
        int r = is_consent ? customer_address_stop_or_unblock(tx, s, event->kind) : 0;
        if (r < 0)
                return r;
        const bool brings_address =
                event->kind == EVENT_FLAGGED || event->kind == EVENT_CHANGED || event->kind == EVENT_CORRECT;
        if (brings_address && tx->config->customers.channel) {
                r = opt_out_carry_over(tx, next->number);
                if (r < 0)
                        return r;
        }
        if (message != MESSAGE_MAX) {
                r = customer_message_enqueue(tx, s, next, message, false);
                if (r < 0)
                        return r;
        }
        if (customer_gets_message_kind(tx, next, MESSAGE_CUSTOMER_APPOINTMENT)) {
                r = appointment_change_enqueue(tx, s, event, next);
                if (r < 0)
                        return r;
        }
        if (customer_gets_message_kind(tx, next, MESSAGE_CUSTOMER_RESOLVED) && should_ask_for_confirmation(next) &&
            !should_ask_for_confirmation(&s->c)) {
                r = resolved_question_enqueue(tx, s, event, next);
                if (r < 0)
                        return r;
        }
        return may_change_address(&s->c, event) ? new_address_inform(tx, s, next) : r;
}
