/* duty_cover.c - the rule of the transfer that gives a case to whoever is on duty. It has no condition on the day or the
 * hour: duty takes exactly the cases whose owner would not be accountable for missing the deadline. */
#include "transfer_parts.h"

/* What somebody could do about the call. */
typedef struct Chance {
        OnDuty who;
        Span time;      /* their working time until the deadline */
        bool is_enough; /* to be accountable for it */
} Chance;

typedef struct DutySearch {
        LadderScene scene;    /* of the owner who has been chosen so far */
        Chance of_owner;      /* without any new shift */
        const DutyPlan *plan; /* the case's; may be NULL */
        WallTime deadline;
        bool is_inherited;
        Text absent;  /* the owner from whom the case is being handed over */
        Text refuser; /* the owner who says that the case is not theirs */
} DutySearch;

static Chance chance_of_party(const DutySearch *search, Party party, DutyShift shift)
{
        LadderScene scene = search->scene;
        scene.owner = party;
        scene.new_shift = shift;
        const WallTime from = absence_ends(scene.absences, party_id(party), scene.now);
        const WallTime until = wall_earlier(search->deadline, absence_begins(scene.absences, party_id(party), from));
        if (!wall_before(from, until))
                return (Chance){ { party, shift.times } };
        return (Chance){
                .who = { party, shift.times },
                .time = ladder_working_time(&scene, party, from, until),
                .is_enough = !wall_before(search->deadline, ladder_accountable_at(&scene, from, search->is_inherited)),
        };
}

/* A group on duty is as good as its best member, because they are the ones who get the alert. */
static Chance chance_of_duty(const DutySearch *search, OnDuty on_duty)
{
        const DutyShift shift = { on_duty.party, on_duty.shift };
        const Group *group = on_duty.party.group;
        if (!group)
                return chance_of_party(search, on_duty.party, shift);

        Chance best = { 0 };
        for (size_t i = 0; i < group->member_count; i++) {
                const Person *member = roster_person(search->scene.roster, group->members[i], search->scene.now);
                const Chance chance =
                        member ? chance_of_party(search, (Party){ .person = member }, shift) : (Chance){ 0 };
                if (chance.time.us > best.time.us)
                        best = chance;
        }
        best.who = on_duty;
        return best;
}

static bool is_or_has(Party party, Text id)
{
        return text_equal(party_id(party), id) || party_includes(party, id);
}

/* ---- the search -------------------------------------------------------------------------------------------------- */

/* The routed owner's unit chooses the duty, whoever has had the case since. */
static int plan_find(Txn *tx, const Subject *s, const CaseTransfer *t, const CaseEvent *event, const DutyPlan **ret)
{
        const Config *config = tx->config;
        Party routed = t->wanted;
        if (s->c.state != CASE_NEW) {
                Subject today = *s;
                today.c.severity = MAX_OF(s->c.severity, event->severity);
                const int r = subject_answer(tx, &today);
                if (r < 0)
                        return r;
                routed = owner_successor(tx, &today);
        }
        *ret = duty_plan_find(config->duty_plans, config->duty_plan_count,
                              party_unit(&config->roster, routed, tx->now));
        return 0;
}

/* Leaves the plan to plan_find(), which reads and routes the response again. Most owners have enough time without it. */
static DutySearch search_begin(Txn *tx, const Subject *s, const CaseTransfer *t, const CaseEvent *event)
{
        Subject theirs = *s;
        subject_scene(tx, &theirs, t->to);
        DutySearch search = {
                .scene = theirs.scene,
                .deadline = deadline_for(&theirs.scene, &s->c, event),
                .is_inherited = event->kind == EVENT_ASSIGN || event->kind == EVENT_UNDO,
                .absent = t->reason == TRANSFER_ABSENCE ? s->c.owner : TEXT_NONE,
                .refuser = t->reason == TRANSFER_NOT_MINE ? s->c.owner : TEXT_NONE,
        };
        search.of_owner = chance_of_party(&search, t->to, (DutyShift){ 0 });
        return search;
}

/* Lists those who are on duty now or before the deadline, each with the shift that the case would store. */
static OnDutyList plan_list(Txn *tx, const DutySearch *search, const DutyPlan *plan)
{
        const Staff staff = txn_staff(tx);
        const WallTime until = wall_later(search->deadline, (WallTime){ tx->now.us + 1 });
        const OnDutyList list = duty_find(plan, &staff, until, SHIFT_INTERVALS_MAX, tx->arena);
        for (size_t i = 0; i < list.count; i++)
                list.items[i].shift =
                        shift_cut_into_days(list.items[i].shift, party_zone(list.items[i].party), tx->now, tx->arena);
        return list;
}

/* Keeps the first chance that is enough, or else the one with most time. */
static void chance_offer(Chance *best, Chance chance)
{
        if (!best->is_enough && (chance.is_enough || chance.time.us > best->time.us))
                *best = chance;
}

/* The owner's own duty. */
typedef struct OwnDuty {
        Chance best;    /* nobody's, unless it gives more time than the owner has without duty */
        Chance running; /* nobody's, unless the owner is on duty at this moment */
} OwnDuty;

