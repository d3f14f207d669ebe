/* forward.c - carries out the decisions of recipient.c. A message that is forwarded becomes a new delivery
 * (guarantee S4). */
#include "case/delivery_key.h"
#include "deliver/event_selection.h"
#include "outbox/lists.h"
#include "outbox/outbox.h"
#include "outbox/recipient.h"
#include "outbox/replaced.h"
#include "outbox/reviewer.h"
#include "outbox/state.h"
#include "store/grouping.h"
#include "store/outbox.h"

enum {
        /* How many of a case's newest rows are searched. For older ones, the delivery's key prevents a duplicate. */
        ROWS_MAX = 256
};

int outbox_reuse_copy(Txn *tx, const Delivery *copy)
{
        Delivery *rows = NULL, *dropped = NULL, *fallback = NULL;
        const Channel *channel = outbox_first_channel(tx, copy);
        const DeliveryFilter filter = { .case_number = copy->case_number, .limit = ROWS_MAX };
        const int count = copy->case_number > 0 ? store_deliveries(tx->store, &filter, tx->arena, &rows) : 0;
        for (int i = 0; i < count; i++) {
                if (!delivery_is_same_notification(&rows[i], copy))
                        continue;
                if (!delivery_has_ended_unsent(&rows[i]))
                        return 1;
                /* If this channel has failed, reuse the fallback channel's row. */
                if (channel && text_equal(rows[i].channel, channel->name))
                        dropped = rows[i].state == DELIVERY_DROPPED ? &rows[i] : fallback;
                else if (rows[i].state == DELIVERY_DROPPED)
                        fallback = &rows[i];
        }
        if (!dropped)
                return MIN_OF(count, 0);
        /* The pause keeps a message that is passed to and fro from occupying the writer. */
        const WallTime at = wall_later(tx->now, wall_add(wall_earlier(dropped->ended_at, tx->now), SPAN_MINUTE));
        delivery_restart(dropped, tx->now);
        const int r = outbox_entry_release(tx, dropped, HOLD_UNASKED) ?: outbox_postpone(tx, dropped, at);
        return r < 0 ? r : 1;
}

/* Queues the decision's copies. Nobody gets a copy about their own action. */
static int copies_enqueue(Txn *tx, const Delivery *row, const Addressing *decision)
{
        EventRow *cause = NULL;
        const bool is_of_action =
                row->case_number > 0 && message_has(row->message, KIND_SHOWS_NOTE) && !delivery_is_of_step(row);
        int count = 0;
        if (is_of_action) {
                count = store_events_after(tx->store, row->case_number, row->sequence - 1, 1, tx->arena, &cause);
                if (count < 0)
                        return count;
        }
        for (size_t i = 0; i < decision->copy_count; i++) {
                if (count > 0 && text_equal(cause->event.by, decision->copies[i].recipient))
                        continue;
                int r = outbox_reuse_copy(tx, &decision->copies[i]);
                if (r == 0)
                        r = outbox_enqueue_plain(tx, &decision->copies[i]);
                if (r < 0)
                        return r;
        }
        return 0;
}

static int decision_apply(Txn *tx, const Subject *s, Delivery *row, const Addressing *decision)
{
        int r;
        if (decision->handling == HANDLING_SEND)
                return 0;
        if (s->c.is_held) /* The case's escalation may be waiting for this message. */
                txn_wake_case(tx, s->c.number);
        if (decision->handling == HANDLING_WAIT) {
                row->detail = decision->reason;
                row->list = 0;
                row->hold = HOLD_UNASKED;
                r = outbox_await_return(tx, row);
        } else {
                const Text last_result = row->attempts > 0 && row->detail.data
                                                 ? arena_join(tx->arena, row->detail, TEXT("; "))
                                                 : TEXT_NONE;
                r = outbox_drop(tx, row, arena_join(tx->arena, last_result, decision->reason));
        }
        if (r < 0)
                return r;
        r = copies_enqueue(tx, row, decision);
        return r < 0 ? r : 1;
}

