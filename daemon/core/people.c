#include "core/people.h"

int person_order(const void *left, const void *right)
{
        const Person *a = left, *b = right;
        int order = text_compare(a->id, b->id);
        return order != 0 ? order : (a->from.us > b->from.us) - (a->from.us < b->from.us);
}

int group_order(const void *left, const void *right)
{
        const Group *a = left, *b = right;
        return text_compare(a->id, b->id);
}

int territory_order(const void *left, const void *right)
{
        const Territory *a = left, *b = right;
        int order = text_compare(a->pattern, b->pattern);
        return order != 0 ? order : (a->from.us > b->from.us) - (a->from.us < b->from.us);
}

const Person *roster_person_last(const Roster *roster, Text id, WallTime at)
{
        const Person sought = { .id = id, .from = at }, *rows = roster->persons;
        size_t after = FIRST_INDEX(roster->person_count, i, person_order(&rows[i], &sought) > 0);
        return after > 0 && text_equal(rows[after - 1].id, id) ? &rows[after - 1] : NULL;
}

const Person *roster_person(const Roster *roster, Text id, WallTime at)
{
        const Person *last = roster_person_last(roster, id, at);
        return last && wall_before(at, last->until) ? last : NULL;
}

const Group *roster_group(const Roster *roster, Text id)
{
        const Group *rows = roster->groups;
        size_t at = FIRST_INDEX(roster->group_count, i, text_compare(rows[i].id, id) >= 0);
        return at < roster->group_count && text_equal(rows[at].id, id) ? &rows[at] : NULL;
}

bool group_has(const Group *group, Text person)
{
        return group && text_is_among(person, group->members, group->member_count);
}

/* Rows that stand next to each other. */
typedef struct TerritoryRange {
        const Territory *rows;
        size_t count;
} TerritoryRange;

static const Territory *territory_in_force(TerritoryRange range, Text pattern, WallTime at)
{
        const Territory sought = { .pattern = pattern, .from = at };
        size_t after = FIRST_INDEX(range.count, i, territory_order(&range.rows[i], &sought) > 0);
        const Territory *row = after > 0 ? &range.rows[after - 1] : NULL;
        return row && text_equal(row->pattern, pattern) && wall_before(at, row->until) ? row : NULL;
}

/* A pattern that has ended counts as -1. */
static int pattern_byte(const Territory *row, size_t place)
{
        return place < row->pattern.len ? (uint8_t)row->pattern.data[place] : -1;
}

/* Of rows that agree up to `place`, those that have this byte there. */
static TerritoryRange range_of_byte(TerritoryRange range, size_t place, int byte)
{
        size_t first = FIRST_INDEX(range.count, i, pattern_byte(&range.rows[i], place) >= byte);
        size_t end = FIRST_INDEX(range.count, i, pattern_byte(&range.rows[i], place) > byte);
        return (TerritoryRange){ range.rows + first, end - first };
}

const Territory *roster_territory(const Roster *roster, Text territory, WallTime at)
{
        if (text_is_empty(territory))
                return NULL;
        TerritoryRange range = { roster->territories, roster->territory_count };
        const Territory *best = territory_in_force(range, territory, at);
        if (best)
                return best;
        /* Letter by letter the range shrinks to the patterns that begin as the territory does; on the way stand the
         * wildcards, the longest last. Ends with the patterns, however long the territory is. */
        for (size_t place = 0; range.count > 0; place++) {
                TerritoryRange wildcards = range_of_byte(range, place, '*');
                Text pattern = wildcards.count > 0 ? wildcards.rows[0].pattern : TEXT_NONE;
                const Territory *found = pattern.len == place + 1 ? territory_in_force(wildcards, pattern, at) : NULL;
                if (found)
                        best = found;
                if (place == territory.len)
                        break;
                range = range_of_byte(range, place, (uint8_t)territory.data[place]);
        }
        return best;
}

Party roster_party(const Roster *roster, Text id, WallTime at)
{
        const Person *person = roster_person(roster, id, at);
        return (Party){ person, person ? NULL : roster_group(roster, id) };
}

bool roster_can_tell(const Roster *roster, Party p, WallTime at)
{
        for (size_t i = 0; p.group && i < p.group->member_count; i++)
                if (roster_person(roster, p.group->members[i], at))
                        return true;
        return p.person != NULL;
}

bool roster_has(const Roster *roster, Text id, WallTime at)
{
        return roster_can_tell(roster, roster_party(roster, id, at), at);
}

bool roster_covers(const Roster *roster, Text territory, WallTime at)
{
        const Territory *row = roster_territory(roster, territory, at);
        return row && (!text_is(row->pattern, "*") || text_is(territory, "*"));
}

Text party_id(Party p)
{
        must(party_is_somebody(p));
        return p.person ? p.person->id : p.group->id;
}

Text party_name(Party p)
{
        must(party_is_somebody(p));
        return p.person && !text_is_empty(p.person->name) ? p.person->name : party_id(p);
}

const Hours *party_hours(Party p)
{
        must(party_is_somebody(p));
        return p.person ? &p.person->hours : &p.group->hours;
}

const Zone *party_zone(Party p)
{
        must(party_is_somebody(p));
        return p.person ? p.person->zone : p.group->zone;
}

Text party_manager(Party p)
{
        must(party_is_somebody(p));
        return p.person ? p.person->manager : p.group->manager;
}

Text party_director(Party p)
{
        must(party_is_somebody(p));
        return p.person ? p.person->director : p.group->director;
}

Text party_unit(const Roster *roster, Party p, WallTime at)
{
        const Person *first = p.person;
        for (size_t i = 0; !p.person && p.group && i < p.group->member_count; i++) {
                const Person *member = roster_person(roster, p.group->members[i], at);
                if (first && member && !text_equal(member->unit, first->unit))
                        return TEXT_NONE;
                first = first ? first : member;
        }
        return first && first->unit.len > 0 ? first->unit : TEXT_NONE;
}

bool roster_has_unit(const Roster *roster, Text unit)
{
        for (size_t i = 0; i < roster->person_count && unit.len > 0; i++)
                if (text_equal(roster->persons[i].unit, unit))
                        return true;
        return false;
}

bool roster_is_under(const Roster *roster, Text id, Text leader, WallTime at)
{
        enum {
                LEVELS_MAX = 8
        };
        for (int level = 0; level < LEVELS_MAX && id.data; level++) {
                Party party = roster_party(roster, id, at);
                if (!party_is_somebody(party))
                        party.person = roster_person_last(roster, id, at);
                if (!party_is_somebody(party))
                        return false;
                if (text_equal(party_manager(party), leader) || text_equal(party_director(party), leader))
                        return true;
                id = party_manager(party);
        }
        return false;
}

size_t roster_first_row(const Roster *roster, Text id)
{
        return FIRST_INDEX(roster->person_count, i, text_compare(roster->persons[i].id, id) >= 0);
}
