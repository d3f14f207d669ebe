/* reminders.c - decides whether a queued step, repeat or missed deadline is a reason to send the summary (guarantees L5
 * and L6). A reminder only points to an item of work. Whether that item is open and overdue is for the work list to say. */
#include "case/delivery_key.h"
#include "draft.h"
#include "outbox/lists.h"
#include "txn/history.h"

/* Returns why the reminder is no longer needed, or NULL. Only a step may come before the item is overdue. */
static const char *reminder_drop_reason(const SummaryDraft *draft, const Case *c, const Work *work, bool is_step)
{
        if (is_step && wall_before(draft->tx->now, c->agreed_until)) /* All escalation waits for an appointment. */
                return SUMMARY_LINE_OBSOLETE;
        if (!is_step && !work->is_overdue)
                return "the due time has changed";
        return work_omission_reason(draft, c, work);
}

/* Returns 1 if the summary is sent for this reminder alone, 0 if not, or a negative errno. */
static int reminder_needs_summary(const SummaryDraft *draft, const Case *c, const Work *work, const Delivery *reminder)
{
        /* An earlier try may have dropped the reminder that caused the summary, as a duplicate of this one. */
        const bool is_retry = draft->list->hold != HOLD_UNASKED;
        if (is_retry && work->is_overdue)
                return 1;
        if (delivery_is_of_step(reminder)) /* An attempt may have paused the escalation since. */
                return !wall_before(draft->tx->now, c->paused_until);
        if (work->kind != WORK_CALL)
                return 1;

        const int is_reported = history_miss_is_reported(draft->tx, c, reminder->recipient);
        return is_reported < 0 ? is_reported : !is_reported;
}

int draft_add_reminder(SummaryDraft *draft, const Case *c, Delivery *reminder)
{
        const Work work = work_of(c, delivery_follow_up(c, reminder), &draft->staff, draft->tx->arena);
        const char *reason = reminder_drop_reason(draft, c, &work, delivery_is_of_step(reminder));
        if (reason)
                return outbox_drop(draft->tx, reminder, text_from(reason));

        const int r = reminder_needs_summary(draft, c, &work, reminder);
        if (r < 0)
                return r;
        draft->is_needed |= r > 0;

        /* The item is escalated to this reader, whatever their role. Its line needs no second delivery. */
        SummaryLine line = line_of_entry(reminder);
        line.is_overdue = work.is_overdue;
        draft_add(draft, line);
        return 0;
}
