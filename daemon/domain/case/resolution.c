#include "case/resolution.h"

#include "case/follow_up.h"
#include "case/resolution_history.h"

enum {
        REMINDER_HOURS = 8 /* working hours before the deadline, at most */
};

/* The case may have moved to a policy without a resolution deadline. */
static const Delay AT_MOST_WITHOUT_POLICY = { DELAY_ELAPSED, { 30 * INT64_C(86400) * 1000000 } };

static WallTime after_notice(const LadderScene *scene, WallTime from)
{
        return ladder_delay_from(scene, scene->policy->least_notice, from);
}

/* An appointment must be over before its result can be recorded. */
static WallTime last_promised(const LadderScene *scene, const Case *c)
{
        WallTime last = WALL_NONE;
        for (size_t i = 0; i < c->follow_ups.count; i++) {
                const FollowUp *f = &c->follow_ups.items[i];
                if (f->kind == FOLLOW_UP_COMMITMENT || f->is_appointment)
                        last = wall_later(last, f->is_appointment ? after_notice(scene, f->due_at) : f->due_at);
        }
        return last;
}

static WallTime deadline_extended(const LadderScene *scene, const Case *c, WallTime began_at, WallTime by_policy)
{
        const Delay at_most = scene->policy->has_resolution ? scene->policy->resolve_at_most : AT_MOST_WITHOUT_POLICY;
        return wall_later(by_policy,
                          wall_earlier(last_promised(scene, c), ladder_delay_from(scene, at_most, began_at)));
}

/* The reminder. An owner who records the contact after the deadline still gets least_notice. */
static WallTime first_ask_at(const LadderScene *scene, WallTime due_at)
{
        const Hours *hours = party_hours(scene->owner);
        const Zone *zone = party_zone(scene->owner);
        if (!wall_before(scene->now, due_at))
                return after_notice(scene, scene->now);
        const Span left = hours_between(hours, zone, scene->now, due_at);
        const Span wait = { left.us - MIN_OF(left.us / 2, REMINDER_HOURS * SPAN_HOUR.us) };
        return left.us > 0 ? hours_next_open(hours, zone, hours_add(hours, zone, scene->now, wait)) : due_at;
}

bool resolution_update(const LadderScene *scene, const Case *next, Arena *arena, CaseEvent *event)
{
        const FollowUp *old = follow_up_find(next->follow_ups, FOLLOW_UP_OF_CASE);
        if (next->state != CASE_CONTACTED || event->kind == EVENT_DUE || case_mode_tells_nobody(next->mode) ||
            next->is_drill || !(old || scene->policy->has_resolution))
                return false;

        /* After a reopening by staff, the attempt goes on with its first contact and deadline. */
        const Resolution *attempt = resolution_last(next->resolutions);
        const WallTime began_at = attempt ? attempt->began_at : next->contacted_at;
        const WallTime by_policy =
                old ? next->resolve_by_policy
                : attempt && wall_is_set(attempt->first_due_at)
                        ? attempt->first_due_at
                        : ladder_delay_from(scene, scene->policy->resolve_within, next->contacted_at);
        WallTime due_at = deadline_extended(scene, next, began_at, by_policy);
        if (old) /* when a commitment ends early, the owner has time to close the case */
                due_at = wall_later(due_at, wall_earlier(old->due_at, after_notice(scene, scene->now)));
        const bool has_moved = !old || old->due_at.us != due_at.us;
        if (!has_moved && text_equal(old->who, next->owner))
                return false;

        FollowUp f = has_moved ? (FollowUp){ .number = FOLLOW_UP_OF_CASE,
                                             .kind = FOLLOW_UP_RESOLUTION,
                                             .due_at = due_at,
                                             .next_at = first_ask_at(scene, due_at) }
                               : *old;
        f.who = next->owner;
        event->resolve_by_policy = by_policy;
        follow_up_add(event, f, arena);
        return true;
}

WallTime resolution_policy_limit(const LadderScene *scene, const Case *c)
{
        const Resolution *attempt = resolution_last(c->resolutions);
        const Delay within = scene->policy->has_resolution ? scene->policy->resolve_within : AT_MOST_WITHOUT_POLICY;
        const bool is_right =
                attempt && wall_is_set(attempt->first_due_at) && !wall_before(scene->now, attempt->began_at);
        const WallTime limit = is_right ? attempt->first_due_at : ladder_delay_from(scene, within, scene->now);
        return wall_is_set(c->resolve_by_policy) ? wall_earlier(c->resolve_by_policy, limit) : limit;
}

FollowUp resolution_limit(const LadderScene *scene, const Case *c, WallTime by_policy, FollowUp f)
{
        const Resolution *attempt = resolution_last(c->resolutions);
        const WallTime extended = deadline_extended(scene, c, attempt ? attempt->began_at : c->contacted_at, by_policy);
        const WallTime limit = wall_later(extended, after_notice(scene, scene->now));
        if (wall_before(limit, f.due_at) || (f.asked > 0 && wall_before(scene->now, f.due_at))) {
                f.due_at = wall_earlier(f.due_at, limit);
                f.next_at = first_ask_at(scene, f.due_at);
                f.asked = 0;
        }
        return f;
}

static bool event_notifies(const CaseEvent *event, Text recipient)
{
        for (size_t i = 0; i < event->tells.count; i++)
                if (text_equal(event->tells.items[i].recipient, recipient) &&
                    event->tells.items[i].why == RECIPIENT_OWNER)
                        return true;
        return false;
}

void resolution_ask(const LadderScene *scene, FollowUp *f, Arena *arena, CaseEvent *event)
{
        /* The case may have moved to a policy without a resolution deadline. */
        const Delay repeat = scene->policy->has_resolution ? scene->policy->resolve_repeat
                                                           : (Delay){ DELAY_WORKING_DAYS, .days = 2 };
        const bool has_passed = !wall_before(scene->now, f->due_at);
        StepList tells = ladder_tell_owner(scene, has_passed ? MESSAGE_UNRESOLVED : MESSAGE_RESOLUTION_DUE, arena);
        if (tells.count > 0 && event_notifies(event, tells.items[0].recipient)) /* of the commitment that moved it */
                tells.count = 0;
        if (has_passed)
                steps_append(&tells, ladder_tell_above(scene, MESSAGE_UNRESOLVED, arena), arena);
        steps_append(&event->tells, tells, arena);

        WallTime read_at = scene->now; /* no repeats pile up over a weekend */
        for (size_t i = 0; i < tells.count; i++)
                read_at = wall_later(read_at, tells.items[i].due_at);
        f->asked += has_passed;
        f->next_at = has_passed ? ladder_delay_from(scene, repeat, read_at) : f->due_at;
}