static void own_duty_add(Txn *tx, const DutySearch *search, const DutyPlan *plan, OwnDuty *own)
{
        const Party owner = search->scene.owner;
        const OnDutyList list = plan_list(tx, search, plan);
        for (size_t i = 0; i < list.count; i++) {
                const IntervalList shift = list.items[i].shift;
                if (!is_or_has(list.items[i].party, party_id(owner)))
                        continue;
                const Chance chance = chance_of_duty(search, (OnDuty){ owner, shift });
                chance_offer(&own->best, chance);
                const bool has_begun = shift.count > 0 && !wall_before(tx->now, shift.items[0].from);
                if (has_begun && !party_is_somebody(own->running.who.party))
                        own->running = chance;
        }
}

/* Somebody who is on duty is at work, whichever plan says so. The case's plan is asked first. */
static OwnDuty own_duty_find(Txn *tx, const DutySearch *search)
{
        const Config *config = tx->config;
        OwnDuty own = { .best = { .time = search->of_owner.time } };
        if (search->plan)
                own_duty_add(tx, search, search->plan, &own);
        for (size_t i = 0; i < config->duty_plan_count; i++)
                if (&config->duty_plans[i] != search->plan)
                        own_duty_add(tx, search, &config->duty_plans[i], &own);
        return own;
}

static void others_offer(Txn *tx, const DutySearch *search, Chance *best)
{
        const OnDutyList list = plan_list(tx, search, search->plan);
        for (size_t i = 0; i < list.count; i++) {
                const Party party = list.items[i].party;
                if (!text_equal(party_id(party), search->absent) && !is_or_has(party, search->refuser) &&
                    !is_or_has(party, party_id(search->scene.owner)))
                        chance_offer(best, chance_of_duty(search, list.items[i]));
        }
}

/* ---- the choice -------------------------------------------------------------------------------------------------- */

/* The absent owner, and not their substitute, is the one who usually has this customer. */
static int owner_replace(Txn *tx, const Subject *s, Party on_duty, CaseTransfer *t, CaseEvent *event)
{
        const bool has_usual_owner = event->cover.why == COVER_AWAY || event->cover.why == COVER_DAY_OFF;
        choice_add(tx, event,
                   arena_join(tx->arena, party_id(t->to), TEXT(" has too little working time before the deadline: "),
                              party_id(on_duty), TEXT(" is on duty")));
        event->cover = (Cover){ COVER_DUTY, has_usual_owner ? event->cover.of : party_id(t->to) };
        t->to = on_duty;
        event_owner(event, on_duty);
        const int r = owner_choose_member(tx, s, &t->to, event);
        if (r < 0)
                return r;

        /* Nobody takes over from a usual owner who has the case, alone or with their group. */
        if (text_equal(party_id(t->to), event->cover.of) || group_has(t->to.group, event->cover.of))
                event->cover = (Cover){ 0 };
        return 0;
}

/* Returns 1 if somebody has taken the case. */
static int chance_take(Txn *tx, const Subject *s, Chance chance, CaseTransfer *t, CaseEvent *event)
{
        if (!party_is_somebody(chance.who.party))
                return 0;
        event->shift = t->shift = chance.who.shift;
        if (text_equal(party_id(chance.who.party), party_id(t->to))) {
                choice_add(tx, event, arena_join(tx->arena, party_id(t->to), TEXT(" is on duty")));
                return 1;
        }
        const int r = owner_replace(tx, s, chance.who.party, t, event);
        return r < 0 ? r : 1;
}

int owner_keep_on_own_duty(Txn *tx, const Subject *s, bool is_staffs_choice, CaseTransfer *t, CaseEvent *event)
{
        if (tx->config->duty_plan_count == 0)
                return 0;
        DutySearch search = search_begin(tx, s, t, event);
        if (search.of_owner.is_enough && !is_staffs_choice)
                return 0;
        const int r = plan_find(tx, s, t, event, &search.plan);
        if (r < 0)
                return r;

        const OwnDuty own = own_duty_find(tx, &search);
        if (own.best.is_enough && !search.of_owner.is_enough)
                return chance_take(tx, s, own.best, t, event);
        return is_staffs_choice ? chance_take(tx, s, own.running, t, event) : 0;
}

int owner_cover_by_duty(Txn *tx, const Subject *s, bool may_replace, CaseTransfer *t, CaseEvent *event)
{
        if (tx->config->duty_plan_count == 0)
                return 0;
        DutySearch search = search_begin(tx, s, t, event);
        if (search.of_owner.is_enough)
                return 0;
        const int r = plan_find(tx, s, t, event, &search.plan);
        if (r < 0)
                return r;

        Chance best = own_duty_find(tx, &search).best;
        const bool is_at_work = text_equal(party_id(t->to), event->by); /* as the event's author */
        if (search.plan && may_replace && !is_at_work)
                others_offer(tx, &search, &best);
        return chance_take(tx, s, best, t, event);
}
