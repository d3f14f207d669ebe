#include "roster/absence.h"

#include <stdlib.h>

#include "base/buffer.h"

void absences_add(AbsenceList *list, const Absence *a, Arena *arena)
{
        list->items = arena_grow(arena, list->items, list->count, &list->capacity, sizeof(Absence));
        list->items[list->count++] = (Absence){ arena_text(arena, a->person), a->from, a->until,
                                                arena_text(arena, a->delegate), arena_text(arena, a->origin) };
}

/* What somebody has told comes behind what stands in a file, and so counts. */
static int absence_order(const void *left, const void *right)
{
        const Absence *a = left, *b = right;
        int order = text_compare(a->person, b->person);
        if (order == 0)
                order = (a->from.us > b->from.us) - (a->from.us < b->from.us);
        if (order == 0)
                order = text_compare(b->origin, a->origin);
        return order != 0 ? order : (a->until.us < b->until.us) - (a->until.us > b->until.us);
}

void absences_sort(AbsenceList *list, const Roster *roster)
{
        if (list->count > 1)
                qsort(list->items, list->count, sizeof(Absence), absence_order);
        for (size_t i = 1, longest = 0; i < list->count; i++) {
                Absence *a = &list->items[longest], *b = &list->items[i];
                const Person *p = text_equal(a->person, b->person) ? roster_person(roster, a->person, b->from) : NULL;
                if (p && wall_before(a->until, b->from) &&
                    !wall_before(hours_next_open(&p->hours, p->zone, a->until), b->from))
                        a->until = b->from;
                if (!p || wall_before(a->until, b->until))
                        longest = i;
        }
        for (size_t i = 0; i < list->count; i++) {
                Absence *a = &list->items[i];
                const Person *p = roster_person(roster, a->person, a->until);
                a->back_at = p ? hours_next_open(&p->hours, p->zone, a->until) : a->until;
        }
}

bool absence_is_replaced(const Absence *a, const Absence *by)
{
        if (a->origin.data || by->origin.data)
                return text_equal(a->origin, by->origin);
        return text_equal(a->person, by->person) && wall_before(a->from, by->until) && wall_before(by->from, a->until);
}

static AbsenceList absences_of(AbsenceList list, Text person)
{
        size_t first = FIRST_INDEX(list.count, i, text_compare(list.items[i].person, person) >= 0);
        size_t end = FIRST_INDEX(list.count, i, text_compare(list.items[i].person, person) > 0);
        return first < end ? (AbsenceList){ list.items + first, end - first } : (AbsenceList){ 0 };
}

const Absence *absence_at(AbsenceList list, Text person, WallTime t)
{
        const Absence *found = NULL;
        list = absences_of(list, person);
        for (size_t i = 0; i < list.count && !wall_before(t, list.items[i].from); i++)
                if (wall_before(t, list.items[i].until) && (!found || list.items[i].delegate.data))
                        found = &list.items[i];
        return found;
}

const Absence *absence_until_return(AbsenceList list, Text person, WallTime t)
{
        const Absence *found = absence_at(list, person, t);
        if (found)
                return found;
        list = absences_of(list, person);
        for (size_t i = 0; i < list.count && !wall_before(t, list.items[i].from); i++)
                if (wall_before(t, list.items[i].back_at) && (!found || list.items[i].delegate.data))
                        found = &list.items[i];
        return found;
}

WallTime absence_ends(AbsenceList list, Text person, WallTime t)
{
        list = absences_of(list, person);
        for (size_t i = 0; i < list.count && !wall_before(t, list.items[i].from); i++)
                t = wall_later(t, list.items[i].until);
        return t;
}

WallTime absence_back_at(AbsenceList list, Text person, WallTime t)
{
        list = absences_of(list, person);
        for (size_t i = 0; i < list.count && !wall_before(t, list.items[i].from); i++)
                t = wall_later(t, list.items[i].back_at);
        return t;
}

WallTime absence_begins(AbsenceList list, Text person, WallTime t)
{
        list = absences_of(list, person);
        for (size_t i = 0; i < list.count; i++)
                if (wall_before(t, list.items[i].until))
                        return wall_later(t, list.items[i].from);
        return WALL_NEVER;
}

