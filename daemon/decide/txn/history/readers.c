/* readers.c - which messages have reached a reader, whatever they were about. */
#include "case/delivery_key.h"
#include "search.h"
#include "txn/history.h"

static bool is_to_reader(const HistoryQuery *query, const Delivery *row)
{
        return text_equal(row->recipient, query->reader) && row->state != DELIVERY_DROPPED;
}

int history_messages_list(const Txn *tx, const Case *c, Text reader, Delivery **ret)
{
        return history_select(&(HistoryQuery){ tx, c, reader }, is_to_reader, ret);
}

static bool is_recent_message(const HistoryQuery *query, const Delivery *row)
{
        return is_to_reader(query, row) && !is_for_customer(row->message) && wall_before(query->since, row->due_at);
}

int history_has_message_since(const Txn *tx, const Case *c, Text reader, WallTime since)
{
        return history_has(&(HistoryQuery){ tx, c, reader, .since = since }, is_recent_message);
}

static bool is_alert_to_reader(const HistoryQuery *query, const Delivery *row)
{
        return is_to_reader(query, row) && row->message == MESSAGE_ALERT;
}

int history_has_alert(const Txn *tx, const Case *c, Text reader)
{
        return history_has(&(HistoryQuery){ tx, c, reader }, is_alert_to_reader);
}

static bool is_caused_by_event(const HistoryQuery *query, const Delivery *row)
{
        return row->sequence == query->sequence && text_equal(row->recipient, query->reader);
}

int history_event_messages_list(const Txn *tx, const Case *c, int32_t sequence, Text reader, Delivery **ret)
{
        return history_select(&(HistoryQuery){ tx, c, reader, sequence }, is_caused_by_event, ret);
}

static bool is_copy_of_message(const HistoryQuery *query, const Delivery *row)
{
        return delivery_is_same_notification(row, query->message);
}

int history_message_states(const Txn *tx, const Delivery *message, Text reader, MessageStates *ret)
{
        const Case c = { .number = message->case_number };
        Delivery theirs = *message, *copies;
        theirs.recipient = reader;
        const int count = history_select(&(HistoryQuery){ tx, &c, .message = &theirs }, is_copy_of_message, &copies);
        if (count < 0)
                return count;

        *ret = (MessageStates){ 0 };
        for (int i = 0; i < count; i++)
                ret->has[copies[i].state] = true;
        return 0;
}

static bool carries_staff_message(const HistoryQuery *query, const Delivery *row)
{
        if (row->message != MESSAGE_CUSTOMER_MESSAGE || delivery_staff_message_event(row) != query->sequence)
                return false;
        return row->state == DELIVERY_ACCEPTED && wall_before(row->ended_at, query->before);
}

int history_customer_had_message(const Txn *tx, const Case *c, int32_t sequence, WallTime before)
{
        return history_has(&(HistoryQuery){ tx, c, .sequence = sequence, .before = before }, carries_staff_message);
}
