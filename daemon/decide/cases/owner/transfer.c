/* transfer.c - changes a case's owner. Read RULES first, then transfer_choose() and transfer_plan(). */
#include "cases/transfer.h"

#include "case/follow_up.h"
#include "cases/events.h"
#include "transfer_parts.h"

/* Whether a group that shares out its cases picks a member. */
typedef enum MemberRule {
        MEMBER_NEVER,
        MEMBER_IF_NEW_GROUP, /* not if the group already owns the case */
        MEMBER_ALWAYS,
} MemberRule;

/* What becomes of an open case's escalation steps. */
typedef enum StepsRule {
        STEPS_BY_CALLER,
        STEPS_WITHOUT_ALERT, /* The waiting steps go on; the new owner knows of the case. */
        STEPS_WITH_ALERT,    /* The waiting steps go on, except the one that causes the transfer. */
        STEPS_WITH_REMINDER, /* Besides the alert, the last reminder is repeated if all have been sent. */
} StepsRule;

/* Whether the new owner's alert waits for their working hours. */
typedef enum AlertRule {
        ALERT_AS_PLANNED,
        ALERT_WAITS_UNLESS_CRITICAL,
        ALERT_WAITS_UNLESS_ANY_TIME, /* as the step that causes the transfer says */
} AlertRule;

typedef struct ReasonRules {
        /* Choosing */
        bool is_by_hand; /* Some choices are then final: see choice_is_final(). */
        bool covers_absence;
        MemberRule member;
        bool covers_day_off;
        bool passes_to_duty; /* Without it, the chosen person still gets their own shift of duty. */
        bool has_budget;

        /* Planning */
        StepsRule steps;
        AlertRule alert;
        bool moves_work;
        bool announces_reply;   /* The new owner gets no alert that would list a customer's unanswered message. */
        bool asks_for_outcome;  /* The new owner of a contacted case is asked afresh how it has ended. */
        bool is_unannounced;    /* The former owner gets no notice. */
        bool names_later_owner; /* That notice may wait for weeks, so it names whoever has the case by then. */
} ReasonRules;

static const ReasonRules RULES[TRANSFER_REASON_MAX] = {
        [TRANSFER_NEW_CASE] = { .covers_absence = true,
                                .passes_to_duty = true,
                                .member = MEMBER_ALWAYS,
                                .covers_day_off = true,
                                .has_budget = true },
        [TRANSFER_RESPONSE] = { .covers_absence = true,
                                .passes_to_duty = true,
                                .member = MEMBER_ALWAYS,
                                .covers_day_off = true },
        [TRANSFER_REOPENING] = { .covers_absence = true,
                                 .passes_to_duty = true,
                                 .member = MEMBER_IF_NEW_GROUP,
                                 .covers_day_off = true,
                                 .announces_reply = true },
        [TRANSFER_RESTART] = { .covers_absence = true, .passes_to_duty = true, .is_unannounced = true },
        [TRANSFER_UNDO] = { .covers_absence = true, .passes_to_duty = true },
        [TRANSFER_UNDO_OF_ASSIGNMENT] = { .covers_absence = true, .passes_to_duty = true, .moves_work = true },

        /* The other members of the group get the news of the claim instead of a notice. */
        [TRANSFER_CLAIM] = { .steps = STEPS_WITHOUT_ALERT, .is_unannounced = true },
        /* Staff cannot name a person who is away: the action is refused. */
        [TRANSFER_ASSIGNMENT] = { .is_by_hand = true,
                                  .member = MEMBER_ALWAYS,
                                  .covers_day_off = true,
                                  .moves_work = true,
                                  .steps = STEPS_WITH_REMINDER },
        [TRANSFER_BULK] = { .is_by_hand = true,
                            .member = MEMBER_ALWAYS,
                            .covers_day_off = true,
                            .moves_work = true,
                            .steps = STEPS_WITH_REMINDER,
                            .asks_for_outcome = true },
        [TRANSFER_NOT_MINE] = { .is_by_hand = true,
                                .covers_absence = true,
                                .passes_to_duty = true,
                                .member = MEMBER_ALWAYS,
                                .covers_day_off = true,
                                .moves_work = true,
                                .steps = STEPS_WITH_REMINDER },
        /* These alerts wait, because people go at midnight. The search for a substitute allows for days off. */
        [TRANSFER_ABSENCE] = { .covers_absence = true,
                               .passes_to_duty = true,
                               .member = MEMBER_ALWAYS,
                               .moves_work = true,
                               .steps = STEPS_WITH_REMINDER,
                               .alert = ALERT_WAITS_UNLESS_CRITICAL,
                               .asks_for_outcome = true,
                               .names_later_owner = true },
        [TRANSFER_DEPARTURE] = { .covers_absence = true,
                                 .passes_to_duty = true,
                                 .member = MEMBER_ALWAYS,
                                 .covers_day_off = true,
                                 .moves_work = true,
                                 .steps = STEPS_WITH_REMINDER,
                                 .alert = ALERT_WAITS_UNLESS_CRITICAL,
                                 .asks_for_outcome = true,
                                 .names_later_owner = true },
        [TRANSFER_STEP] = { .covers_absence = true,
                            .member = MEMBER_ALWAYS,
                            .covers_day_off = true,
                            .moves_work = true,
                            .steps = STEPS_WITH_ALERT,
                            .alert = ALERT_WAITS_UNLESS_ANY_TIME },
        [TRANSFER_SEVERITY] = { .covers_absence = true,
                                .passes_to_duty = true,
                                .member = MEMBER_ALWAYS,
                                .covers_day_off = true,
                                .moves_work = true,
                                .steps = STEPS_WITH_REMINDER },
};

