#include "case/resolution_deadline.h"

#include "case/follow_up.h"
#include "case/overdue.h"
#include "case/resolution_history.h"
#include "case/work.h"

/* The limit of 30 days applies if the case has moved to a policy without a resolution deadline. */
static const Delay AT_MOST_WITHOUT_POLICY = { DELAY_ELAPSED, { 30 * INT64_C(86400) * 1000000 } };

static WallTime least_notice_end(const LadderScene *scene, WallTime from)
{
        return ladder_delay_from(scene, scene->policy->least_notice, from);
}

WallTime resolution_time_for_work(const LadderScene *scene, const FollowUp *work)
{
        if (work->is_appointment)
                return least_notice_end(scene, work->due_at);
        return work->kind == FOLLOW_UP_COMMITMENT ? work->due_at : WALL_NONE;
}

/* Returns how far the case's open and finished work extends the deadline, within at_most. */
static WallTime extension_end(const LadderScene *scene, const Case *c, WallTime began_at, WallTime kept_until)
{
        const Delay at_most = scene->policy->has_resolution ? scene->policy->resolve_at_most : AT_MOST_WITHOUT_POLICY;
        WallTime last = kept_until;
        for (size_t i = 0; i < c->follow_ups.count; i++)
                if (follow_up_is_open(c, &c->follow_ups.items[i]))
                        last = wall_later(last, resolution_time_for_work(scene, &c->follow_ups.items[i]));
        return wall_earlier(last, ladder_delay_from(scene, at_most, began_at));
}

/* An owner who records the contact after the deadline gets least_notice to close the case. */
static FollowUp deadline_new(const LadderScene *scene, Text owner, WallTime due_at)
{
        FollowUp f =
                overdue_schedule(scene, (FollowUp){ FOLLOW_UP_OF_CASE, FOLLOW_UP_RESOLUTION, owner, .due_at = due_at });
        if (!wall_before(scene->now, due_at)) {
                f.notified_at = scene->now;
                f.next_at = least_notice_end(scene, scene->now);
        }
        return f;
}

bool resolution_update(const LadderScene *scene, const Case *next, WallTime kept_until, Arena *arena, CaseEvent *event)
{
        const FollowUp *old = follow_up_find(next->follow_ups, FOLLOW_UP_OF_CASE);
        if (next->state != CASE_CONTACTED || event->kind == EVENT_DUE)
                return false;
        if (case_mode_tells_nobody(next->mode) || next->is_drill)
                return false;
        if (!old && !scene->policy->has_resolution)
                return false;

        /* After a reopening by staff, the attempt continues with its original contact time and deadline. */
        const Resolution *attempt = resolution_last(next->resolutions);
        const WallTime began_at = attempt ? attempt->began_at : next->contacted_at;
        WallTime by_policy;
        if (old)
                by_policy = next->resolve_by_policy;
        else if (attempt && wall_is_set(attempt->first_due_at))
                by_policy = attempt->first_due_at;
        else
                by_policy = ladder_delay_from(scene, scene->policy->resolve_within, next->contacted_at);
        WallTime due_at = wall_later(by_policy, extension_end(scene, next, began_at, kept_until));
        if (old) /* when work is declined or cancelled, the owner has time to close the case */
                due_at = wall_later(due_at, wall_earlier(old->due_at, least_notice_end(scene, scene->now)));
        const bool has_moved = !old || old->due_at.us != due_at.us;
        if (!has_moved && text_equal(old->who, next->owner))
                return false;

        const FollowUp f =
                has_moved ? deadline_new(scene, next->owner, due_at) : overdue_reassign(scene, *old, next->owner);
        event->resolve_by_policy = by_policy;
        follow_up_add(event, f, arena);
        return true;
}

WallTime resolution_limit_without_extensions(const LadderScene *scene, const Case *c)
{
        const Resolution *attempt = resolution_last(c->resolutions);
        const Delay within = scene->policy->has_resolution ? scene->policy->resolve_within : AT_MOST_WITHOUT_POLICY;
        const bool has_valid_deadline =
                attempt && wall_is_set(attempt->first_due_at) && !wall_before(scene->now, attempt->began_at);
        const WallTime limit =
                has_valid_deadline ? attempt->first_due_at : ladder_delay_from(scene, within, scene->now);
        return wall_is_set(c->resolve_by_policy) ? wall_earlier(c->resolve_by_policy, limit) : limit;
}

FollowUp resolution_limit(const LadderScene *scene, const Case *c, WallTime by_policy, FollowUp f)
{
        const Resolution *attempt = resolution_last(c->resolutions);
        const WallTime began_at = attempt ? attempt->began_at : c->contacted_at;
        /* An extension may rest on finished work, which the case no longer lists. */
        const WallTime kept_until = wall_before(c->resolve_by_policy, f.due_at) ? f.due_at : WALL_NONE;
        const WallTime extended = wall_later(by_policy, extension_end(scene, c, began_at, kept_until));
        const WallTime limit = wall_later(extended, least_notice_end(scene, scene->now));
        if (wall_before(limit, f.due_at) || (f.asked > 0 && wall_before(scene->now, f.due_at)))
                return deadline_new(scene, f.who, wall_earlier(f.due_at, limit));
        return f;
}
