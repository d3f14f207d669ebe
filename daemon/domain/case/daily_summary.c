#include "case/daily_summary.h"

#include "case/overdue.h"

static const SummarySection SECTIONS[MESSAGE_MAX] = {
        [MESSAGE_HELP_NEEDED] = SUMMARY_UNREACHED,
        [MESSAGE_WINDOW_MISSED] = SUMMARY_UNREACHED,
        [MESSAGE_WAITING_LIST] = SUMMARY_UNREACHED,
        [MESSAGE_REOPENED] = SUMMARY_UNREACHED,
        [MESSAGE_UNANSWERED] = SUMMARY_UNANSWERED,
        [MESSAGE_UNRESOLVED] = SUMMARY_UNRESOLVED,
        [MESSAGE_COMMITMENT_DUE] = SUMMARY_UNRESOLVED,
        [MESSAGE_TOO_OLD] = SUMMARY_TOO_OLD,
        [MESSAGE_OUTCOME_CHECK] = SUMMARY_OUTCOMES,
        [MESSAGE_NOTE] = SUMMARY_OUTCOMES, /* a rep has dismissed a customer's message */
        [MESSAGE_REVIEW] = SUMMARY_REVIEWS,
        [MESSAGE_CONTACTED] = SUMMARY_SETTLED,
        [MESSAGE_CLOSED] = SUMMARY_SETTLED,
};

SummarySection daily_summary_section(const Delivery *entry)
{
        return entry->rung >= 0 ? SUMMARY_UNREACHED : SECTIONS[entry->message];
}

static bool is_a_day_or_longer(Delay interval)
{
        return delay_nominal(interval).us >= SPAN_DAY.us;
}

bool daily_summary_takes_repeats(const Rung *step)
{
        return !step->any_time && is_a_day_or_longer(step->repeat);
}

static bool is_daily_step_repeat(const Delivery *d, const Policy *policy)
{
        const Rung *step = (size_t)d->rung < policy->rung_count ? &policy->ladder[d->rung] : NULL;
        return step && d->occurrence > 0 && daily_summary_takes_repeats(step);
}

/* To a delegate, the first message about overdue work is no repeat. */
static bool is_daily_work_repeat(const Delivery *d, const Case *c, const Policy *policy)
{
        const FollowUp *work = follow_up_find(c->follow_ups, d->occurrence);
        return work && work->asked > 1 && d->rung > RUNG_OF_COVER &&
               is_a_day_or_longer(overdue_interval(policy, work->kind));
}

static bool takes_case_message(const Delivery *d, const Case *c, const Policy *policy)
{
        if (d->rung >= 0)
                return is_daily_step_repeat(d, policy);
        if (daily_summary_is_carried_over(d))
                return true;
        if (d->message == MESSAGE_HELP_NEEDED) { /* about repeated appointments, or else a colleague's request */
                const FollowUp *cause = follow_up_find(c->follow_ups, d->sequence);
                return cause && cause->is_appointment;
        }
        if (SECTIONS[d->message] == SUMMARY_SETTLED)
                return d->why != RECIPIENT_OWNER;
        return !delivery_is_to_keeper(d) || (is_of_follow_up(d->message) && is_daily_work_repeat(d, c, policy));
}

ListKind daily_summary_list_kind(const Delivery *d, const Person *reader, const Case *c, const Policy *policy)
{
        const ListKind kind = list_kind(d, policy);
        if (!reader || !reader->gets_daily_summary || d->changes.data || daily_summary_section(d) == SUMMARY_NONE)
                return kind;
        const bool takes =
                list_is_of_morning(kind) || (c && policy && !c->is_drill && takes_case_message(d, c, policy));
        return takes ? LIST_OF_SUMMARY : kind;
}

bool daily_summary_is_needed_for(const Delivery *entry, const Case *c, WallTime now)
{
        if (entry->rung >= 0) /* an attempt or an appointment has paused the escalation since */
                return !wall_before(now, c->paused_until);
        if (entry->message == MESSAGE_OUTCOME_CHECK) /* a loss has had a message of its own */
                return !case_is_lost(c);
        return SECTIONS[entry->message] != SUMMARY_SETTLED && !daily_summary_is_carried_over(entry);
}

void daily_summary_count(const Delivery *entry, const Case *c, WallTime now, SummaryCounts *counts)
{
        const SummarySection section = daily_summary_section(entry);
        const bool is_waiting =
                section == SUMMARY_TOO_OLD || (section == SUMMARY_UNREACHED && !case_is_overdue(c, now));
        counts->waiting += is_waiting;
        counts->overdue += section < SUMMARY_TOO_OLD && !is_waiting;
        counts->outcomes += section == SUMMARY_OUTCOMES;
        counts->reviews += section == SUMMARY_REVIEWS;
        const bool is_own =
                is_of_follow_up(entry->message) ? delivery_is_to_keeper(entry) : entry->why == RECIPIENT_OWNER;
        counts->is_about_team |= !is_own && section != SUMMARY_TOO_OLD;
}
