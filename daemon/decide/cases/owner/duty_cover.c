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
        LadderScene scene;
        WallTime deadline;
        bool is_inherited;
        Text excluded; /* an absent owner, from whom the case is being handed over */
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

static bool is_or_has(Party party, Party other)
{
        return text_equal(party_id(party), party_id(other)) || party_includes(party, party_id(other));
}

/* Returns the owner if their own duty gives them enough time, or else the first who has enough, or else whoever has
 * most. That is nobody unless it is more than the owner has without duty. */
static Chance best_chance(const DutySearch *search, OnDutyList list, Chance of_owner, bool may_replace)
{
        const Party owner = of_owner.who.party;
        Chance best = { .time = of_owner.time };
        for (size_t i = 0; i < list.count; i++) {
                const bool is_owner = is_or_has(list.items[i].party, owner);
                if (!is_owner && (!may_replace || text_equal(party_id(list.items[i].party), search->excluded)))
                        continue;
                const Chance chance =
                        chance_of_duty(search, (OnDuty){ is_owner ? owner : list.items[i].party, list.items[i].shift });
                if (chance.time.us <= of_owner.time.us)
                        continue;
                if (is_owner && chance.is_enough)
                        return chance;
                if (!best.is_enough && (chance.is_enough || chance.time.us > best.time.us))
                        best = chance;
        }
        return best;
}

/* The absent owner, and not their substitute, is the one who usually has this customer. */
static int owner_replace(Txn *tx, const Subject *s, Party on_duty, CaseTransfer *t, CaseEvent *event)
{
        const bool has_usual_owner = event->cover.why == COVER_AWAY || event->cover.why == COVER_DAY_OFF;
        choice_add(tx, event,
                   arena_join(tx->arena, party_id(t->to), TEXT(" has too little working time before the deadline: "),
                              party_id(on_duty), TEXT(" is on duty")));
        event->cover = (Cover){ COVER_DUTY, has_usual_owner ? event->cover.of : party_id(t->to) };
        if (text_equal(event->cover.of, party_id(on_duty)))
                event->cover = (Cover){ 0 };
        t->to = on_duty;
        event_owner(event, on_duty);
        return owner_choose_member(tx, s, &t->to, event);
}

int owner_cover_by_duty(Txn *tx, const Subject *s, Party wanted, bool may_replace, CaseTransfer *t, CaseEvent *event)
{
        const Config *config = tx->config;
        if (config->duty_plan_count == 0)
                return 0;
        const DutyPlan *plan = duty_plan_find(config->duty_plans, config->duty_plan_count,
                                              party_unit(&config->roster, wanted, tx->now));
        if (!plan)
                return 0;

        Subject theirs = *s;
        subject_scene(tx, &theirs, t->to);
        const DutySearch search = {
                .scene = theirs.scene,
                .deadline = deadline_for(&theirs.scene, &s->c, event),
                .is_inherited = event->kind == EVENT_ASSIGN,
                .excluded = t->reason == TRANSFER_ABSENCE && event->cover.why == COVER_AWAY ? s->c.owner : TEXT_NONE,
        };
        const Chance of_owner = chance_of_party(&search, t->to, (DutyShift){ 0 });
        if (of_owner.is_enough || !wall_before(tx->now, search.deadline))
                return 0;

        /* An owner who is the event's author is at work. */
        const bool is_at_work = text_equal(party_id(t->to), event->by);
        const Staff staff = txn_staff(tx);
        const OnDutyList list = duty_find(plan, &staff, search.deadline, SHIFT_INTERVALS_MAX, tx->arena);
        const Chance best = best_chance(&search, list, of_owner, may_replace && !is_at_work);
        if (!party_is_somebody(best.who.party))
                return 0;

        event->shift = t->shift = best.who.shift;
        if (text_equal(party_id(best.who.party), party_id(t->to))) {
                choice_add(tx, event, arena_join(tx->arena, party_id(t->to), TEXT(" is on duty")));
                return 1;
        }
        const int r = owner_replace(tx, s, best.who.party, t, event);
        return r < 0 ? r : 1;
}
