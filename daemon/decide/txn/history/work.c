/* work.c - who has heard of which work. */
#include "case/delivery_key.h"
#include "search.h"
#include "txn/history.h"
#include "txn/subject.h"

static bool is_on_its_way_to_reader(const HistoryQuery *query, const Delivery *row)
{
        return text_equal(row->recipient, query->reader) && !delivery_has_ended_unsent(row);
}

/* ---- one item ---------------------------------------------------------------------------------------------------- */

static bool will_be_passed_on(const HistoryQuery *query, const Delivery *row)
{
        if (!party_includes(query->work->assignee, row->recipient))
                return false;
        const Person *recipient = txn_recipient(query->tx, row);
        WallTime leaves_at = wall_later(row->due_at, query->tx->now);
        if (row->list > 0 && recipient) /* An entry waits for its list. */
                leaves_at = hours_next_open(&recipient->hours, recipient->zone, leaves_at);
        const bool is_away_then =
                absence_until_return(session_absences(query->tx->session), row->recipient, leaves_at) != NULL;
        return is_away_then || query->work->cover == COVER_DAY_OFF;
}

static bool makes_work_known(const HistoryQuery *query, const Delivery *row)
{
        const Work *work = query->work;
        if (delivery_work(query->c, row) != work->follow_up)
                return false;
        if (!delivery_asks_for_work(row))
                return row->message == work_rules(work->kind)->overdue && is_on_its_way_to_reader(query, row);

        const bool is_theirs = text_equal(row->recipient, query->reader);
        if (row->state == DELIVERY_PENDING)
                return is_theirs || will_be_passed_on(query, row);
        return row->state == DELIVERY_ACCEPTED && is_theirs && !wall_before(row->ended_at, query->since);
}

int history_work_is_known_to(const Txn *tx, const Case *c, const Work *work, Text reader, WallTime since)
{
        return history_has(&(HistoryQuery){ tx, c, reader, .since = since, .work = work }, makes_work_known);
}

static bool is_request_for_item(const HistoryQuery *query, const Delivery *row)
{
        return delivery_work(query->c, row) == query->work->follow_up && delivery_asks_for_work(row);
}

static bool is_first_request_for_reader(const HistoryQuery *query, const Delivery *row)
{
        const bool is_theirs = text_equal(row->recipient, query->reader) || text_equal(row->instead_of, query->reader);
        return is_theirs && is_request_for_item(query, row) && row->sequence == query->work->follow_up->number;
}

static bool is_request_to_substitute(const HistoryQuery *query, const Delivery *row)
{
        return text_equal(row->instead_of, query->reader) && is_request_for_item(query, row);
}

static bool is_request_to_reader(const HistoryQuery *query, const Delivery *row)
{
        const bool comes_later = row->state == DELIVERY_PENDING && wall_before(query->before, row->due_at);
        return is_request_for_item(query, row) && is_on_its_way_to_reader(query, row) && !comes_later;
}

int history_work_was_missed_by(const Txn *tx, const Case *c, const Work *work, Text reader, WallTime by)
{
        const HistoryQuery query = { tx, c, reader, .before = by, .work = work };
        const int was_passed_on = history_has(&query, is_request_to_substitute);
        if (was_passed_on <= 0)
                return was_passed_on;
        const int was_news = history_has(&query, is_first_request_for_reader); /* not if they created the item */
        if (was_news <= 0)
                return was_news;
        const int was_told = history_has(&query, is_request_to_reader);
        return was_told < 0 ? was_told : !was_told;
}

static bool waits_for_substitute(const HistoryQuery *query, const Delivery *row)
{
        const bool is_waiting = row->state == DELIVERY_PENDING && wall_before(query->tx->now, row->due_at);
        return is_waiting && text_equal(row->instead_of, query->reader) && is_request_for_item(query, row);
}

int history_waiting_copies_list(const Txn *tx, const Case *c, const Work *work, Text assignee, Delivery **ret)
{
        return history_select(&(HistoryQuery){ tx, c, assignee, .work = work }, waits_for_substitute, ret);
}

int history_request_was_late(const Txn *tx, const Case *c, const Work *work)
{
        if (!work->follow_up) /* a resolution that has no reminders */
                return 0;
        Delivery *requests;
        const int count = history_select(&(HistoryQuery){ tx, c, .work = work }, is_request_for_item, &requests);
        bool was_announced = false; /* Nobody is told of a commitment that they have made themselves. */
        for (int i = 0; i < count; i++) {
                const Delivery *row = &requests[i];
                if (row->state == DELIVERY_ACCEPTED && wall_before(row->ended_at, work->due_at))
                        return 0;
                was_announced |= row->sequence == work->follow_up->number && wall_before(row->due_at, work->due_at);
        }
        return count < 0 ? count : was_announced;
}

static bool is_help_request(const HistoryQuery *query, const Delivery *row)
{
        return delivery_is_help_request(row) && delivery_is_of_event(row, query->sequence);
}

int history_help_requests_list(const Txn *tx, const Case *c, const FollowUp *request, Delivery **ret)
{
        return history_select(&(HistoryQuery){ tx, c, .sequence = request->number }, is_help_request, ret);
}

static bool asks_reader_for_help(const HistoryQuery *query, const Delivery *row)
{
        return is_help_request(query, row) && text_equal(row->recipient, query->reader) &&
               row->state == DELIVERY_ACCEPTED;
}

int history_help_was_asked_of(const Txn *tx, const Case *c, const FollowUp *request, Text reader)
{
        return history_has(&(HistoryQuery){ tx, c, reader, request->number }, asks_reader_for_help);
}

/* ---- any work in the case ---------------------------------------------------------------------------------------- */

static bool gives_colleagues_work(const HistoryQuery *query, const Delivery *row)
{
        const bool is_forwarded_work = row->instead_of.data && delivery_is_to_assignee(row);
        return (is_forwarded_work || row->why == RECIPIENT_DELEGATE) && is_on_its_way_to_reader(query, row);
}

int history_colleagues_work_was_sent_to(const Txn *tx, const Case *c, Text reader)
{
        return history_has(&(HistoryQuery){ tx, c, reader }, gives_colleagues_work);
}

static bool gives_work(const HistoryQuery *query, const Delivery *row)
{
        return (row->instead_of.data || delivery_is_to_assignee(row)) && is_on_its_way_to_reader(query, row);
}

int history_work_was_sent_to(const Txn *tx, const Case *c, Text reader)
{
        return history_has(&(HistoryQuery){ tx, c, reader }, gives_work);
}
