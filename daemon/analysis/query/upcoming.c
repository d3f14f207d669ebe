#include "query/upcoming.h"

#include "case/delivery_key.h"
#include "outbox/lists.h"
#include "outbox/recipient.h"
#include "outbox/summary.h"
#include "store/outbox.h"

typedef struct Schedule {
        Txn *tx;
        Subject subject;
        UpcomingStep *items;
        size_t count, capacity;
} Schedule;

/* Sets row->next_at to the send time. An entry of a grouped notification is sent with its list. */
static int send_time_load(Txn *tx, Delivery *row)
{
        Delivery list = *row;
        const int r = row->list > 0 ? store_delivery_load(tx->store, row->list, tx->arena, &list) : 0;
        row->next_at = list.next_at;
        return r;
}

int upcoming_explain(Txn *tx, Delivery *row)
{
        Subject s = { 0 };
        if (row->state != DELIVERY_PENDING)
                return 0;
        int r = send_time_load(tx, row);
        if (r < 0)
                return r;
        if (row->case_number > 0) {
                r = subject_load(tx, row->case_number, false, &s);
                if (r < 0)
                        return r;
        }
        const Text reason = recipient_decide(tx, &s, row, wall_later(row->next_at, tx->now)).reason;
        row->detail = reason.data ? reason : row->detail;
        subject_done(&s);
        return 0;
}

static void schedule_insert_sorted(Schedule *all, Step step, bool is_queued)
{
        all->items = arena_grow(all->tx->arena, all->items, all->count, &all->capacity, sizeof(UpcomingStep));
        UpcomingStep *place = &all->items[all->count++];
        for (; place > all->items && wall_before(step.due_at, place[-1].step.due_at); place--)
                *place = place[-1];
        *place = (UpcomingStep){ step, is_queued };
}

static void schedule_add_delivery(Schedule *all, const Delivery *d, WallTime at, bool is_queued)
{
        const Step step = { delivery_is_of_step(d) ? (uint8_t)d->rung : RUNG_NONE,
                            d->occurrence,
                            d->why,
                            d->message,
                            d->recipient,
                            at,
                            .is_in_summary =
                                    outbox_list_kind(all->tx, &all->subject, &all->subject.c, d) == LIST_OF_SUMMARY };
        schedule_insert_sorted(all, step, is_queued);
}

static int schedule_add_queued_delivery(Schedule *all, Delivery *row)
{
        Txn *tx = all->tx;
        const int r = send_time_load(tx, row);
        if (r < 0)
                return r;
        const bool may_never_be_sent = daily_summary_section(row) == SUMMARY_SETTLED || row->changes.data;
        if (may_never_be_sent || is_for_customer(row->message) || row->message == MESSAGE_SYNC)
                return r;
        const WallTime at = wall_later(row->next_at, tx->now);
        const Addressing decision = recipient_decide(tx, &all->subject, row, at);
        if (decision.handling == HANDLING_SEND)
                schedule_add_delivery(all, row, at, true);
        for (size_t i = 0; i < decision.copy_count; i++)
                schedule_add_delivery(all, &decision.copies[i],
                                      wall_later(at, outbox_sending_time(tx, &all->subject, &decision.copies[i])),
                                      true);
        return 0;
}

/* Adds the daily summary's lines about a missed deadline that are due before `until`, unless a step reports it to
 * the same person first. */
static int schedule_add_missed_deadline_lines(Schedule *all, WallTime until)
{
        Txn *tx = all->tx;
        Delivery *lines;
        int count = summary_miss_reminders(tx, &all->subject, tx->now, tx->now, &lines);
        if (count > 0) /* Repeat with the absences of the day on which the lines are due. */
                count = summary_miss_reminders(tx, &all->subject, tx->now, lines->due_at, &lines);
        for (int i = 0; i < count; i++) {
                bool is_needed = wall_before(lines[i].due_at, until);
                for (size_t j = 0; j < all->count && !wall_before(lines[i].due_at, all->items[j].step.due_at); j++)
                        is_needed &= !text_equal(all->items[j].step.recipient, lines[i].recipient) ||
                                     wall_before(all->items[j].step.due_at, case_call_by(&all->subject.c));
                if (is_needed)
                        schedule_add_delivery(all, &lines[i], lines[i].due_at, false);
        }
        return MIN_OF(count, 0);
}

int upcoming_steps(Txn *tx, const CaseOutlook *outlook, UpcomingStep **ret)
{
        Schedule all = { tx };
        Delivery *rows;
        const int count = store_deliveries_pending(tx->store, outlook->c.number, tx->arena, &rows);
        if (count < 0)
                return count;
        int r = subject_load(tx, outlook->c.number, true, &all.subject);
        if (r < 0)
                return r;
        for (size_t i = 0; i < outlook->said.count; i++)
                schedule_insert_sorted(&all, outlook->said.items[i], false);
        for (int i = 0; i < count && r >= 0; i++)
                r = schedule_add_queued_delivery(&all, &rows[i]);
        if (r >= 0)
                r = schedule_add_missed_deadline_lines(&all, outlook->hands_over_at);
        subject_done(&all.subject);
        *ret = all.items;
        return r < 0 ? r : (int)all.count;
}
