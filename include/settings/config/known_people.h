/* known_people.h - recognises the people of people.csv from one load to the next. A person keeps their key when
 * their ID changes, and their previous row when the new row is unusable.
 * Owns:    nothing. The record is Config.known_people, a JSON array; each load derives it from the previous one, and
 *          loading the same file again changes nothing. The database has the authoritative copy: see
 *          engine/renumbering.h. */
#pragma once

#include "config/csv.h"
#include "config/loader.h"

typedef struct KnownPerson {
        Text key;
        Text id; /* For a leaver whose ID has passed to somebody else, this is "KEY:former". */
        Text name, email, manager, director;
        TextList former_ids;
        int64_t first_day, last_day;
        int64_t dropped_day;  /* The day on which their row disappeared from the file; 0 if it has not. */
        const JsonValue *row; /* cells by column name */
        bool is_inactive;     /* See RosterRow. */
        TextList former_names, former_addresses;

        /* These members are working state during one load. */
        bool has_row_today;
        const Person *match;
} KnownPerson;

/* Returns true if release 0.8.0 or an earlier one wrote the record. Those ignored people's status, and accepted
 * reserved IDs. */
bool known_people_record_is_old(Text record);

/* Returns whether this entry of the record is of somebody whose row has been removed. */
bool known_entry_is_former(const JsonValue *entry);

/* Loads the record of the previous load. Call this function and the following ones in the order of their
 * declarations. */
void known_people_load(Loader *l, const CsvColumn *columns);
/* Returns true if this load reads tables again that were accepted with an old record. They must give the same people
 * as they did then, so that the upgrade is compared with them like any other change, and waits if it is large. */
bool known_people_ignore_status(const Loader *l);
/* Finds the known person to whom the row belongs, by email address or ID. If `raw` has the cells of a malformed row,
 * the ID is tried first and then every cell as an address. Returns NULL if the person was not in the previous file. */
KnownPerson *known_person_of_row(const RosterRow *row, TextList raw);
/* Records that the row's person has a row for today, if this row applies today. Call it for each usable row. */
void known_person_see(const RosterRow *row);
/* Replaces an unusable row with that person's previous row. Returns false if there is none, or if another row of
 * theirs applies today. */
bool known_row_restore(RosterRow *row, TextList raw);
/* Returns everybody's row from the previous load, sorted by ID. */
RosterRow *known_rows_recall(Loader *l, Text file, size_t *ret_count);
/* Gives rows with the same email address and consecutive periods the ID of the latest row, so that they count as one
 * person. Reorders the rows. */
void known_rows_join(RosterRow *rows, size_t count);
/* Matches the persons with the previous record, and sets their keys and former IDs, and the roster's leavers. */
void known_people_match(Loader *l, Person *persons);
/* Writes the new record to Config.known_people. Call it after the managers are resolved. */
void known_people_save(Loader *l);

/* Finds a person in the previous record by ID or email address, or a leaver by name or former ID. Returns NULL if
 * nobody matches. */
const KnownPerson *known_person_named(const Loader *l, Text written);
