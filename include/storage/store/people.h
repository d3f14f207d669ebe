/* people.h - absences and the workload of case owners.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "roster/absence.h"
#include "store/connection.h"

/* Those that were told, or that feeds have said. They are few, and are written all at once. */
int store_absences(Store *store, Arena *arena, Absence **ret_rows) MUST_CHECK;
int store_absences_save(Store *store, AbsenceList all) MUST_CHECK;
int store_absences_version(Store *store, int64_t *ret) MUST_CHECK; /* one more each time that they are saved */
/* The next, in byte order, who has a live case that is not closed. -ENOENT */
int store_owner_after(Store *store, Text owner, Arena *arena, Text *ret) MUST_CHECK;
/* How many of their live cases wait for a call; counts no further than max. */
int store_owner_load(Store *store, Text owner, int64_t max, int64_t *ret) MUST_CHECK;
