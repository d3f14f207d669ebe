#include "roster/people.h"

#include <stdlib.h>

#include "base/buffer.h"
#include "roster/author.h"
#include "text/name_index.h"
#include "text/unaccent.h"

typedef struct RosterNames {
        NameIndex *ids;
        NameIndex *aliases; /* e-mail addresses and names */
        NameIndex *unaccented_names;
        NameIndex *units;
        NameIndex *former_ids;
        NameIndex *former_addresses;
        const Person **by_key;
} RosterNames;

enum {
        INEXACT_BYTES_MAX = 1024 /* longer values in a response match only exactly */
};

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

const Person *roster_named(const Roster *roster, Text id)
{
        const Person *p = roster_person_last(roster, id, WALL_NEVER);
        return p || !roster->leavers || roster_group(roster, id) ? p : roster_named(roster->leavers, id);
}

const Person *roster_joiner(const Roster *roster, Text id, WallTime at)
{
        const Person sought = { .id = id, .from = at }, *rows = roster->persons;
        const size_t next = FIRST_INDEX(roster->person_count, i, person_order(&rows[i], &sought) > 0);
        return next < roster->person_count && text_equal(rows[next].id, id) && !roster_person(roster, id, at) ? &rows[next] : NULL;
}

Employment roster_employment(const Roster *roster, Text id, WallTime at)
{
        if (roster_person(roster, id, at))
                return EMPLOYMENT_CURRENT;
        return roster_joiner(roster, id, at) ? EMPLOYMENT_FUTURE : EMPLOYMENT_PAST;
}

Suggestion roster_suggestion(const Roster *roster, Text id, WallTime at)
{
        Suggestion nearest = suggestion_for(id);
        const bool is_number = id.len > 0 && char_is_digit(id.data[id.len - 1]);
        for (size_t i = 0; i < roster->person_count && !is_number; i++)
                if (wall_before(at, roster->persons[i].until))
                        suggestion_offer(&nearest, roster->persons[i].id);
        return nearest;
}

Text roster_start_text(const Roster *roster, Text id, WallTime at, Arena *arena)
{
        static const char *const months[] = { "January", "February", "March", "April", "May", "June", "July", "August",
                                              "September", "October", "November", "December" };
        const Person *p = roster_joiner(roster, id, at);
        if (!p)
                return TEXT_NONE;
        const Civil day = zone_local(p->zone, p->from);
        const Text text = arena_textf(arena, TEXT_F " starts on %d %s", TEXT_ARG(party_name((Party){ p })), day.day, months[day.month - 1]);
        return wall_since(p->from, at).us < 300 * SPAN_DAY.us ? text : arena_textf(arena, "%s %d", text.data, (int)day.year);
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

/* "Lima, Ana" becomes "Ana Lima", and "Ana Lima <ana@example.com>" the address. */
static Text alias_of(Arena *arena, Text name)
{
        Text rest = name, first;
        if (text_ends(name, TEXT(">")) && text_split(&rest, '<', &first) && rest.data)
                return (Text){ rest.data, rest.len - 1 };
        return text_split(&rest, ',', &first) && rest.data ? arena_join(arena, rest, TEXT(" "), first) : name;
}

static int key_order(const void *left, const void *right)
{
        return text_compare(person_key(*(const Person *const *)left), person_key(*(const Person *const *)right));
}

/* Settings and other tables name a person or group by the reserved ID that their own table has. */
static void reserved_ids_index(const Roster *roster, NameIndex *former_ids)
{
        for (size_t i = 0; i < RESERVED_ID_COUNT; i++) {
                const Text id = text_from(RESERVED_IDS[i].replacement);
                if (roster_person_last(roster, id, WALL_NEVER) || roster_group(roster, id))
                        name_index_add(former_ids, text_from(RESERVED_IDS[i].author), id);
        }
}

static void name_add(RosterNames *names, Text name, Text id, int rank)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(INEXACT_BYTES_MAX);
        const Text alias = alias_of(scratch, name);
        name_index_add_ranked(names->aliases, alias, id, rank);
        if (alias.len > 0)
                name_index_add_ranked(names->unaccented_names, text_unaccent(alias, scratch), id, rank);
}

