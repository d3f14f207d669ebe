#include "case/reschedule.h"

#include "case/follow_up.h"
#include "case/resolution_deadline.h"
#include "case/time_limits.h"

/* An appointment may be at any time of the last day that the policy allows. */
static WallTime latest_possible_pause_end(const LadderScene *scene, const Case *c)
{
        LadderScene then = *scene;
        if (c->appointments > 0)
                then.now = wall_add(ladder_delay_from(scene, scene->policy->appointment_within, scene->now), SPAN_DAY);
        return ladder_pause_end(&then);
}

bool reschedule_event_build(const LadderScene *scene, const Case *c, Arena *arena, CaseEvent *ret)
{
        *ret = (CaseEvent){ .kind = EVENT_DUE,
                            .engine = CASE_ENGINE,
                            .at = scene->now,
                            .by = TEXT(AUTHOR_CLOCK),
                            .reschedules = true,
                            .mode = c->mode,
                            .window_ends_at = ladder_deadline(scene, scene->now),
                            .paused_until = latest_possible_pause_end(scene, c),
                            .resolve_by_policy = resolution_limit_without_extensions(scene, c) };
        Case corrected = *c;
        bool has_changed = time_limits_apply(ret, arena, &corrected);
        LadderScene from_now = *scene;
        from_now.submitted_at = corrected.submitted_at;
        from_now.window_ends_at = corrected.window_ends_at;
        from_now.holds = false;

        if (c->state == CASE_OPEN && c->mode == MODE_LIVE)
                event_steps(ret, ladder_limits(&from_now, &corrected, arena));
        for (size_t i = 0; i < ret->steps.count; i++) {
                has_changed |= wall_before(ret->steps.items[i].due_at, c->steps.items[i].due_at);
                ret->steps.items[i].due_at = wall_earlier(ret->steps.items[i].due_at, c->steps.items[i].due_at);
        }
        follow_ups_limit(&from_now, &corrected, arena, ret);
        return has_changed || ret->follow_ups.count > 0;
}
