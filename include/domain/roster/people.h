/* people.h - persons, groups, territories: who can own a case and how they are reached.
 * Immutable, in the Config's arena. Rows have effective dates: half-open instants, made from the dates in the person's
 * zone ([from 00:00, day after until 00:00)). The same id may have several rows that do not overlap. */
#pragma once

#include "base/arena.h"
#include "values/calendar.h"

/* A part of the company: zone, hours and holidays of those whose rows say nothing else. */
typedef struct Unit {
        Text name;
        const Zone *zone;
        bool has_own_zone;
        Hours hours;   /* without closures: those depend on each person's zone */
        Text holidays; /* names of files, each behind a line feed */
        Text closed;   /* likewise days, "2026-12-24", and runs of days, "2026-12-28..2026-12-31" */
        Text leader;   /* id of who gets the unit's own cases; absent: its people's manager */
} Unit;

typedef struct Person {
        Text id;
        Text name;
        Text email;
        Text phone;
        const Text *channels; /* names, in order of preference */
        size_t channel_count;
        const Zone *zone;
        Hours hours;
        Text language;
        Text manager, director, delegate; /* ids; absent: nobody */
        Text unit;
        WallTime from, until; /* WALL_NONE, WALL_NEVER when open */
        Text chat_name;       /* Mattermost user name; absent: the id */
        Text key;             /* see person_key(); absent: the id */
        TextList former_ids;
        TextList former_names, former_addresses; /* only those that nobody in the roster has now */
        bool gets_daily_summary;
        uint8_t covered_weekdays; /* with cover_days_off: their unit works and they do not; bit 0 is Monday */
} Person;

/* Names the person in links and reply addresses. It stays when their ID changes, and is never given to anybody else. */
static inline Text person_key(const Person *p)
{
        return p->key.data ? p->key : p->id;
}

/* Who of a group gets a new case. */
typedef enum Sharing {
        SHARING_CLAIM, /* all are told, the first who takes it has it */
        SHARING_ROUND_ROBIN,
        SHARING_LEAST_LOADED,
        SHARING_MAX,
} Sharing;

typedef struct Group {
        Text id;
        const Text *members; /* ids of persons */
        size_t member_count;
        const Zone *zone;
        Hours hours;
        Text manager, director;
        Sharing sharing;
        bool has_own_hours; /* else they are the unit's or the company's */
} Group;

typedef struct Territory {
        Text pattern; /* "BR-S", or with one '*' at its very end: "DE-*" (also "DE-" itself), "*" (any but none); see also territory_parts.h */
        Text owner; /* a person, then a group */
        WallTime from, until;
        const struct Value *values; /* of the lookup that reads this table, see rules/lookup.h; NULL: there is none */
} Territory;

/* Each list is sorted by its _order() below, and of rows with the same key no two are in force at the same time; the
 * loader sees to both. Look-ups are binary searches: what a customer writes as territory costs no more than the
 * longest pattern. */
typedef struct Roster {
        const Person *persons;
        size_t person_count;
        const Group *groups;
        size_t group_count;
        const Territory *territories;
        size_t territory_count;
        const struct RosterNames *names; /* NULL: only exact ids match */
        const struct TerritoryIndex *territory_index; /* NULL: only exact patterns match */
        const struct ListTable *tables; /* as the files have them */
        const struct Roster *leavers;   /* whose rows were removed; only IDs, keys, names, addresses and superiors. NULL: none are known */
} Roster;

typedef enum Employment {
        EMPLOYMENT_CURRENT,
        EMPLOYMENT_FUTURE,
        EMPLOYMENT_PAST,
        EMPLOYMENT_MAX,
} Employment;

Employment roster_employment(const Roster *roster, Text id, WallTime at);

/* Enable inexact matching, once the persons and groups, or the territories, are in place. */
void roster_index_people(Roster *roster, WallTime now, Arena *arena);
void roster_index_territories(Roster *roster, Arena *arena);

/* The id of the person (employed at any time) or group that is meant: the exact id, or else, ignoring case, spacing and
 * Unicode form, an id, a former id, an e-mail address, a name or a former name ("Ana Lima", "Lima, Ana"). If none of these
 * matches anybody, not even a leaver, a name matches without its accents. TEXT_NONE if there is no unique match.
 * Of several people with that address or name, only those of the first Employment count, as of roster_index_people(). */
Text roster_resolve(const Roster *roster, Text written);
/* Also accepts a former email address, because one export may lag behind another. Settings do not use this: naming
 * an operator by address is what keeps their rights from passing on with a reused ID. */
Text roster_resolve_in_table(const Roster *roster, Text written);
Text roster_resolve_with_leavers(const Roster *roster, Text written); /* also finds those whose rows were removed */
bool roster_is_ambiguous(const Roster *roster, Text written);
/* Returns "two people have this name: 10011, 10024", or TEXT_NONE unless roster_is_ambiguous(). */
Text roster_ambiguity_text(const Roster *roster, Text written, Arena *arena);
/* Like roster_resolve(), but returns what was written if there is no unique match. */
Text roster_canonical_id(const Roster *roster, Text written);
Text roster_canonical_territory(const Roster *roster, Text written); /* wildcards do not count */
Text roster_canonical_unit(const Roster *roster, Text written);

int person_order(const void *a, const void *b); /* by id in byte order, then from */
int group_order(const void *a, const void *b); /* by id */
int territory_order(const void *a, const void *b); /* by pattern in byte order, '*' as it is, then from */

