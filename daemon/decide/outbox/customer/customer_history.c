#include "outbox/customer_history.h"

#include "case/delivery_key.h"
#include "store/outbox.h"

int customer_history_load(const Txn *tx, int64_t case_number, CustomerHistory *ret)
{
        EventRow *events = NULL;
        Delivery *rows = NULL;
        CustomerLogRow *log = NULL;
        const DeliveryFilter filter = { .case_number = case_number };
        const int event_count = store_events(tx->store, case_number, PAGE_ALL, tx->arena, &events);
        if (event_count < 0)
                return event_count;
        const int row_count = store_deliveries(tx->store, &filter, tx->arena, &rows);
        if (row_count < 0)
                return row_count;
        const int log_count = store_customer_log_of_case(tx->store, case_number, tx->arena, &log);
        if (log_count < 0)
                return log_count;
        *ret = (CustomerHistory){ events, rows, log, event_count, row_count, log_count };
        return 0;
}

const CaseEvent *customer_history_event(const CustomerHistory *h, int32_t sequence)
{
        return sequence > 0 && sequence <= h->event_count ? &h->events[h->event_count - sequence].event : NULL;
}

/* A delivery has several entries if it was retried after its address was corrected. */
const CustomerLogRow *customer_history_last_log_row(const CustomerHistory *h, const Delivery *row)
{
        const CustomerLogRow *last = NULL;
        for (int i = 0; i < h->log_count; i++)
                if (h->log[i].delivery == row->row && (!last || h->log[i].row > last->row))
                        last = &h->log[i];
        return last;
}

bool message_was_accepted_for_address(const CustomerHistory *h, const Delivery *row, Text address_hash)
{
        if (!is_for_customer(row->message) || row->state != DELIVERY_ACCEPTED)
                return false;
        const CustomerLogRow *entry = customer_history_last_log_row(h, row);
        return !entry || text_equal(entry->address, address_hash);
}

static bool person_knows_case(const CustomerHistory *h, Text person)
{
        for (int i = 0; i < h->event_count; i++)
                if (text_equal(h->events[i].event.by, person) && !case_event_is_customers(&h->events[i].event))
                        return true;
        for (int i = 0; i < h->row_count; i++)
                if (h->rows[i].state == DELIVERY_ACCEPTED && !is_for_customer(h->rows[i].message) &&
                    text_equal(h->rows[i].recipient, person))
                        return true;
        return false;
}

Text customer_visible_assignee_name(const Txn *tx, const CustomerHistory *h, Text person, WallTime at)
{
        const Person *p = roster_person(&tx->config->roster, person, at);
        return p && person_knows_case(h, person) && !absence_at(session_absences(tx->session), person, at) ? p->name
                                                                                                           : TEXT_NONE;
}

Text customer_history_last_actor_name(const Txn *tx, const CustomerHistory *h, EventKind kind)
{
        for (int i = 0; i < h->event_count; i++)
                if (h->events[i].event.kind == kind && !events_is_undone(h->events, i)) {
                        const Person *p = roster_person_last(&tx->config->roster, h->events[i].event.by, tx->now);
                        return p ? p->name : TEXT_NONE;
                }
        return TEXT_NONE;
}

/* Returns whether the message was sent to this address and not rejected. A crash or a timeout may have lost its
 * result. */
static bool may_have_arrived(const CustomerHistory *h, const Delivery *row, Text address_hash)
{
        if (message_was_accepted_for_address(h, row, address_hash))
                return true;
        const CustomerLogRow *entry = customer_history_last_log_row(h, row);
        const bool was_sent_here = entry && text_equal(entry->address, address_hash);
        const bool was_rejected =
                row->state == DELIVERY_FAILED || row->obstacle != OBSTACLE_NONE || fate_has_error_status(&row->fate);
        return was_sent_here && !was_rejected;
}

AppointmentTold customer_last_announced_appointment(const Txn *tx, const CustomerHistory *h, const Delivery *before,
                                                    Text address_hash)
{
        bool is_certain = true;
        for (const Delivery *row = h->rows; row < h->rows + h->row_count; row++) {
                const bool confirms = row->message == MESSAGE_CUSTOMER_APPOINTMENT;
                if (!(confirms || row->message == MESSAGE_CUSTOMER_CANCELLED) || row->row == before->row ||
                    !may_have_arrived(h, row, address_hash))
                        continue;
                is_certain &= row->state == DELIVERY_ACCEPTED;
                const CaseEvent *agreed = confirms ? customer_history_event(h, delivery_follow_up_number(row)) : NULL;
                if (agreed && wall_before(tx->now, agreed->due_at))
                        return (AppointmentTold){ agreed->due_at, is_certain };
                if (row->state == DELIVERY_ACCEPTED)
                        break;
        }
        return (AppointmentTold){ 0 };
}

bool customer_awaits_promised_contact(const CustomerHistory *h, const Case *c)
{
        if (wall_is_set(c->contacted_at) || c->attempts > 0)
                return false;
        for (const Delivery *row = h->rows; row < h->rows + h->row_count; row++)
                if (row->message == MESSAGE_CUSTOMER_RECEIVED && row->state == DELIVERY_ACCEPTED)
                        return true;
        return false;
}