void roster_index_people(Roster *roster, WallTime now, Arena *arena)
{
        RosterNames *names = arena_new_of(arena, RosterNames);
        *names = (RosterNames){ name_index_new(arena), name_index_new(arena), name_index_new(arena),
                                name_index_new(arena), name_index_new(arena), name_index_new(arena),
                                arena_array(arena, const Person *, roster->person_count + 1) };
        for (size_t i = 0; i < roster->person_count; i++) {
                const Person *p = &roster->persons[i];
                const int rank = (int)roster_employment(roster, p->id, now);
                name_index_add(names->ids, p->id, p->id);
                name_index_add_ranked(names->aliases, p->email, p->id, rank);
                name_add(names, p->name, p->id, rank);
                name_index_add(names->units, p->unit, p->unit);
                for (size_t j = 0; j < p->former_ids.count; j++)
                        name_index_add(names->former_ids, p->former_ids.texts[j], p->id);
                for (size_t j = 0; j < p->former_names.count; j++)
                        name_add(names, p->former_names.texts[j], p->id, EMPLOYMENT_MAX + rank);
                for (size_t j = 0; j < p->former_addresses.count; j++)
                        name_index_add(names->former_addresses, p->former_addresses.texts[j], p->id);
                names->by_key[i] = p;
        }
        qsort(names->by_key, roster->person_count, sizeof(const Person *), key_order);
        for (size_t i = 0; i < roster->group_count; i++)
                name_index_add(names->ids, roster->groups[i].id, roster->groups[i].id);
        reserved_ids_index(roster, names->former_ids);
        roster->names = names;
}

/* Returns the one ID that both parts of "Ana Lima (ana)" name. */
static TextList labelled_name_find(const RosterNames *names, Text name, Text label, Arena *scratch)
{
        const TextList labelled = name_index_find_all(name_index_has(names->ids, label) ? names->ids : names->aliases, label);
        const TextList named = name_index_find_all(names->aliases, alias_of(scratch, name));
        const bool is_agreed = labelled.count == 1 && text_is_among(labelled.texts[0], named.texts, named.count);
        return is_agreed ? labelled : (TextList){ 0 };
}

/* "LIMA Ana" becomes "Ana LIMA". Absent if there is only one word. */
static Text name_with_last_word_first(Text name, Arena *scratch)
{
        const char *space = name.len > 0 ? memrchr(name.data, ' ', name.len) : NULL;
        if (!space)
                return TEXT_NONE;
        const Text family = { name.data, (size_t)(space - name.data) };
        return arena_join(scratch, text_from_offset(name, family.len), family);
}

/* Finds "Ana Lima", "Lima, Ana" and "LIMA Ana". */
static TextList name_find(const NameIndex *index, Text name, Arena *scratch)
{
        const TextList found = name_index_find_all(index, alias_of(scratch, name));
        return found.count > 0 ? found : name_index_find_all(index, name_with_last_word_first(name, scratch));
}

static TextList candidates_find_with_accents(const Roster *roster, Text written)
{
        const RosterNames *names = roster->names;
        if (!names)
                return (TextList){ 0 };
        TextList found = name_index_find_all(names->ids, written);
        if (found.count == 0)
                found = name_index_find_all(names->former_ids, written);
        /* Every response's owner may be looked up, and a plain name or address needs no arena. */
        if (found.count == 0 && !memchr(written.data, ',', written.len) && !text_ends(written, TEXT(">")))
                found = name_index_find_all(names->aliases, written);
        if (found.count > 0)
                return found;

        CLEANUP(arena_freep) Arena *scratch = arena_new(INEXACT_BYTES_MAX);
        found = name_find(names->aliases, written, scratch);
        Text label = written, name;
        if (found.count == 0 && text_ends(written, TEXT(")")) && text_split(&label, '(', &name) && label.data)
                return labelled_name_find(names, name, (Text){ label.data, label.len - 1 }, scratch);
        return found;
}

/* Returns the IDs of all whom the text may mean. The first way of matching that finds anybody decides. */
static TextList candidates_find(const Roster *roster, Text written)
{
        if (!roster->names || written.len == 0 || written.len > INEXACT_BYTES_MAX)
                return (TextList){ 0 };
        const TextList found = candidates_find_with_accents(roster, written);
        if (found.count > 0)
                return found;

        /* A removed Zoe Clarke must not leave her territories and rights to a Zoë Clarke. */
        if (roster->leavers && candidates_find_with_accents(roster->leavers, written).count > 0)
                return (TextList){ 0 };
        CLEANUP(arena_freep) Arena *scratch = arena_new(INEXACT_BYTES_MAX);
        return name_find(roster->names->unaccented_names, text_unaccent(written, scratch), scratch);
}

