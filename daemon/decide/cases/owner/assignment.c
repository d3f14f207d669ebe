/* assignment.c - who gets a case, once the routes have named somebody: of a group whose turn it is, for who is away their
 * delegate, and nobody more than their share of a week. */
#include "case/substitute.h"
#include "store/meta.h"
#include "store/people.h"
#include "transfer_parts.h"

enum {
        LOAD_MAX = 500 /* open cases are counted; who has more has too many, and takes turns with the like */
};

void event_owner(CaseEvent *event, Party owner)
{
        event->owner = party_id(owner);
        event->owner_is_group = owner.group != NULL;
}

void event_inherit_shift(const Txn *tx, const Case *c, CaseEvent *event)
{
        if (event->shift.count > 0 || event->kind == EVENT_UNDO || !c->owner_is_group)
                return;
        if (group_has(roster_group(&tx->config->roster, c->owner), event->owner))
                event->shift = c->shift;
}

void choice_add(const Txn *tx, CaseEvent *event, Text more)
{
        event->choice = event->choice.data ? arena_join(tx->arena, event->choice, TEXT("; "), more) : more;
}

Party owner_cover(Txn *tx, Party owner, CaseEvent *event)
{
        event_owner(event, owner);
        if (session_absences(tx->session).count == 0)
                return owner;
        const Staff staff = txn_staff(tx);
        const Substitute found = substitute_find(&staff, owner, COVERING_NEW_WORK, TEXT_NONE, tx->arena);
        if (found.why == COVER_NONE)
                return owner;
        choice_add(tx, event, found.trail);
        if (!party_is_somebody(found.party))
                return owner;
        event->cover = (Cover){ COVER_AWAY, party_id(owner) };
        event_owner(event, found.party);
        return found.party;
}

bool deadline_resumes(const Case *c, const CaseEvent *event)
{
        return event->submitted_at.us == c->submitted_at.us && wall_is_set(c->window_ends_at) && !event->changes_policy;
}

WallTime deadline_for(const LadderScene *scene, const Case *c, const CaseEvent *event)
{
        if (event->kind != EVENT_FLAGGED && wall_is_set(event->submitted_at) && deadline_resumes(c, event))
                return c->window_ends_at;
        return wall_is_set(event->submitted_at) ? ladder_deadline(scene, event->submitted_at) : case_call_by(c);
}

Party owner_cover_day_off(Txn *tx, const Subject *s, Party owner, CaseEvent *event)
{
        if (!owner.person || owner.person->covered_weekdays == 0 || text_equal(owner.person->id, event->by))
                return owner;
        Subject theirs = *s;
        subject_scene(tx, &theirs, owner);
        const Party delegate = { ladder_day_off_owner(&theirs.scene, deadline_for(&theirs.scene, &s->c, event)) };
        if (!delegate.person)
                return owner;
        choice_add(tx, event,
                   arena_join(tx->arena, party_id(owner), TEXT(" has a day off and would have less than "
                                                               "least_notice before the deadline: "),
                              party_id(delegate), TEXT(" stands in as delegate")));
        if (event->cover.why == COVER_NONE)
                event->cover = (Cover){ COVER_DAY_OFF, party_id(owner) };
        event_owner(event, delegate);
        return delegate;
}

Party party_or_substitute(Txn *tx, Party party)
{
        return owner_cover(tx, party, &(CaseEvent){ 0 });
}

const Person *person_or_stand_in(Txn *tx, Text id)
{
        const Person *p = roster_person(&tx->config->roster, id, tx->now);
        const Party other = p ? party_or_substitute(tx, (Party){ p }) : (Party){ 0 };
        return other.person ? other.person : p;
}

/* ---- groups ----------------------------------------------------------------------------------------------------- */

/* The best comes first. */
typedef enum Availability {
        AVAILABLE_NOW,
        AVAILABLE_IN_TIME,
        AVAILABLE_LATE,
} Availability;

static const char *const AVAILABILITY_TEXTS[] = { " who are at work, ", " who start before the deadline, ", " who are not away, " };

static Availability member_availability(const Subject *s, const CaseEvent *event, const Person *p)
{
        const WallTime start = hours_next_open(&p->hours, p->zone, event->at);
        if (start.us == event->at.us)
                return AVAILABLE_NOW;
        const LadderScene theirs = { .policy = s->policy, .owner = { p } };
        return wall_before(start, deadline_for(&theirs, &s->c, event)) ? AVAILABLE_IN_TIME : AVAILABLE_LATE;
}

