/* handover.c - a case whose owner is no longer there goes to whom the routes name today (promise S3); that of
 * somebody who is away goes to who stands in, and comes back if the policy says so. */
#include "cases/events.h"
#include "cases/owners.h"
#include "core/follow_up.h"
#include "outbox/outbox.h"

static Party successor_by_territory(Work *w, const Case *c)
{
        const Territory *row = roster_territory(&w->config->roster, c->territory, w->now);
        return row ? roster_party(&w->config->roster, row->owner, w->now) : (Party){ 0 };
}

Party work_successor(Work *w, const Subject *s)
{
        Routed routed = { 0 };
        if (s->response)
                route_resolve(&w->config->routes, &w->config->roster, s->response, w->now, w->arena, &routed);
        else
                routed.owner = successor_by_territory(w, &s->c);
        return roster_can_tell(&w->config->roster, routed.owner, w->now) ? routed.owner : work_catch_all(w);
}

bool work_may_hand_over(Work *w, Text owner, Text away)
{
        if (w->turn->absences.count == 0 && !away.data)
                return work_owner_is_gone(w, owner);
        const Staff staff = work_staff(w);
        return work_owner_is_gone(w, owner) || staff_is_away(&staff, roster_party(staff.roster, owner, w->now)) ||
               staff_is_back(&staff, roster_party(staff.roster, away, w->now));
}

int work_heir(Work *w, Subject *s, CaseEvent *event, Party *ret)
{
        const Case *c = &s->c;
        Text away = c->cover.why == COVER_AWAY ? c->cover.of : TEXT_NONE;
        *ret = (Party){ 0 };
        if (c->mode != MODE_LIVE || c->state == CASE_CLOSED ||
            !work_may_hand_over(w, c->owner, s->policy->returns ? away : TEXT_NONE))
                return 0;
        const Staff staff = work_staff(w);
        Party next = s->scene.owner, first = roster_party(staff.roster, away, w->now);
        int r = subject_answer(w, s);
        if (work_owner_is_gone(w, c->owner)) {
                event->cover = (Cover){ COVER_LEFT, c->owner };
                event->note = arena_textf(w->arena, TEXT_F " is not in people.csv any more", TEXT_ARG(c->owner));
                next = work_cover(w, work_successor(w, s), event);
        } else if (c->state == CASE_OPEN && staff_is_free(&staff, first)) {
                event->cover = (Cover){ COVER_BACK, c->owner };
                event->choice = arena_join(w->arena, away, TEXT(" is back"));
                next = first;
        } else if (c->state == CASE_OPEN) {
                next = work_cover(w, next, event);
                event->cover.of = party_is_somebody(first) ? away : c->owner;
        }
        if (!text_equal(party_id(next), c->owner))
                *ret = next;
        return r;
}

/* Once, however many cases they had, and nothing of a customer: they do not work here any more. */
static int leaver_tell(Work *w, Text id)
{
        const Person *p = roster_person_last(&w->config->roster, id, w->now);
        if (!p || p->channel_count == 0)
                return 0;
        Delivery row = {
                .rung = -MESSAGE_HANDED_ON,
                .occurrence = (int32_t)zone_day(p->zone, p->until),
                .recipient = id,
                .why = RECIPIENT_PERSON,
                .message = MESSAGE_HANDED_ON,
                .due_at = hours_next_open(&p->hours, p->zone, w->now),
        };
        return work_tell_apart(w, &row);
}

int work_hand_over(Work *w, Subject *s, bool *ret_is_done)
{
        CaseEvent event = { .kind = EVENT_ASSIGN, .engine = CASE_ENGINE, .at = w->now, .by = TEXT("roster") };
        Party next;
        *ret_is_done = false;
        int r = work_heir(w, s, &event, &next);
        if (r < 0 || !party_is_somebody(next))
                return r;
        r = work_share(w, &next, &event);
        if (r >= 0 && work_owner_is_gone(w, s->c.owner))
                r = leaver_tell(w, s->c.owner);
        if (r < 0)
                return r;
        if (event.cover.why == COVER_BACK)
                event.tells = steps_without(ladder_tell_owner(&s->scene, MESSAGE_CLAIMED, w->arena), event.owner);
        subject_scene(w, s, next);
        if (s->c.state == CASE_OPEN)
                event_steps(&event, ladder_retarget(&s->scene, &s->c, true, w->arena));
        else
                follow_up_outcome(&s->scene, &s->c, w->arena, &event);
        if (s->c.severity != SEVERITY_CRITICAL) /* leave begins at midnight */
                ladder_delay_alert(&s->scene, event.steps, w->now);
        CaseOutcome outcome;
        r = work_decide(w, s, &event, &outcome);
        *ret_is_done = r >= 0 && outcome.is_recorded && s->c.state == CASE_OPEN;
        return r;
}

int work_redirect(Work *w, Subject *s, const Delivery *row, Text note)
{
        StepList today = ladder_plan(&s->scene, w->arena), more = { arena_array(w->arena, Step, today.count + 1), 0 };
        for (size_t i = 0; i < today.count; i++) {
                Step step = today.items[i];
                if (step.rung != (uint32_t)row->rung || step.message != row->message)
                        continue; /* the others of its rung have it, and are not told twice: promise S4 */
                step.occurrence = row->occurrence;
                step.due_at = w->now;
                step.again_at = WALL_NONE;
                more.items[more.count++] = step;
        }
        return work_decide_due(w, s, TEXT("roster"), note, more);
}

int work_postscript_hand_on(Work *w, Subject *s, const Delivery *row)
{
        if (work_owner_is_gone(w, s->c.owner))
                subject_scene(w, s, work_successor(w, s));
        else if (s->c.owner_is_group)
                return 0; /* the others have it, too */
        StepList heirs = ladder_tell_owner(&s->scene, row->message, w->arena);
        int r = 0;
        s->note = row->note;
        for (size_t i = 0; i < heirs.count && r >= 0; i++)
                r = work_tell(w, s, &s->c,
                              &(Delivery){ .case_number = row->case_number,
                                           .epoch = row->epoch,
                                           .rung = row->rung,
                                           .occurrence = row->occurrence,
                                           .sequence = row->sequence,
                                           .recipient = heirs.items[i].recipient,
                                           .why = row->why,
                                           .message = row->message,
                                           .due_at = heirs.items[i].due_at });
        return r;
}

void work_event_start(Work *w, Subject *s, CaseMode mode, WallTime submitted, CaseEvent *event)
{
        Routed routed;
        event->submitted_at = s->scene.submitted_at = submitted;
        event->window_ends_at = s->scene.window_ends_at = wall_add(submitted, s->policy->window);
        if (s->response) {
                route_resolve(&w->config->routes, &w->config->roster, s->response, w->now, w->arena, &routed);
                s->scene.inform = routed.inform;
                s->scene.inform_count = routed.inform_count;
        }
        event_steps(event, mode == MODE_LIVE ? ladder_plan(&s->scene, w->arena) : (StepList){ 0 });
}
