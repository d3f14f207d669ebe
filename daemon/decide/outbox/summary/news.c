/* news.c - checks the summary's queued news: warnings, too-old responses, outcomes to check, reviews, and cases that
 * were settled after an escalation. An entry may have waited for days. */
#include "config/team_channel.h"
#include "draft.h"
#include "outbox/lists.h"
#include "outbox/outbox.h"
#include "txn/history.h"

enum {
        CORRECTION_DAYS = 14 /* how long a correction waits for a summary that is sent anyway */
};

/* ---- Is it still true? ------------------------------------------------------------------------------------------- */

/* Returns the sequence of the case's latest appointment that was not undone, 0 without one, or a negative errno. */
static int latest_appointment_find(Txn *tx, const Case *c)
{
        EventRow *newest;
        const int count = store_acts(tx->store, c->number, PAGE_ALL, tx->arena, &newest);
        for (int i = 0; i < count; i++)
                if (newest[i].event.kind == EVENT_APPOINTMENT && !events_is_undone(newest, i))
                        return newest[i].sequence;
        return MIN_OF(count, 0);
}

/* Returns 1 if a warning about an appointment is obsolete, 0 if not, or a negative errno.
 * A warning about repeated appointments outlasts a cancellation and only loses its date. Otherwise, booking and
 * cancelling every day would keep the case from the manager (L5). */
static int appointment_warning_update(const SummaryDraft *draft, const Subject *s, Delivery *warning)
{
        Txn *tx = draft->tx;
        const FollowUp *appointment = follow_up_find(s->c.follow_ups, warning->sequence);
        if (appointment && wall_before(tx->now, appointment->due_at))
                return 0;

        const int latest = latest_appointment_find(tx, &s->c);
        if (latest < 0)
                return latest;
        if (latest != warning->sequence || s->c.appointments <= s->policy->appointments_max)
                return 1;

        const Person *reader = txn_recipient(tx, warning);
        warning->note = phrase_with(draft->memory, reader ? language_find(reader->language) : NULL,
                                    PHRASE("%count% appointments have been booked with no contact recorded."),
                                    { "count", arena_textf(tx->arena, "%d", (int)s->c.appointments) });
        return 0;
}

/* Returns 1 if the news is no longer true or has reached its reader otherwise, 0 if not, or a negative errno. */
static int news_is_obsolete(const SummaryDraft *draft, const Subject *s, Delivery *news)
{
        if (news->message == MESSAGE_HELP_NEEDED)
                return appointment_warning_update(draft, s, news);
        if (news->message == MESSAGE_REOPENED || daily_summary_section(news) == SUMMARY_SETTLED)
                return history_loss_withdrawal_is_reported(draft->tx, &s->c, news->sequence, news->recipient);
        return 0;
}

/* ---- May the channel show it? ------------------------------------------------------------------------------------ */

/* A team channel never shows a review. It shows an outcome to check only if the reader has no other channel. */
static bool news_needs_private_channel(const Txn *tx, const Delivery *news)
{
        const SummarySection section = daily_summary_section(news);
        if (section == SUMMARY_OUTCOMES)
                return !person_is_team_only(tx->config, txn_recipient(tx, news));
        return section == SUMMARY_REVIEWS;
}

static int private_news_postpone_or_drop(Txn *tx, Delivery *news)
{
        if (person_is_team_only(tx->config, txn_recipient(tx, news)))
                return outbox_drop(tx, news, TEXT("not sent: the recipient has only a team channel"));
        const int r = outbox_entry_release(tx, news, HOLD_UNASKED);
        if (r < 0)
                return r;
        return outbox_postpone(tx, news, wall_add(tx->now, SPAN_HOUR));
}

/* ---- Is it worth a summary? -------------------------------------------------------------------------------------- */

static bool news_is_correction(const Case *c, const Delivery *news)
{
        return daily_summary_section(news) == SUMMARY_SETTLED && daily_summary_is_correction(c, news->due_at);
}

/* Returns 1 if the summary is sent for this news alone, 0 if not, or a negative errno. */
static int news_needs_summary(Txn *tx, const Case *c, const Delivery *news)
{
        if (news_is_correction(c, news))
                return wall_since(tx->now, news->due_at).us > span_times(SPAN_DAY, CORRECTION_DAYS).us;
        if (daily_summary_section(news) == SUMMARY_SETTLED)
                return 0;
        if (news->message != MESSAGE_OUTCOME_CHECK || !case_is_lost(c))
                return 1;

        /* A loss has a message of its own, so it needs a summary only if that has failed. */
        const int is_reported = history_loss_is_reported(tx, c, news->sequence);
        return is_reported < 0 ? is_reported : !is_reported;
}

int draft_add_news(SummaryDraft *draft, const Subject *s, Delivery *news)
{
        Txn *tx = draft->tx;
        int r = news_is_obsolete(draft, s, news);
        if (r < 0)
                return r;
        if (r > 0)
                return outbox_drop(tx, news, TEXT(SUMMARY_LINE_OBSOLETE));

        const bool is_warning = daily_summary_section(news) == SUMMARY_UNREACHED;
        if (is_warning && case_is_silenced_now(tx, &s->c))
                return outbox_drop(tx, news, TEXT(SUMMARY_CASE_SILENCED));
        if (config_channel(tx->config, draft->list->channel)->is_team && news_needs_private_channel(tx, news))
                return private_news_postpone_or_drop(tx, news);

        r = news_needs_summary(tx, &s->c, news);
        if (r < 0)
                return r;
        draft->is_needed |= r > 0;

        SummaryLine line = line_of_entry(news);
        line.waits_for_next = news_is_correction(&s->c, news);
        if (is_warning) { /* It stands in the section of the call, so it is that item's line too. */
                const Work own = work_of(&s->c, NULL, &draft->staff, tx->arena);
                line.is_overdue = own.kind == WORK_CALL && own.is_overdue;
        }
        draft_add(draft, line);
        return 0;
}
