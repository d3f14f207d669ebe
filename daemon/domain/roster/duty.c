#include "roster/duty.h"

const DutyPlan *duty_plan_find(const DutyPlan *plans, size_t count, Text unit)
{
        const DutyPlan *of_company = NULL;
        for (size_t i = 0; i < count; i++) {
                if (!plans[i].unit.data)
                        of_company = &plans[i];
                else if (text_equal(plans[i].unit, unit))
                        return &plans[i];
        }
        return of_company;
}

/* ---- one shift --------------------------------------------------------------------------------------------------- */

typedef struct ShiftDraft {
        Interval *items;
        size_t count, max;
        WallTime until; /* After this, the shift goes on only as long as it has no long break. */
} ShiftDraft;

/* Takes intervals in the order of their starts. Returns false once the shift is complete. */
static bool shift_add(ShiftDraft *shift, Interval time)
{
        Interval *last = shift->count > 0 ? &shift->items[shift->count - 1] : NULL;
        if (last && !wall_before(last->until, time.from)) {
                last->until = wall_later(last->until, time.until);
                return true;
        }
        const bool continues = last && !wall_before(wall_add(last->until, SPAN_DAY), time.from);
        if (shift->count == shift->max || !(wall_before(time.from, shift->until) || continues))
                return false;
        shift->items[shift->count++] = time;
        return true;
}

/* Adds the parts of the interval that are still to come, and in which the person is not absent. */
static bool shift_add_attended(ShiftDraft *shift, const Staff *staff, Text person, Interval time)
{
        while (wall_before(time.from, time.until)) {
                const WallTime leaves_at = absence_begins(staff->absences, person, time.from);
                const Interval part = { time.from, wall_earlier(time.until, leaves_at) };
                if (wall_before(wall_later(part.from, staff->now), part.until) && !shift_add(shift, part))
                        return false;
                if (!wall_before(leaves_at, time.until))
                        break;
                time.from = absence_ends(staff->absences, person, leaves_at);
        }
        return true;
}

/* ---- a rota ------------------------------------------------------------------------------------------------------ */

const Person *rota_entry_person(const RotaEntry *entry, const Staff *staff)
{
        if (!wall_before(staff->now, entry->time.until))
                return NULL;
        const Text id = roster_canonical_id(staff->roster, entry->person);
        if (!roster_person(staff->roster, id, wall_later(staff->now, entry->time.from)))
                return NULL;
        const Person *person = roster_person(staff->roster, id, staff->now);
        return person && person->channel_count > 0 ? person : NULL;
}

/* Returns the shift that begins with the person's entry `first`. */
static IntervalList rota_shift(const DutyPlan *plan, size_t first, const Person *person, const Staff *staff,
                               ShiftDraft shift)
{
        for (size_t i = first; i < plan->entry_count; i++) {
                const RotaEntry *entry = &plan->entries[i];
                const WallTime last_end = shift.count > 0 ? shift.items[shift.count - 1].until : shift.until;
                if (wall_before(wall_add(wall_later(last_end, shift.until), SPAN_DAY), entry->time.from))
                        break;
                if (rota_entry_person(entry, staff) == person &&
                    !shift_add_attended(&shift, staff, person->id, entry->time))
                        break;
        }
        return (IntervalList){ shift.items, shift.count };
}

static bool list_has(OnDutyList list, const Person *person)
{
        for (size_t i = 0; i < list.count; i++)
                if (list.items[i].party.person == person)
                        return true;
        return false;
}

static OnDutyList rota_find(const DutyPlan *plan, const Staff *staff, ShiftDraft empty, Arena *arena)
{
        OnDutyList list = { 0 };
        size_t capacity = 0;
        for (size_t i = 0; i < plan->entry_count && wall_before(plan->entries[i].time.from, empty.until); i++) {
                const Person *person = rota_entry_person(&plan->entries[i], staff);
                if (!person || list_has(list, person))
                        continue;
                empty.items = arena_array(arena, Interval, empty.max);
                const IntervalList shift = rota_shift(plan, i, person, staff, empty);
                if (shift.count == 0)
                        continue;
                list.items = arena_grow(arena, list.items, list.count, &capacity, sizeof(OnDuty));
                list.items[list.count++] = (OnDuty){ { .person = person }, shift };
        }
        return list;
}

/* ---- a desk ------------------------------------------------------------------------------------------------------ */

/* A group's own hours are its members' shift, whatever hours they have themselves. */
static IntervalList group_shift(const Group *group, WallTime now, ShiftDraft shift, Arena *arena)
{
        shift.items = arena_array(arena, Interval, shift.max);
        WorkSpan *spans = arena_array(arena, WorkSpan, (4 * shift.max));
        const WallTime horizon = wall_add(shift.until, span_times(SPAN_DAY, 2 * (int64_t)shift.max));
        const size_t count = hours_spans(&group->hours, group->zone, now, horizon, spans, 4 * shift.max);
        for (size_t i = 0; i < count; i++)
                if (!spans[i].closure && !shift_add(&shift, (Interval){ spans[i].from, spans[i].until }))
                        break;
        return (IntervalList){ shift.items, shift.count };
}

OnDutyList duty_find(const DutyPlan *plan, const Staff *staff, WallTime until, size_t intervals_max, Arena *arena)
{
        const ShiftDraft empty = { .max = intervals_max, .until = until };
        if (!plan->who.data)
                return rota_find(plan, staff, empty, arena);

        const Party desk = roster_owner(staff->roster, roster_canonical_id(staff->roster, plan->who), staff->now);
        if (!party_is_somebody(desk) || !staff_is_free(staff, desk))
                return (OnDutyList){ 0 };
        OnDuty *on_duty = arena_new_of(arena, OnDuty);
        on_duty->party = desk;
        if (!desk.group || !desk.group->has_own_hours)
                return (OnDutyList){ on_duty, 1 };
        on_duty->shift = group_shift(desk.group, staff->now, empty, arena);
        return (OnDutyList){ on_duty, on_duty->shift.count > 0 };
}

OnDutyList duty_find_of_week(const DutyPlan *plan, const Staff *staff, Arena *arena)
{
        enum {
                INTERVALS_SHOWN = 14
        };
        return duty_find(plan, staff, wall_add(staff->now, span_times(SPAN_DAY, 7)), INTERVALS_SHOWN, arena);
}
