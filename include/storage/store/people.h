/* people.h - absences and the workload of case owners.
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