Text roster_resolve(const Roster *roster, Text written)
{
        const Person *person = roster_person_last(roster, written, WALL_NEVER);
        const Group *group = roster_group(roster, written);
        if (person || group)
                return person ? person->id : group->id;
        const TextList candidates = candidates_find(roster, written);
        return candidates.count == 1 ? candidates.texts[0] : TEXT_NONE;
}

Text roster_resolve_in_table(const Roster *roster, Text written)
{
        const Text id = roster_resolve(roster, written);
        if (id.data || !roster->names)
                return id;
        CLEANUP(arena_freep) Arena *scratch = arena_new(INEXACT_BYTES_MAX);
        return name_index_find(roster->names->former_addresses, alias_of(scratch, written));
}

bool roster_is_ambiguous(const Roster *roster, Text written)
{
        return !roster_resolve(roster, written).data && candidates_find(roster, written).count > 1;
}

Text roster_ambiguity_text(const Roster *roster, Text written, Arena *arena)
{
        static const char *const COUNTS[] = { [2] = "two", "three", "four", "five", "six", "seven", "eight", "nine" };
        if (!roster_is_ambiguous(roster, written))
                return TEXT_NONE;

        const TextList ids = candidates_find(roster, written);
        const size_t listed = MIN_OF(ids.count, COUNT_OF(COUNTS) - 1);
        const Text count = listed == ids.count ? text_from(COUNTS[listed]) : arena_textf(arena, "%zu", ids.count);
        const char *shared = memchr(written.data, '@', written.len) ? "email address" : "name";
        Buffer b = buffer_in(arena);
        buffer_putf(&b, TEXT_F " people have this %s: ", TEXT_ARG(count), shared);
        for (size_t i = 0; i < listed; i++)
                buffer_putf(&b, "%s" TEXT_F, i > 0 ? ", " : "", TEXT_ARG(ids.texts[i]));
        if (listed < ids.count)
                buffer_putf(&b, " and %zu more", ids.count - listed);
        return buffer_text(&b);
}

bool email_addresses_match(Text a, Text b)
{
        return a.len == b.len && (a.len == 0 || strncasecmp(a.data, b.data, a.len) == 0);
}

/* Returns whether the tables give the person cases, a team or a colleague to stand in for. */
static bool person_has_duties(const Roster *roster, Text id)
{
        for (size_t i = 0; i < roster->territory_count; i++)
                if (text_equal(roster->territories[i].owner, id))
                        return true;
        for (const Group *g = roster->groups; g < roster->groups + roster->group_count; g++)
                if (group_has(g, id) || text_equal(g->manager, id) || text_equal(g->director, id))
                        return true;
        for (const Person *p = roster->persons; p < roster->persons + roster->person_count; p++)
                if (text_equal(p->manager, id) || text_equal(p->director, id) || text_equal(p->delegate, id))
                        return true;
        return false;
}

/* A directory export may give a rep a second row, for an administrator's account, so a row with duties wins. */
const Person *roster_person_by_email(const Roster *roster, Text address, WallTime now)
{
        const Person *first = NULL;
        for (size_t i = 0; i < roster->person_count && address.len > 0; i++) {
                const Person *p = &roster->persons[i];
                if (!email_addresses_match(p->email, address) || roster_person(roster, p->id, now) != p)
                        continue;
                if (person_has_duties(roster, p->id))
                        return p;
                first = first ?: p;
        }
        return first;
}

Text roster_resolve_with_leavers(const Roster *roster, Text written)
{
        if (written.len == 0)
                return TEXT_NONE;
        const Text id = roster_resolve(roster, written);
        if (id.data || !roster->leavers || roster_is_ambiguous(roster, written))
                return id;
        return roster_resolve(roster->leavers, written);
}

Text roster_key(const Roster *roster, Text id)
{
        const Person *p = roster_person_last(roster, id, WALL_NEVER);
        return p ? person_key(p) : id;
}

Text roster_id_of_key(const Roster *roster, Text key)
{
        if (!roster->names)
                return roster_person_last(roster, key, WALL_NEVER) ? key : TEXT_NONE;
        const Person *const *rows = roster->names->by_key;
        const size_t at = FIRST_INDEX(roster->person_count, i, text_compare(person_key(rows[i]), key) >= 0);
        return at < roster->person_count && text_equal(person_key(rows[at]), key) ? rows[at]->id : TEXT_NONE;
}

