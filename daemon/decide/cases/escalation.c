/* escalation.c - what the clock makes of a case that is due. */
#include <errno.h>

#include "cases/conversation.h"
#include "cases/events.h"
#include "cases/owners.h"
#include "cases/transfer.h"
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

/* Returns the step's recipient, or the group that the step names if the recipient is one of its members. */
static Party step_new_owner(const Txn *tx, const Subject *s, const Step *step)
{
        const Roster *roster = &tx->config->roster;
        const Recipient *to = &s->policy->ladder[step->rung].tell[0];
        const Group *named = recipient_is_territory_owner(to, roster) ? ladder_territory_owner(&s->scene).group
                                                                      : roster_group(roster, to->name);
        return roster_party(roster, group_has(named, step->recipient) ? named->id : step->recipient, tx->now);
}

static bool can_take_over(Txn *tx, const Subject *s, Party next)
{
        const Staff staff = txn_staff(tx);
        if (text_equal(party_id(next), s->c.owner))
                return false;
        const WallTime deadline = case_call_by(&s->c);
        const bool owner_works = party_works_before(s->scene.owner, tx->now, deadline) ||
                                 ladder_working_time(&s->scene, s->scene.owner, tx->now, deadline).us > 0;
        if (owner_works && !party_works_before(next, tx->now, deadline))
                return false;
        return staff_is_free(&staff, next) && !owner_is_gone(tx, party_id(next));
}

/* Not done if nobody else can take the case; the step then sends its message. */
static int policy_reassign(Txn *tx, Subject *s, bool *ret_is_done)
{
        Step step;
        int r = reassigning_step_find(tx, s, &step);
        if (r <= 0)
                return r;

        CaseEvent event = transfer_event(tx, TEXT(AUTHOR_POLICY));
        CaseTransfer transfer = { TRANSFER_STEP, step_new_owner(tx, s, &step), .step = step.rung };
        event.choice = arena_textf(tx->arena, "reassigned by escalation step %d", step.rung + 1);
        r = transfer_choose(tx, s, &transfer, &event);
        if (r < 0 || !can_take_over(tx, s, transfer.to))
                return r;
        *ret_is_done = true;
        return transfer_apply(tx, s, &transfer, &event);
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
