#include "outbox/obsolete.h"

#include "case/delivery_key.h"
#include "outbox/alert_failure.h"
#include "store/events.h"
#include "txn/subject.h"

typedef struct QueuedMessage {
        const Txn *tx;
        const Case *c;
        const Delivery *row;
} QueuedMessage;

/* Returns the event that caused the message, or NULL if nothing has happened since. It is NULL too if the event cannot
 * be read, because a needless message is better than a lost one. */
static const CaseEvent *superseded_cause_load(const QueuedMessage *m)
{
        if (m->row->sequence >= m->c->sequence)
                return NULL;
        EventRow *row;
        const int count = store_events_after(m->tx->store, m->c->number, m->row->sequence - 1, 1, m->tx->arena, &row);
        return count > 0 ? &row->event : NULL;
}

/* Returns whether a later alert shows the response that this update is about, which makes the update redundant. */
static bool update_is_covered_by_later_alert(const QueuedMessage *m)
{
        if (m->c->state != CASE_OPEN || m->row->epoch == m->c->epoch)
                return false;
        const bool is_alerted_later = !wall_is_set(m->c->told_at) || wall_before(m->row->due_at, m->c->told_at);
        return is_alerted_later || !text_equal(m->row->recipient, m->c->owner);
}

static bool outcome_was_checked(const QueuedMessage *m)
{
        const int32_t number = delivery_follow_up_number(m->row);
        return number > 0 && !follow_up_find(m->c->follow_ups, number);
}

static bool case_is_not_contacted(const QueuedMessage *m)
{
        return m->c->state != CASE_CONTACTED;
}

static bool case_is_not_open(const QueuedMessage *m)
{
        return m->c->state != CASE_OPEN;
}

static bool win_was_amended(const QueuedMessage *m)
{
        return delivery_is_win(m->tx, m->row) && !text_equal(m->row->note, m->c->outcome);
}

static bool case_is_recovered_again(const QueuedMessage *m)
{
        return text_is(m->c->outcome, outcome_text(OUTCOME_RECOVERED));
}

/* A loss that was amended is still reported, unless a retry would follow its own correction. */
static bool delayed_loss_was_amended(const QueuedMessage *m)
{
        const bool is_retry =
                wall_is_set(m->row->first_tried_at) || m->row->attempts > 0 || delivery_is_held_up_by_outage(m->row);
        return is_retry && !case_is_lost(m->c);
}

static bool case_is_lost_again(const QueuedMessage *m)
{
        return case_is_lost(m->c);
}

static bool alert_needs_no_notice(const QueuedMessage *m)
{
        return alert_failure_notice_is_redundant(m->tx, m->row);
}

/* Returns whether the note passes on a yes or a no to "Is it resolved?" that is no longer the customer's answer. */
static bool customer_answer_has_changed(const QueuedMessage *m)
{
        const bool has_other_messages = delivery_grouped_event_count(m->row) > 1;
        const CaseEvent *cause = has_other_messages ? NULL : superseded_cause_load(m);
        if (!cause)
                return false;
        if (cause->kind == EVENT_REJECT)
                return m->c->customer_view == CUSTOMER_CONFIRMS;
        if (cause->kind != EVENT_CONFIRM)
                return false;
        const bool was_reopened = m->row->epoch != m->c->epoch;
        return was_reopened || (case_claims_resolution(m->c) && m->c->customer_view != CUSTOMER_CONFIRMS);
}

/* A step, or a report of repeated appointments, has the same kind of message, but awaits no answer. */
static bool help_request_was_answered(const QueuedMessage *m)
{
        if (!delivery_is_help_request(m->row) || follow_up_last(m->c->follow_ups, FOLLOW_UP_HELP))
                return false;
        const CaseEvent *cause = superseded_cause_load(m);
        return cause && cause->kind == EVENT_ESCALATE;
}

/* Its assignee is asked afterwards whether it took place. */
static bool appointment_has_passed(const QueuedMessage *m)
{
        const FollowUp *appointment = delivery_follow_up(m->c, m->row);
        return appointment && wall_before(appointment->due_at, m->tx->now);
}

/* The kinds that are not listed either stay true, or are worded from the case when they leave. */
static const struct {
        bool (*is_obsolete)(const QueuedMessage *m);
        const char *reason;
} RULES[MESSAGE_MAX] = {
        [MESSAGE_CHANGED] = { update_is_covered_by_later_alert, "covered by a later alert" },
        [MESSAGE_NO_SECOND_CALL] = { update_is_covered_by_later_alert, "covered by a later alert" },
        [MESSAGE_OUTCOME_QUESTIONED] = { outcome_was_checked, "the outcome has been checked" },
        [MESSAGE_HANDED_OVER] = { case_is_not_contacted, "the case was closed or reopened" },
        [MESSAGE_SHIFT] = { case_is_not_open, "the case was closed or reopened" },
        [MESSAGE_CLOSED] = { win_was_amended, "the outcome has changed" },
        [MESSAGE_WIN_UNDONE] = { case_is_recovered_again, "the outcome has changed" },
        [MESSAGE_LOST] = { delayed_loss_was_amended, "the outcome has changed" },
        [MESSAGE_LOSS_UNDONE] = { case_is_lost_again, "the outcome has changed" },
        [MESSAGE_NOTE] = { customer_answer_has_changed, "the customer's answer has changed" },
        [MESSAGE_HELP_NEEDED] = { help_request_was_answered, "the request for help has ended" },
        [MESSAGE_APPOINTMENT] = { appointment_has_passed, "the appointment has passed" },
        [MESSAGE_ALERT_FAILED] = { alert_needs_no_notice,
                                   "the alert was delivered, or would arrive no later than this notification" },
};

const char *obsolete_reason(const Txn *tx, const Case *c, const Delivery *row)
{
        if (!RULES[row->message].is_obsolete)
                return NULL;
        const QueuedMessage message = { tx, c, row };
        return RULES[row->message].is_obsolete(&message) ? RULES[row->message].reason : NULL;
}