Text roster_stored_id(const Roster *roster, Text key)
{
        const Text id = roster_id_of_key(roster, key);
        return id.data || !roster->leavers ? id : roster_id_of_key(roster->leavers, key);
}

Text roster_id_in(const Roster *target, const Roster *origin, Text id)
{
        const Person *p = roster_named(origin, id), *same = roster_person_last(target, id, WALL_NEVER);
        if (!p || (same && text_equal(person_key(p), person_key(same))))
                return id;
        const Text now = roster_stored_id(target, person_key(p));
        return now.data || same ? now : id;
}

bool roster_renumbers(const Roster *next, const Roster *before)
{
        for (const Person *p = before->persons; p < before->persons + before->person_count; p++)
                if (!text_equal(roster_id_in(next, before, p->id), p->id))
                        return true;
        return before->leavers && roster_renumbers(next, before->leavers);
}

Text roster_canonical_id(const Roster *roster, Text written)
{
        Text id = roster_resolve(roster, written);
        return id.data ? id : written;
}

Text roster_canonical_unit(const Roster *roster, Text written)
{
        Text unit = roster->names ? name_index_find(roster->names->units, written) : TEXT_NONE;
        return unit.data ? unit : written;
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

Party roster_owner(const Roster *roster, Text id, WallTime at)
{
        const Party party = roster_party(roster, id, at);
        return roster_can_tell(roster, party, at) ? party : (Party){ 0 };
}

Text roster_manager(const Roster *roster, Party p, WallTime at)
{
        Text id = party_manager(p);
        if (roster_has(roster, id, at) || roster_has(roster, party_director(p), at))
                return id;
        for (size_t i = 0; i < roster->person_count && id.data && !roster_has(roster, id, at); i++) {
                const Person *leaver = roster_named(roster, id);
                id = leaver ? leaver->manager : TEXT_NONE;
        }
        return id;
}

Text roster_manager_of_id(const Roster *roster, Text id, WallTime at)
{
        const Party party = roster_party_or_leaver(roster, id, at);
        return party_is_somebody(party) ? roster_manager(roster, party, at) : TEXT_NONE;
}

Text roster_director(const Roster *roster, Party p, WallTime at)
{
        if (party_director(p).len > 0)
                return party_director(p);
        const Party manager = roster_party_or_leaver(roster, party_manager(p), at);
        if (!party_is_somebody(manager))
                return TEXT_NONE;
        const Text id = roster_manager(roster, manager, at);
        return roster_has(roster, id, at) ? id : party_director(manager);
}

Party roster_catch_all(const Roster *roster, Text id, WallTime at)
{
        Party party = roster_party(roster, id, at);
        if (party_is_somebody(party))
                return party;
        const Person *last = roster_person_last(roster, id, at);
        if (!last) /* the clock is before their first day */
                last = roster_person_last(roster, id, WALL_NEVER);
        must(last != NULL);
        party = roster_owner(roster, last->manager, at);
        if (!party_is_somebody(party))
                party = roster_owner(roster, last->director, at);
        return party_is_somebody(party) ? party : (Party){ .person = last };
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

Party roster_party_or_leaver(const Roster *roster, Text id, WallTime at)
{
        Party party = roster_party(roster, id, at);
        if (!party_is_somebody(party))
                party.person = roster_person_last(roster, id, at);
        if (!party_is_somebody(party) && roster->leavers)
                party.person = roster_person_last(roster->leavers, id, at);
        return party;
}

bool roster_is_under(const Roster *roster, Text id, Text leader, WallTime at)
{
        enum {
                LEVELS_MAX = 8
        };
        for (int level = 0; level < LEVELS_MAX && id.data; level++) {
                const Party party = roster_party_or_leaver(roster, id, at);
                if (!party_is_somebody(party))
                        return false;
                if (text_equal(party_manager(party), leader) || text_equal(party_director(party), leader))
                        return true;
                id = party_manager(party);
        }
        return false;
}

bool roster_is_under_any(const Roster *roster, Text id, const Leaders *leaders, WallTime at)
{
        for (size_t i = 0; i < leaders->count; i++)
                if (roster_is_under(roster, id, leaders->ids[i], at))
                        return true;
        return false;
}

size_t roster_first_row(const Roster *roster, Text id)
{
        return FIRST_INDEX(roster->person_count, i, text_compare(roster->persons[i].id, id) >= 0);
}
