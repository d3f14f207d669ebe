/* handover.c - a case whose owner is no longer there goes to whom the routes name today (promise S3). */
#include "work.h"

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

int work_hand_over(Work *w, Subject *s, bool *ret_is_done)
{
        int r = subject_answer(w, s);
        *ret_is_done = false;
        if (r < 0)
                return r;
        Party next = work_successor(w, s);
        if (s->c.mode != MODE_LIVE || text_equal(party_id(next), s->c.owner))
                return 0;
        CaseEvent event = { .kind = EVENT_ASSIGN, .engine = CASE_ENGINE, .at = w->now, .by = TEXT("roster") };
        event.note = arena_textf(w->arena, TEXT_F " is not in people.csv any more", TEXT_ARG(s->c.owner));
        event.owner = party_id(next);
        event.owner_is_group = next.group != NULL;
        event.holds = work_holds(w);
        subject_scene(w, s, next);
        StepList steps = ladder_retarget(&s->scene, &s->c, true, w->arena);
        event_steps(&event, steps);
        CaseOutcome outcome;
        r = work_decide(w, s, &event, &outcome);
        *ret_is_done = r >= 0 && outcome.is_recorded;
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