int outbox_readdress(Txn *tx, Subject *s, Delivery *row, WallTime at)
{
        int r = row->message == MESSAGE_REVIEW ? review_forward_if_reviewer_changed(tx, s, row) : 0;
        if (r != 0)
                return r;

        Addressing decision = recipient_decide(tx, s, row, at);
        r = decision.handling == HANDLING_SEND ? delivery_is_replaced_in_case(tx, s, row) : 0;
        if (r < 0)
                return r;
        if (r > 0)
                decision = (Addressing){ HANDLING_DROP, TEXT(DETAIL_REPLACED) };
        return decision_apply(tx, s, row, &decision);
}

static int failure_forward(Txn *tx, const Delivery *row)
{
        Subject s = { 0 };
        int r = row->case_number > 0 ? subject_load(tx, row->case_number, false, &s) : 0;
        if (r < 0)
                return r;
        const Addressing decision = recipient_decide(tx, &s, row, tx->now);
        r = copies_enqueue(tx, row, &decision);
        subject_done(&s);
        return r;
}

int outbox_forward_failed(Txn *tx, const Delivery *row)
{
        if (recipient_cover_reason(tx, row->recipient, tx->now) != COVER_NONE)
                return failure_forward(tx, row);
        if (row->fate.kind != FATE_PERMANENT || outbox_next_channel(tx, row))
                return 0;
        if (row->message != MESSAGE_LIST)
                return failure_forward(tx, row);

        ListSight list;
        Delivery *entries;
        int r = outbox_list_load(tx, delivery_list_number(row), &list);
        if (r < 0 || list.state != DELIVERY_FAILED || list_kind(row, NULL) != LIST_OF_SUMMARY)
                return r;
        const int count = store_entries(tx->store, delivery_list_number(row), true, (Page){ .limit = ROWS_MAX },
                                        tx->arena, &entries);
        if (count < 0)
                return count;
        for (int i = 0; i < count; i++) {
                Delivery *line = &entries[i];
                const bool is_own_work = delivery_is_to_assignee(line) && !line->instead_of.data;
                if (is_own_work || daily_summary_section(line) >= SUMMARY_TOO_OLD)
                        continue; /* The line goes into the next summary. */
                line->detail = TEXT("its summary was rejected");
                delivery_end(line, DELIVERY_FAILED, tx->now);
                r = store_delivery_save(tx->store, line) ?: failure_forward(tx, line);
                if (r < 0)
                        return r;
        }
        return 0;
}

/* A message for the former owner must not wait for that person's working hours before it is forwarded. */
int outbox_follow_case(Txn *tx, const Subject *s, const CaseOutcome *outcome)
{
        Delivery *rows;
        const bool has_new_owner = s->c.state != CASE_NEW && !text_equal(s->c.owner, outcome->next.owner);
        if (!outcome->drops_queued && !has_new_owner)
                return 0;
        Subject now = *s;
        now.c = outcome->next;
        const int count = store_deliveries_pending(tx->store, now.c.number, tx->arena, &rows);
        if (count < 0)
                return count;
        for (int i = 0; i < count; i++) {
                Delivery *row = &rows[i];
                int r = 0;
                if (outbox_is_in_flight(tx, row->row))
                        continue;
                if (delivery_is_to_former_owner(row) || delivery_is_open_help_request(&now.c, row) ||
                    delivery_opens_ticket(tx->config, row, &now.c)) {
                        const char *reason = recipient_drop_reason(tx, &now.c, row);
                        r = reason ? outbox_drop(tx, row, text_from(reason)) : 0;
                } else if (outcome->drops_queued && !outlasts_contact(row->message) && !is_of_follow_up(row->message)) {
                        /* An undo may restore a follow-up, so its messages are dropped only when they leave. */
                        const char *reason = recipient_drop_reason(tx, &now.c, row) ?: "the case has changed";
                        r = outbox_drop(tx, row, row->detail.data ? row->detail : text_from(reason));
                } else if (has_new_owner) {
                        const Addressing decision = recipient_decide(tx, &now, row, tx->now);
                        /* A copy is too late for this morning's summary. */
                        for (size_t j = 0; j < decision.copy_count; j++)
                                decision.copies[j].due_at = wall_later(decision.copies[j].due_at, tx->now);
                        r = decision.has_role_moved ? decision_apply(tx, &now, row, &decision) : 0;
                }
                if (r < 0)
                        return r;
        }
        return 0;
}