/* ---- choose ------------------------------------------------------------------------------------------------------ */

/* Staff's choice stands if no call is due. So does that of the owner's own group, which might pick the owner again. */
static bool choice_is_final(const Case *c, const CaseTransfer *t)
{
        if (!RULES[t->reason].is_by_hand)
                return false;
        return c->state != CASE_OPEN || group_has(t->to.group, c->owner);
}

static bool group_picks_member(const Case *c, const CaseTransfer *t)
{
        const MemberRule rule = RULES[t->reason].member;
        if (rule == MEMBER_IF_NEW_GROUP)
                return !text_equal(party_id(t->to), c->owner);
        return rule == MEMBER_ALWAYS;
}

static bool call_is_due(const Case *c, const CaseTransfer *t, const CaseEvent *event)
{
        if (RULES[t->reason].steps == STEPS_BY_CALLER)
                return event->mode == MODE_LIVE;
        return c->mode == MODE_LIVE && c->state == CASE_OPEN;
}

static bool is_named(const CaseTransfer *t)
{
        return text_equal(party_id(t->to), t->named);
}

int transfer_choose(Txn *tx, const Subject *s, CaseTransfer *t, CaseEvent *event)
{
        const ReasonRules *rules = &RULES[t->reason];
        t->wanted = t->to;
        event_owner(event, t->to);
        if (choice_is_final(&s->c, t))
                return 0;

        /* 1. A substitute takes the place of an absent person, or of a group in which nobody is free. */
        if (rules->covers_absence || (rules->is_by_hand && t->to.group))
                t->to = owner_cover(tx, t->to, event);

        /* 2. A member takes the place of a group. */
        if (group_picks_member(&s->c, t)) {
                const int r = owner_choose_member(tx, s, &t->to, event);
                if (r < 0)
                        return r;
        }

        /* 3. Somebody who is on duty has no day off, and keeps the case whatever their budget. */
        const bool is_call_due = call_is_due(&s->c, t, event);
        if (is_call_due) {
                const int r = owner_keep_on_own_duty(tx, s, rules->is_by_hand || is_named(t), t, event);
                if (r != 0)
                        return MIN_OF(r, 0);
        }

        /* 4. A delegate covers a day off. */
        if (is_call_due && rules->covers_day_off && !is_named(t))
                t->to = owner_cover_day_off(tx, s, t->to, event);

        /* 5. Whoever is on duty takes a call that the person cannot make in time, whatever their budget. */
        if (is_call_due) {
                const int r = owner_cover_by_duty(tx, s, rules->passes_to_duty && !is_named(t), t, event);
                if (r != 0)
                        return MIN_OF(r, 0);
        }

        /* 6. The case goes to somebody else, or waits, if the person has used up the week's budget. */
        if (rules->has_budget)
                return owner_apply_budget(tx, s, &t->to, event, &t->is_over_budget);
        return 0;
}

void transfer_scene(Txn *tx, Subject *s, const CaseTransfer *t)
{
        subject_scene(tx, s, t->to);
        s->scene.new_shift = (DutyShift){ t->to, t->shift };
}

