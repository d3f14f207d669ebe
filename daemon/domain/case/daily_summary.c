#include "case/daily_summary.h"

#include "case/delivery_key.h"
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
        return delivery_is_of_step(entry) ? SUMMARY_UNREACHED : SECTIONS[entry->message];
}

SummarySection daily_summary_section_of_kind(Message message)
{
        return SECTIONS[message];
}

bool daily_summary_is_reminder(const Delivery *entry)
{
        return delivery_is_of_step(entry) || entry->message == MESSAGE_WINDOW_MISSED || is_of_follow_up(entry->message);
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
        return step && delivery_is_step_repeat(d) && daily_summary_takes_repeats(step);
}

/* Returns whether the message repeats a notice of overdue work, at an interval of a day or longer. A delegate's
 * first message about the work does not count as a repeat. */
static bool is_daily_work_repeat(const Delivery *d, const Case *c, const Policy *policy)
{
        const FollowUp *work = follow_up_find(c->follow_ups, delivery_follow_up_number(d));
        return work && work->asked > 1 && !delivery_is_of_cover(d) &&
               is_a_day_or_longer(overdue_interval(policy, work));
}

static bool case_message_kind_goes_to_summary(const Delivery *d, const Case *c, const Policy *policy)
{
        if (delivery_is_of_step(d))
                return is_daily_step_repeat(d, policy);
        if (delivery_is_computed_line(d))
                return true;
        /* The summary takes a warning about repeated appointments, but not a colleague's request. */
        if (d->message == MESSAGE_HELP_NEEDED) {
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
        if (list_is_of_morning(kind))
                return LIST_OF_SUMMARY;
        if (!c || !policy || c->is_drill)
                return kind;
        return case_message_kind_goes_to_summary(d, c, policy) ? LIST_OF_SUMMARY : kind;
}

bool daily_summary_is_correction(const Case *c, WallTime recorded_at)
{
        return wall_is_set(c->contacted_at) && !wall_before(c->window_ends_at, c->contacted_at) &&
               wall_before(c->window_ends_at, recorded_at);
}

WallTime daily_summary_time_after_miss(const Person *reader, WallTime missed_at, WallTime after)
{
        Person worker = *reader;
        if (reader->hours.is_always) {
                must(hours_parse(TEXT("Mo-Fr 00:00-24:00"), &worker.hours, &(size_t){ 0 }, &(const char *){ NULL }));
                worker.hours.closures = reader->hours.closures;
                worker.hours.closure_count = reader->hours.closure_count;
        }
        const int64_t first_day = zone_day(reader->zone, hours_next_open(&worker.hours, reader->zone, missed_at));
        return list_morning(LIST_OF_SUMMARY, &worker,
                            wall_later(zone_day_begins(reader->zone, first_day + 1), (WallTime){ after.us + 1 }));
}