WallTime absences_next_change(AbsenceList list, WallTime t)
{
        WallTime next = WALL_NEVER;
        for (size_t i = 0; i < list.count; i++)
                if (wall_before(t, list.items[i].until))
                        next = wall_earlier(next, wall_before(t, list.items[i].from) ? list.items[i].from
                                                                                     : list.items[i].until);
                else if (wall_before(t, list.items[i].back_at))
                        next = wall_earlier(next, list.items[i].back_at);
        return next;
}

/* ---- who stands in ---------------------------------------------------------------------------------------------- */

/* Now, or when they would be at work next. */
static const Absence *absence_ahead(const Staff *staff, const Person *p)
{
        const Absence *a = absence_at(staff->absences, p->id, staff->now);
        return a || staff->absences.count == 0
                       ? a
                       : absence_at(staff->absences, p->id, hours_next_open(&p->hours, p->zone, staff->now));
}

static bool has_anybody(const Staff *staff, Party p, Text but, bool looks_ahead)
{
        for (size_t i = 0; p.group && i < p.group->member_count; i++)
                if (has_anybody(staff, (Party){ roster_person(staff->roster, p.group->members[i], staff->now) }, but,
                                looks_ahead))
                        return true;
        return p.person && !text_equal(p.person->id, but) &&
               !(looks_ahead ? absence_ahead(staff, p.person) : absence_at(staff->absences, p.person->id, staff->now));
}

bool staff_is_away(const Staff *staff, Party p)
{
        return staff->absences.count > 0 && party_is_somebody(p) && !has_anybody(staff, p, TEXT_NONE, false);
}

bool staff_is_free(const Staff *staff, Party p)
{
        return has_anybody(staff, p, TEXT_NONE, true);
}

bool staff_is_back(const Staff *staff, Party p)
{
        return staff_is_free(staff, p) && absence_back_at(staff->absences, party_id(p), staff->now).us == staff->now.us;
}

/* Those who were asked already. */
typedef struct Asked {
        Text ids[64]; /* the first: who it must not be */
        size_t count;
        Text covered; /* The person for whom a substitute is wanted. Their absence may have ended before their return. */
        Buffer trail;
} Asked;

/* With cover_days_off: one of their days off comes before their next working time. */
static bool has_day_off_ahead(const Staff *staff, const Person *p)
{
        if (!p || p->covered_weekdays == 0)
                return false;
        const WallTime start = hours_next_open(&p->hours, p->zone, staff->now);
        for (int64_t day = zone_day(p->zone, staff->now); day < zone_day(p->zone, start); day++)
                if (p->covered_weekdays & 1 << zone_local(p->zone, zone_day_begins(p->zone, day)).weekday)
                        return true;
        return false;
}

/* The first who is free of this one and their delegates. */
static Party chain_follow(const Staff *staff, Text id, Asked *asked)
{
        size_t before = asked->count;
        while (asked->count < COUNT_OF(asked->ids) && !text_is_among(id, asked->ids, asked->count)) {
                Party p = roster_party(staff->roster, id, staff->now);
                const bool is_off = asked->count > before && has_day_off_ahead(staff, p.person); /* only a delegate */
                const bool is_skipped = is_off || text_equal(id, asked->covered);
                if (!party_is_somebody(p) || (!is_skipped && has_anybody(staff, p, asked->ids[0], true)))
                        return p.person && p.person->channel_count == 0 ? (Party){ 0 } : p;
                buffer_putf(&asked->trail, "%s" TEXT_F " %s", asked->trail.len > 0 ? ", " : "", TEXT_ARG(id),
                            is_off ? "has a day off" : "is away");
                asked->ids[asked->count++] = id;
                const Absence *a = p.person ? absence_ahead(staff, p.person) ?: absence_until_return(staff->absences, id, staff->now) : NULL;
                id = a && roster_has(staff->roster, a->delegate, staff->now) ? a->delegate
                     : p.person                                              ? p.person->delegate
                                                                             : TEXT_NONE;
        }
        if (text_is_among(id, asked->ids + before, asked->count - before))
                buffer_put_literal(&asked->trail, ", and the delegates form a loop");
        return (Party){ 0 };
}

static Party staff_delegate(const Staff *staff, Party away, Arena *arena)
{
        return chain_follow(staff, party_id(away), &(Asked){ .count = 1, .trail = buffer_in(arena) });
}

