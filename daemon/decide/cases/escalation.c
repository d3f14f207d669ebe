/* escalation.c - what the clock makes of a case that is due. */
#include <errno.h>

#include "cases/conversation.h"
#include "cases/events.h"
#include "cases/owners.h"
#include "store/cases.h"
#include "store/outbox.h"

static bool step_reassigns(const Policy *policy, const Step *step)
{
        return step->rung < policy->rung_count && policy->ladder[step->rung].reassigns && step->why != RECIPIENT_OWNER;
}

/* The forecast ends with the new owner's alert: what follows depends on their calendar. */
static void forecast_end_at_reassignment(const Policy *policy, CaseOutlook *o)
{
        for (size_t i = 0; i < o->said.count; i++) {
                Step *step = &o->said.items[i];
                if (!step_reassigns(policy, step))
                        continue;
                step->message = MESSAGE_ALERT;
                step->why = RECIPIENT_OWNER;
                o->hands_over_at = step->due_at;
                o->said.count = i + 1;
        }
}

int case_forecast(Txn *tx, const Subject *s, WallTime until, size_t max, Arena *arena, CaseOutlook *ret)
{
        CaseOutlook o = { .c = case_copy(arena, &s->c), .hands_over_at = forecast_hand_over(&s->scene, &s->c) };
        if (case_can_be_silenced(&s->c))
                o.silence = silence_find(s->scene.silences, s->scene.roster, &s->c, tx->now);
        int r = case_alert_state(tx, &s->c, &o.alert, &o.c.told_at);
        WallTime arrives_at = o.c.told_at;
        if (r >= 0 && o.alert == ALERT_PENDING)
                r = store_alert_state(tx->store, s->c.number, s->c.epoch, &o.alert, &arrives_at);
        if (r >= 0 && s->c.state != CASE_OPEN) /* only what was promised, or how it ended, is still asked about */
                o.alert = ALERT_NONE;
        if (r >= 0)
                o.said = forecast_make(tx, &s->scene, &s->c, o.alert, arrives_at, until, max, arena);
        forecast_end_at_reassignment(s->policy, &o);
        if (r >= 0)
                *ret = o;
        return r;
}

/* 1 if a reassigning step fires now. A trial run decides, so that pauses, silences and least_notice apply as to any step. */
static int reassigning_step_find(Txn *tx, const Subject *s, Step *ret)
{
        AlertState alert;
        WallTime told_at;
        CaseOutcome trial;
        bool has_one = false;
        for (size_t i = 0; i < s->c.steps.count; i++)
                has_one |= step_reassigns(s->policy, &s->c.steps.items[i]);
        int r = has_one ? case_alert_state(tx, &s->c, &alert, &told_at) : 0;
        if (r < 0 || !has_one)
                return r;
        CaseEvent due = ladder_due(&s->scene, &s->c, alert, told_at, tx->arena);
        silence_step(s->scene.silences, s->scene.roster, &s->c, &due, tx->arena, &trial);
        for (size_t i = 0; i < due.steps.count && trial.is_recorded; i++) {
                *ret = due.steps.items[i];
                bool fires = step_reassigns(s->policy, ret);
                for (size_t j = 0; j < trial.next.steps.count; j++)
                        fires &= trial.next.steps.items[j].rung != ret->rung ||
                                 !text_equal(trial.next.steps.items[j].recipient, ret->recipient);
                if (fires)
                        return 1;
        }
        return 0;
}

/* Not done if nobody else can take the case; the step then sends its message. */
static int policy_reassign(Txn *tx, Subject *s, bool *ret_is_done)
{
        CaseEvent event = { .kind = EVENT_ASSIGN, .engine = CASE_ENGINE, .at = tx->now, .by = TEXT(AUTHOR_POLICY) };
        CaseOutcome outcome;
        Step step;
        int r = reassigning_step_find(tx, s, &step);
        if (r <= 0)
                return r;
        const Staff staff = txn_staff(tx);
        const Text named = s->policy->ladder[step.rung].tell[0].name;
        Party next = roster_party(staff.roster,
                                  group_has(roster_group(staff.roster, named), step.recipient) ? named : step.recipient,
                                  tx->now);
        event.choice = arena_textf(tx->arena, "reassigned by escalation step %d", step.rung + 1);
        r = owner_choose_member(tx, s, &next, &event);
        if (r < 0 || text_equal(event.owner, s->c.owner) || !staff_is_free(&staff, next) ||
            owner_is_gone(tx, event.owner))
                return r;

        Case rest = s->c;
        rest.steps = (StepList){ arena_array(tx->arena, Step, s->c.steps.count), 0 };
        for (size_t i = 0; i < s->c.steps.count; i++)
                if (s->c.steps.items[i].rung != step.rung)
                        rest.steps.items[rest.steps.count++] = s->c.steps.items[i];
        former_owner_notify(tx, s, &event);
        s->note = party_name(next);
        subject_scene(tx, s, next);
        event_steps(&event, ladder_retarget(&s->scene, &rest, true, tx->arena));
        if (!s->policy->ladder[step.rung].any_time)
                ladder_delay_alert(&s->scene, event.steps, tx->now);
        *ret_is_done = true;
        return case_apply(tx, s, &event, &outcome);
}

int case_on_timer(Txn *tx, int64_t case_number)
{
        Subject s;
        bool is_done = false;
        ArenaMark start = arena_mark(tx->arena);
        int r = subject_load(tx, case_number, false, &s);
        if (r < 0)
                return r == -ENOENT ? 0 : r;
        if (tx->effects.has_undelivered)
                r = messages_undelivered_record(tx, &s);
        if (r >= 0 && !txn_clock_in_doubt(tx))
                r = case_hand_over(tx, &s, &is_done);
        if (r >= 0 && !is_done)
                r = policy_reassign(tx, &s, &is_done);
        if ((s.c.state == CASE_OPEN || wall_is_set(s.c.due_at)) && r >= 0 && !is_done)
                r = case_apply_due(tx, &s, TEXT(AUTHOR_CLOCK), TEXT_NONE, (StepList){ 0 });
        subject_done(&s);
        arena_rewind(tx->arena, start); /* for the next of hundreds: it is still in the caches */
        return r;
}
