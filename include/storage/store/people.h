/* people.h - absences, the workload of case owners, and changes of email addresses.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "roster/absence.h"
#include "store/connection.h"

/* These load and save the absences that people have entered or calendar feeds have supplied. There are few, so
 * saving replaces all of them. */
int store_absences(Store *store, Arena *arena, Absence **ret_rows) MUST_CHECK;
int store_absences_save(Store *store, AbsenceList all) MUST_CHECK;
int store_absences_version(Store *store, int64_t *ret) MUST_CHECK; /* The version increases with each save. */
/* Finds the next owner after `owner`, in byte order, who has a live, unclosed case. Returns -ENOENT if there is
 * none. */
int store_owner_after(Store *store, Text owner, Arena *arena, Text *ret) MUST_CHECK;
/* Counts the owner's live cases that wait for a call, up to `max`. */
int store_owner_load(Store *store, Text owner, int64_t max, int64_t *ret) MUST_CHECK;

/* The latest change of a person's email address. A person whose address has never changed has none.
 *
 * A team channel has an entry too, because its readers are its address. The key is "channel:NAME", `address` has the
 * keys of its current members, one on each line, and the times are those of the latest departure, or unset. */
typedef struct AddressChange {
        Text key;     /* The result of person_key(), which outlasts a change of the person's ID. */
        Text address; /* The new address; it may be empty. */
        WallTime changed_at;
        /* Page links that were issued before this time have ended. A token counts in minutes, so this is a whole minute
         * after changed_at, and after the links_from of the person's previous change. */
        WallTime links_from;
        bool is_announced; /* The list of their open work has been queued, or none was needed. */
} AddressChange;

typedef struct AddressChanges {
        AddressChange *items; /* Sorted by key. */
        size_t count;
} AddressChanges;

/* The changes are stored as one text, so that a cache can tell cheaply whether it is still current. *ret is absent if
 * there are none. */
int store_address_changes_text(Store *store, Arena *arena, Text *ret) MUST_CHECK;
AddressChanges address_changes_parse(Text text, Arena *arena);

/* Replaces all stored changes. Sorts `all`. */
int store_address_changes_save(Store *store, AddressChanges all) MUST_CHECK;

/* Returns NULL if the person's address has never changed. */
AddressChange *address_changes_find(AddressChanges all, Text key);