TextList staff_with_delegates(const Staff *staff, const Text *ids, size_t count, Arena *arena)
{
        TextList all = { arena_array(arena, Text, count + 1), count };
        size_t capacity = count + 1;
        for (size_t i = 0; i < count; i++)
                all.texts[i] = arena_text(arena, ids[i]);
        for (size_t i = 0; i < count; i++) {
                const Party own = roster_party(staff->roster, ids[i], staff->now);
                const Party delegate = staff_is_away(staff, own) ? staff_delegate(staff, own, arena) : (Party){ 0 };
                for (size_t j = 0; j < (delegate.group ? delegate.group->member_count : delegate.person != NULL); j++) {
                        const Text id = delegate.group ? delegate.group->members[j] : delegate.person->id;
                        if (text_is_among(id, all.texts, all.count))
                                continue;
                        all.texts = arena_grow(arena, all.texts, all.count, &capacity, sizeof(Text));
                        all.texts[all.count++] = arena_text(arena, id);
                }
        }
        return all;
}

StandIn staff_stand_in(const Staff *staff, Party away, Text but, Arena *arena)
{
        static const char *const as[] = { "delegate", "manager", "director", "catch-all" };
        const Text heads[] = { party_id(away), roster_manager(staff->roster, away, staff->now), party_director(away),
                               party_id(staff->catch_all) };
        Asked asked = { .ids = { but }, .count = 1, .covered = party_id(away), .trail = buffer_in(arena) };
        for (size_t i = 0; i < COUNT_OF(heads); i++) {
                Party p = chain_follow(staff, heads[i], &asked);
                if (!party_is_somebody(p))
                        continue;
                buffer_putf(&asked.trail, ": " TEXT_F " stands in as %s", TEXT_ARG(party_id(p)),
                            as[text_equal(party_id(p), heads[i]) ? i : 0]);
                return (StandIn){ p, buffer_text(&asked.trail), .is_delegate = i == 0 };
        }
        buffer_put_literal(&asked.trail, ": nobody can stand in");
        return (StandIn){ .trail = buffer_text(&asked.trail) };
}

/* ---- days off --------------------------------------------------------------------------------------------------- */

#define NO_COVER ((DayOffCover){ .at = WALL_NEVER })

/* From `from` until the end of that day in p's zone. */
static DayOffCover day_cover(const Staff *staff, const Person *p, WallTime from)
{
        if (!(p->covered_weekdays & 1 << zone_local(p->zone, from).weekday))
                return NO_COVER;
        const Absence *leave = absence_at(staff->absences, p->id, from);
        const Person *delegate = roster_person(staff->roster, leave && leave->delegate.data ? leave->delegate : p->delegate, from);
        if (!delegate || delegate == p || delegate->channel_count == 0)
                return NO_COVER;
        const WallTime at = hours_next_open(&delegate->hours, delegate->zone, absence_ends(staff->absences, delegate->id, from));
        const Hours except_holidays = { .is_always = true, .closures = p->hours.closures, .closure_count = p->hours.closure_count };
        const bool covers = zone_day(p->zone, at) == zone_day(p->zone, from) && hours_is_open(&except_holidays, p->zone, at) &&
                            !absence_at(staff->absences, delegate->id, at);
        return covers ? (DayOffCover){ delegate, at } : NO_COVER;
}

const Person *staff_day_off_delegate(const Staff *staff, const Person *p)
{
        if (!p || p->covered_weekdays == 0 || hours_is_open(&p->hours, p->zone, staff->now)) /* a night shift */
                return NULL;
        const Person *delegate = day_cover(staff, p, zone_day_begins(p->zone, zone_day(p->zone, staff->now))).delegate;
        return delegate && !absence_at(staff->absences, delegate->id, staff->now) ? delegate : NULL;
}

DayOffCover staff_next_day_off_cover(const Staff *staff, const Person *p, WallTime until)
{
        for (WallTime t = staff->now; p->covered_weekdays != 0 && wall_before(t, until);
             t = zone_day_begins(p->zone, zone_day(p->zone, t) + 1)) {
                const DayOffCover cover = day_cover(staff, p, t);
                if (wall_before(cover.at, until))
                        return cover;
        }
        return NO_COVER;
}
