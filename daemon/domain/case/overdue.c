#include "case/overdue.h"

#include "case/substitute.h"
#include "case/work.h"

enum {
        RESOLUTION_REMINDER_HOURS = 8 /* The reminder comes at most this many working hours before the deadline. */
};

bool overdue_applies(const FollowUp *work)
{
        return follow_up_rules(work)->repeat_days > 0;
}

Delay overdue_interval(const Policy *policy, const FollowUp *work)
{
        if (work->kind == FOLLOW_UP_RESOLUTION && policy->has_resolution)
                return policy->resolve_repeat;
        return (Delay){ DELAY_WORKING_DAYS, .days = follow_up_rules(work)->repeat_days };
}

static WallTime sending_time(const LadderScene *scene, WallTime decided_at)
{
        return ladder_next_at_work(scene, scene->owner, decided_at);
}

/* ---- the reminder ------------------------------------------------------------------------------------------------ */

static FollowUp reminder_schedule(const LadderScene *scene, FollowUp work, WallTime wanted_at)
{
        const WallTime at = sending_time(scene, wanted_at);
        const bool has_time = wall_before(scene->now, at) && wall_before(at, work.due_at);
        work.next_at = has_time ? at : wall_later(work.due_at, scene->now);
        work.asked = 0;
        work.notified_at = WALL_NONE;
        return work;
}

/* Returns the time one working day before the due time. It is no earlier than halfway there, so that with a short
 * deadline the reminder does not follow the contact at once. */
static WallTime last_working_day_time(const LadderScene *scene, WallTime due_at)
{
        const Hours hours = ladder_hours(scene, scene->owner);
        const Zone *zone = party_zone(scene->owner);
        const Span left = hours_between(&hours, zone, scene->now, wall_later(due_at, scene->now));
        const Span wait = { left.us - MIN_OF(left.us / 2, RESOLUTION_REMINDER_HOURS * SPAN_HOUR.us) };
        return hours_add(&hours, zone, scene->now, wait);
}

FollowUp overdue_schedule(const LadderScene *scene, FollowUp work)
{
        const WallTime day_before = wall_sub(work.due_at, SPAN_DAY);
        const bool would_come_too_late =
                wall_before(scene->now, day_before) && wall_before(work.due_at, sending_time(scene, day_before));
        if (work.kind == FOLLOW_UP_RESOLUTION || would_come_too_late)
                return reminder_schedule(scene, work, last_working_day_time(scene, work.due_at));
        return reminder_schedule(scene, work, day_before);
}

/* The reminder uses the delay of the policy's first reminder step. An open case needs none, because its escalation
 * steps send reminders anyway. */
FollowUp reply_follow_up_new(const LadderScene *scene, const Case *c, int32_t number, WallTime written_at)
{
        const FollowUp work = { number, FOLLOW_UP_REPLY, party_id(scene->owner),
                                .due_at = ladder_deadline(scene, written_at) };
        for (size_t i = 0; i < scene->policy->rung_count && c->state != CASE_OPEN; i++) {
                const Rung *step = &scene->policy->ladder[i];
                if (step->message == MESSAGE_REMINDER && step->after.kind != DELAY_WINDOW)
                        return reminder_schedule(scene, work, ladder_delay_from(scene, step->after, written_at));
        }
        return reminder_schedule(scene, work, work.due_at);
}

bool overdue_notice_waits(const FollowUp *work, WallTime now)
{
        return !wall_before(now, work->due_at) && wall_before(now, work->notified_at);
}

FollowUp overdue_reassign(const LadderScene *scene, FollowUp work, Text assignee)
{
        FollowUp moved = follow_up_reassigned(work, assignee);
        if (overdue_notice_waits(&work, scene->now))
                moved.next_at = ladder_delay_from(scene, scene->policy->least_notice, sending_time(scene, scene->now));
        return moved;
}

/* ---- after the due time ------------------------------------------------------------------------------------------ */

/* Returns whether the assignee already has the same message on that day, less than one interval ago. An escalation
 * to the manager must not cause a second copy. */