/* Of the members with the best availability, the next in order after `last`. */
static int member_find(Txn *tx, const Subject *s, const CaseEvent *event, const Group *group, Text last,
                       const Person **ret, int64_t *ret_load)
{
        const Staff staff = txn_staff(tx);
        int64_t best = INT64_MAX;
        size_t first = group->member_count;
        while (first > 0 && !text_equal(group->members[first - 1], last))
                first--;
        for (size_t i = 0; i < group->member_count; i++) {
                const Person *p =
                        roster_person(staff.roster, group->members[(first + i) % group->member_count], tx->now);
                int64_t load = 0;
                if (!p || !staff_is_free(&staff, (Party){ p }))
                        continue;
                int r = group->sharing == SHARING_LEAST_LOADED ? store_owner_load(tx->store, p->id, LOAD_MAX, &load)
                                                               : 0;
                if (r < 0)
                        return r;
                int64_t rank = load + (int64_t)member_availability(s, event, p) * (LOAD_MAX + 1);
                if (rank < best) {
                        best = rank;
                        *ret = p;
                        *ret_load = load;
                }
        }
        return 0;
}

int owner_choose_member(Txn *tx, const Subject *s, Party *owner, CaseEvent *event)
{
        const Group *group = owner->group;
        if (!group || group->sharing == SHARING_CLAIM)
                return 0;
        const char *key = arena_join(tx->arena, TEXT("last of "), group->id).data;
        const Person *p = NULL;
        int64_t load = 0;
        Text last;
        int r = store_meta_get(tx->store, key, tx->arena, &last);
        if (r >= 0)
                r = member_find(tx, s, event, group, last, &p, &load);
        if (r < 0 || !p)
                return r;
        Text how = group->sharing == SHARING_LEAST_LOADED
                           ? arena_textf(tx->arena, " is least loaded (open cases: %lld)", (long long)load)
                   : last.data ? arena_join(tx->arena, TEXT(" is next after "), last, TEXT(" (round robin)"))
                               : TEXT(" is first (round robin)");
        choice_add(tx, event,
                   arena_join(tx->arena, TEXT("of those in "), group->id,
                              text_from(AVAILABILITY_TEXTS[member_availability(s, event, p)]), p->id, how));
        *owner = (Party){ p };
        event_owner(event, *owner);
        return event->is_drill ? 0 : store_meta_set(tx->store, key, p->id);
}

/* ---- the budget ------------------------------------------------------------------------------------------------- */

/* 1: they had room for one more, and it is counted. Kept as "WEEK CASES"; a week begins on their own Monday. */
static int budget_take(Txn *tx, const Person *p)
{
        const char *key = arena_join(tx->arena, TEXT("budget of "), p->id).data;
        Text kept, week = arena_textf(tx->arena, "%lld ", (long long)(zone_day(p->zone, tx->now) + 3) / 7);
        int64_t cases = 0;
        int r = store_meta_get(tx->store, key, tx->arena, &kept);
        if (r >= 0 && text_starts(kept, week))
                (void)text_integer(text_from_offset(kept, week.len), &cases);
        if (r < 0 || cases >= tx->config->budget.cases)
                return MIN_OF(r, 0);
        r = store_meta_set(tx->store, key, arena_textf(tx->arena, "%s%lld", week.data, (long long)cases + 1));
        return r < 0 ? r : 1;
}

int owner_apply_budget(Txn *tx, const Subject *s, Party *owner, CaseEvent *event, bool *ret_waits)
{
        const Budget *budget = &tx->config->budget;
        const Person *full = owner->person;
        int r = budget->cases > 0 && full ? budget_take(tx, full) : 1;
        *ret_waits = false;
        if (r != 0)
                return MIN_OF(r, 0);
        const Staff staff = txn_staff(tx);
        Text over = arena_textf(tx->arena, TEXT_F " has reached the weekly budget of %lld: ", TEXT_ARG(full->id),
                                (long long)budget->cases);
        for (size_t i = 0; i < budget->above_count && r == 0 && !*ret_waits; i++) {
                Text way = budget->above[i];
                Party next =
                        roster_party(staff.roster, text_is(way, "delegate") ? full->delegate : full->manager, tx->now);
                if (text_is(way, "list"))
                        *ret_waits = event->severity != SEVERITY_CRITICAL;
                else if (staff_is_free(&staff, next) && !text_equal(party_id(next), event->cover.of))
                        r = next.group ? 1 : next.person->channel_count > 0 ? budget_take(tx, next.person) : 0;
                if (r <= 0)
                        continue;
                choice_add(tx, event, arena_join(tx->arena, over, party_id(next), TEXT(" takes it as "), way));
                event->cover = (Cover){ COVER_BUDGET, full->id };
                *owner = next;
                event_owner(event, next);
                return owner_choose_member(tx, s, owner, event);
        }
        choice_add(tx, event,
                   arena_join(tx->arena, over,
                              *ret_waits ? TEXT("the case waits for the morning list") : TEXT("nobody else has capacity")));
        if (*ret_waits)
                event->cover = (Cover){ COVER_BUDGET, full->id };
        return r;
}
