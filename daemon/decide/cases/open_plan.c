/* open_plan.c - the step "plan": what is the deadline, and who is notified when?
 *
 * The event carries the plan in two lists. `steps` replaces the case's escalation, which begins with the alert. `tells`
 * holds notifications that leave the escalation as it is. The ladder_*() functions compute both from the policy (its
 * option `ladder` lists the steps) and from the subject's scene: the owner, the roster and the time. */
#include "cases/events.h"
#include "opening.h"
#include "text/phrase.h"

/* ---- the escalation ---------------------------------------------------------------------------------------------- */

static int escalation_start(Txn *tx, CaseOpening *o)
{
        LadderScene *scene = &o->subject.scene;
        CaseEvent *event = &o->event;

        scene->submitted_at = event->submitted_at;
        scene->window_ends_at = event->window_ends_at;
        event->has_steps = true;
        if (o->mode == MODE_LIVE)
                event->steps = ladder_plan(scene, tx->arena);
        return transfer_plan(tx, &o->subject, &o->transfer, event);
}

/* Returns the notifications that tell the owner of a further response, which happens at most once an hour. */
static StepList further_response_steps(Txn *tx, const CaseOpening *o)
{
        const Subject *s = &o->subject;
        if (s->c.mode != MODE_LIVE || s->c.state == CASE_CLOSED || case_mode_tells_nobody(o->mode))
                return (StepList){ 0 };

        const StepList steps = ladder_tell_news(&s->scene, &s->c, o->event.severity, tx->arena);
        if (s->c.state == CASE_OPEN)
                return steps;

        /* The customer was reached after giving this response. A contacted case has no waiting steps, so the owner is
         * told now or not at all. */
        const bool would_wait = steps.count > 0 && wall_before(tx->now, steps.items[0].due_at);
        return would_wait || o->mode == MODE_TOO_OLD ? (StepList){ 0 } : steps;
}

/* Plans for a response that joins a case without restarting its escalation. Only a stricter policy changes the
 * steps. */
static int escalation_continue(Txn *tx, CaseOpening *o)
{
        Subject *s = &o->subject;
        CaseEvent *event = &o->event;

        event->owner = TEXT_NONE; /* The case keeps its owner. */
        if (event->changes_policy && s->c.state == CASE_OPEN)
                return escalation_replan(tx, s, event->submitted_at, event);
        event->tells = further_response_steps(tx, o);
        return 0;
}

/* ---- adjustments ------------------------------------------------------------------------------------------------- */

/* Moves the alert's due time later by the time that a partial response has waited, so that the alert does not count
 * as late. */
static void alert_due_time_add_page_wait(const Txn *tx, CaseOpening *o)
{
        const CaseRequest *request = o->request;
        Span waited = wall_since(tx->now, request->waited->recorded_at);
        waited.us = MIN_OF(waited.us, request->response->source->settle_at_most.us);

        for (size_t i = 0; i < o->event.steps.count; i++) {
                Step *step = &o->event.steps.items[i];
                if (step->message == MESSAGE_ALERT && wall_before(step->due_at, tx->now))
                        step->due_at = wall_earlier(wall_add(step->due_at, waited), tx->now);
        }
}

/* During a cooldown, nobody is asked to call. The step "apply" closes a new or open case, which notifies its owner. A
 * contacted or closed case stays as it is, so its owner is notified here. */
static int escalation_cancel_for_cooldown(Txn *tx, CaseOpening *o)
{
        const Subject *s = &o->subject;
        CaseEvent *event = &o->event;

        event->steps = (StepList){ 0 };
        if (s->c.state == CASE_NEW || s->c.state == CASE_OPEN)
                return 0;

        event->has_steps = false;
        event->owner = TEXT_NONE;
        const int r = case_postscript(tx, s, MESSAGE_NO_SECOND_CALL, false, &event->tells);
        if (r < 0)
                return r;
        for (size_t i = 0; i < event->tells.count; i++)
                event->tells.items[i].occurrence = 1; /* This message counts the responses that it is about. */
        return 0;
}

/* ---- the step ---------------------------------------------------------------------------------------------------- */

int opening_plan(Txn *tx, CaseOpening *o)
{
        const CaseRequest *request = o->request;
        Subject *s = &o->subject;
        CaseEvent *event = &o->event;

        transfer_scene(tx, s, &o->transfer);
        s->scene.inform = o->routed.inform;
        s->scene.inform_count = o->routed.inform_count;
        event->window_ends_at = ladder_deadline(&s->scene, event->submitted_at);

        const bool starts = case_starts_ladder(&s->c, EVENT_FLAGGED, o->mode, event->submitted_at);
        const int r = starts ? escalation_start(tx, o) : escalation_continue(tx, o);
        if (r < 0)
                return r;

        if (request->waited)
                alert_due_time_add_page_wait(tx, o);
        if (event->reached_in != 0)
                return escalation_cancel_for_cooldown(tx, o);
        return 0;
}