static bool same_message_was_sent_that_day(const LadderScene *scene, const FollowUp *work, WallTime sent_at)
{
        const Zone *zone = party_zone(scene->owner);
        const Delay interval = overdue_interval(scene->policy, work);
        const bool is_same_message =
                work->asked > 0 || follow_up_rules(work)->reminder == follow_up_rules(work)->overdue;
        return is_same_message && wall_is_set(work->notified_at) &&
               zone_day(zone, work->notified_at) == zone_day(zone, sent_at) &&
               wall_before(sent_at, ladder_delay_from(scene, interval, work->notified_at));
}

static bool manager_is_delegate(const LadderScene *scene, Arena *arena)
{
        const Staff staff = ladder_staff(scene);
        const Substitute found = substitute_find(&staff, scene->owner, COVERING_CURRENT_WORK, TEXT_NONE, arena);
        return party_is_somebody(found.party) && text_equal(party_id(found.party), party_manager(scene->owner));
}

static StepList assignee_notice_plan(const LadderScene *scene, FollowUp *work, Arena *arena)
{
        const WallTime sent_at = sending_time(scene, scene->now);
        if (same_message_was_sent_that_day(scene, work, sent_at)) {
                work->asked = MAX_OF(work->asked, 1);
                return (StepList){ 0 };
        }
        work->asked++;
        work->notified_at = sent_at;
        return ladder_tell_owner(scene, follow_up_rules(work)->overdue, arena);
}

/* Returns whether the manager is off duty and would get the next repeat on the same day as this message, which can
 * then be dropped. It is kept for a manager with a daily summary, because the summary merges the two. */
static bool is_superseded_by_repeat(const LadderScene *scene, const Step *message, WallTime repeat_at)
{
        const Person *manager = roster_person(scene->roster, message->recipient, scene->now);
        const WallTime next = hours_next_open(&manager->hours, manager->zone, repeat_at);
        return !manager->gets_daily_summary && wall_before(scene->now, message->due_at) &&
               zone_day(manager->zone, next) == zone_day(manager->zone, message->due_at);
}

/* Adds the manager to the assignee's messages, and schedules the repeat. */
static StepList manager_add_and_schedule_repeat(const LadderScene *scene, FollowUp *work, StepList messages,
                                                Arena *arena)
{
        const StepList managers = ladder_tell_above(scene, follow_up_rules(work)->overdue, arena);
        work->next_at =
                ladder_delay_from(scene, overdue_interval(scene->policy, work), sending_time(scene, scene->now));
        if (manager_is_delegate(scene, arena))
                messages.count = 0;
        for (size_t i = 0; i < managers.count; i++) {
                messages = steps_without(messages, managers.items[i].recipient);
                if (!is_superseded_by_repeat(scene, &managers.items[i], work->next_at))
                        steps_append(&messages, (StepList){ &managers.items[i], 1 }, arena);
        }
        return messages;
}

StepList overdue_notify(const LadderScene *scene, FollowUp *work, Arena *arena)
{
        const WallTime sent_at = sending_time(scene, scene->now);
        if (wall_before(scene->now, work->due_at)) {
                work->notified_at = sent_at;
                work->next_at = work->due_at;
                /* In a reply follow-up from release 0.5.0, `asked` holds the number of escalation steps. */
                work->asked = 0;
                return ladder_tell_owner(scene, follow_up_rules(work)->reminder, arena);
        }

        /* notified_at may be from a clock that was ahead. */
        const WallTime warned_at = wall_is_set(work->notified_at) ? wall_earlier(work->notified_at, sent_at) : sent_at;
        const WallTime escalates_at = ladder_delay_from(scene, scene->policy->least_notice, warned_at);
        const bool had_notice = work->asked > 0 || !wall_before(scene->now, escalates_at);
        const StepList messages = assignee_notice_plan(scene, work, arena);
        if (had_notice)
                return manager_add_and_schedule_repeat(scene, work, messages, arena);
        work->next_at = escalates_at;
        return messages;
}