const Person *roster_person(const Roster *roster, Text id, WallTime at); /* NULL: nobody of that id then */
const Person *roster_person_last(const Roster *roster, Text id, WallTime at); /* also who has left by then */
/* Anybody whose name is known: also joiners, and leavers without a row. Only the ID, key and name may be used. */
const Person *roster_named(const Roster *roster, Text id);
const Person *roster_joiner(const Roster *roster, Text id, WallTime at); /* their next row, if none is in force */
/* "Ana Lima starts on 4 January"; TEXT_NONE unless they are a joiner. */
Text roster_start_text(const Roster *roster, Text id, WallTime at, Arena *arena);
/* For a misspelt ID. There is none for an employee number, because the nearest one belongs to a stranger. */
Suggestion roster_suggestion(const Roster *roster, Text id, WallTime at);
bool email_addresses_match(Text a, Text b); /* Ignores case. An absent address matches an empty one. */
const Person *roster_person_by_email(const Roster *roster, Text address, WallTime now); /* NULL: nobody's */
Text roster_key(const Roster *roster, Text id);       /* person_key(); the id itself if it is no person's */
Text roster_id_of_key(const Roster *roster, Text key); /* TEXT_NONE: that person is not in the roster */
Text roster_stored_id(const Roster *roster, Text key); /* the same, with the leavers */
/* The ID that a person or group of `origin` has in `target`: the same, unless the person was renumbered or has
 * left it to somebody else. TEXT_NONE: `target` does not know them, and the ID is somebody else's there. */
Text roster_id_in(const Roster *target, const Roster *origin, Text id);
bool roster_renumbers(const Roster *next, const Roster *before); /* anybody */
size_t roster_first_row(const Roster *roster, Text id); /* of persons: the first that is not before this id */
const Group *roster_group(const Roster *roster, Text id);
bool group_has(const Group *group, Text person); /* NULL: nobody is in it */
/* A literal match wins, and then the narrowest item; of rows in force at that time. NULL: not in the list,
 * or no territory given. Case, spacing and Unicode form count only between rows that differ in nothing else. */
const Territory *roster_territory(const Roster *roster, Text territory, WallTime at);
/* The same, with the item of the row that matched. */
const Territory *roster_territory_item(const Roster *roster, Text territory, WallTime at, Text *ret_item);
/* Returns what statistics may keep of a territory that was given at `then`, which may be a full postcode: the pattern
 * of the row that matched then, or else now. It is absent if no row matches. Without a table, it is the territory. */
Text roster_retained_territory(const Roster *roster, Text territory, WallTime then, WallTime now);

/* Somebody who can own a case: a person, or a group. Both NULL: nobody. */
typedef struct Party {
        const Person *person;
        const Group *group;
} Party;

Party roster_party(const Roster *roster, Text id, WallTime at); /* a person, then a group */
static inline bool party_is_somebody(Party p)
{
        return p.person || p.group;
}
static inline bool party_includes(Party p, Text person)
{
        return p.person ? text_equal(p.person->id, person) : group_has(p.group, person);
}
/* A person who is there, or a group with at least one member who is. */
bool roster_can_tell(const Roster *roster, Party p, WallTime at);

/* roster_party(), or else a leaver, even one whose row was deleted. Of a leaver, use only the name and the superiors. */
Party roster_party_or_leaver(const Roster *roster, Text id, WallTime at);
Party roster_owner(const Roster *roster, Text id, WallTime at); /* roster_party(), if it can be told */
/* Always somebody, for the owner of the last route: once that person has left, their manager or director, or else
 * their last row. */
Party roster_catch_all(const Roster *roster, Text id, WallTime at);
bool roster_has(const Roster *roster, Text id, WallTime at); /* somebody of this id, who can be told */
/* Has it somebody of its own? The row for any territory does not count, but for itself. */
bool roster_covers(const Roster *roster, Text territory, WallTime at);

/* Of somebody; never of nobody. */
Text party_id(Party p);
Text party_name(Party p); /* a group, or a person without a name, has its id for one */
const Hours *party_hours(Party p);
const Zone *party_zone(Party p);
Text party_manager(Party p);
Text party_director(Party p);
/* party_manager(); but if that post is vacant and there is no director, the leaver's own manager. */
Text roster_manager(const Roster *roster, Party p, WallTime at);
/* The same for a person, group or leaver with this ID. It is absent if the ID is unknown. */
Text roster_manager_of_id(const Roster *roster, Text id, WallTime at);

/* A person's; of a group the one that all of its members have. Absent: none, or nobody. */
Text party_unit(const Roster *roster, Party p, WallTime at);
bool roster_has_unit(const Roster *roster, Text unit); /* is it anybody's? */
/* Returns who gets an escalation step for `director`: party_director(), or the manager's manager if none is named.
 * Access rights follow party_director() alone. */
Text roster_director(const Roster *roster, Party p, WallTime at);
/* Is the leader their manager or director, or that of one above them? Who has left counts where they were last. */
bool roster_is_under(const Roster *roster, Text id, Text leader, WallTime at);

/* Managers whose teams are read together: a reader, and those for whom the reader stands in. */
typedef struct Leaders {
        Text ids[16];
        size_t count;
} Leaders;
#define LEADER(id) ((Leaders){ { id }, 1 })
bool roster_is_under_any(const Roster *roster, Text id, const Leaders *leaders, WallTime at);

/* Returns whether the party's working hours include `now`, or begin between then and `due`. */
static inline bool party_works_before(Party party, WallTime now, WallTime due)
{
        const WallTime start = hours_next_open(party_hours(party), party_zone(party), now);
        return start.us == now.us || wall_before(start, due);
}