/* ---- plan -------------------------------------------------------------------------------------------------------- */

static Case case_without_step(const Case *c, uint8_t step, Arena *arena)
{
        Case rest = *c;
        rest.steps = (StepList){ arena_array(arena, Step, c->steps.count), 0 };
        for (size_t i = 0; i < c->steps.count; i++)
                if (c->steps.items[i].rung != step)
                        rest.steps.items[rest.steps.count++] = c->steps.items[i];
        return rest;
}

static StepList steps_for_new_owner(const Txn *tx, const Subject *s, const CaseTransfer *t)
{
        const StepsRule rule = RULES[t->reason].steps;
        if (rule == STEPS_WITH_REMINDER)
                return ladder_hand_over(&s->scene, &s->c, tx->arena);
        if (rule == STEPS_WITHOUT_ALERT)
                return ladder_retarget(&s->scene, &s->c, false, tx->arena);
        const Case rest = case_without_step(&s->c, t->step, tx->arena);
        return ladder_retarget(&s->scene, &rest, true, tx->arena);
}

/* Returns the time from which the alert waits for the new owner's working hours; unset if it leaves as planned. */
static WallTime alert_waits_from(const Txn *tx, const Subject *s, const CaseTransfer *t)
{
        if (t->is_over_budget) {
                const Zone *zone = party_zone(t->to);
                return zone_day_begins(zone, zone_day(zone, tx->now) + 1);
        }
        const AlertRule rule = RULES[t->reason].alert;
        if (rule == ALERT_WAITS_UNLESS_CRITICAL && s->c.severity != SEVERITY_CRITICAL)
                return tx->now;
        if (rule == ALERT_WAITS_UNLESS_ANY_TIME && !s->policy->ladder[t->step].any_time)
                return tx->now;
        return WALL_NONE;
}

static void new_owner_notify(const Txn *tx, const Subject *s, Message message, CaseEvent *event)
{
        const StepList readers = ladder_tell_owner(&s->scene, message, tx->arena);
        steps_append(&event->tells, steps_without(readers, event->by), tx->arena);
}

/* Gives the new owner the case's own work: the call, the closing or the review of a unit. */
static void new_owner_plan(Txn *tx, Subject *s, const CaseTransfer *t, CaseEvent *event)
{
        const ReasonRules *rules = &RULES[t->reason];
        const Case *c = &s->c;
        transfer_scene(tx, s, t);
        if (!rules->names_later_owner && !rules->is_unannounced)
                subject_say(s, NULL, TEXT_NONE, party_name(t->to));

        if (c->mode == MODE_LIVE && c->state == CASE_OPEN) {
                event_steps(event, steps_for_new_owner(tx, s, t));
        } else if (c->mode == MODE_LIVE && c->state == CASE_CONTACTED) {
                new_owner_notify(tx, s, MESSAGE_HANDED_OVER, event);
                if (rules->asks_for_outcome)
                        follow_up_outcome(&s->scene, c, tx->arena, event);
        } else if (c->mode == MODE_UNIT && event->kind == EVENT_ASSIGN) {
                s->note = event->note;
                new_owner_notify(tx, s, MESSAGE_SHIFT, event);
        }
}

int transfer_plan(Txn *tx, Subject *s, const CaseTransfer *t, CaseEvent *event)
{
        const ReasonRules *rules = &RULES[t->reason];
        const bool plans_steps = rules->steps != STEPS_BY_CALLER;
        if (plans_steps)
                event_owner(event, t->to);
        event_inherit_shift(tx, &s->c, event);
        if (!rules->is_unannounced)
                former_owner_notify(tx, s, event);
        usual_owner_notify(tx, s, event);
        if (plans_steps)
                new_owner_plan(tx, s, t, event);

        const WallTime waits_from = alert_waits_from(tx, s, t);
        if (wall_is_set(waits_from))
                ladder_delay_alert(&s->scene, event->steps, waits_from);

        if (rules->announces_reply)
                reply_announce(tx, s, event);

        /* The work moves last, because an item that the alert lists needs no message of its own. */
        return rules->moves_work ? work_move_with_case(tx, s, event) : 0;
}

int transfer_apply(Txn *tx, Subject *s, const CaseTransfer *t, CaseEvent *event)
{
        CaseOutcome outcome;
        const int r = transfer_plan(tx, s, t, event);
        if (r < 0)
                return r;
        return case_apply(tx, s, event, &outcome);
}
