/* territory_filter.h - filters cases by a row of territories.csv. A case stores the territory that its response gave,
 * often a postcode, so the row is turned into the set of the stored territories that belong to it.
 * Owns:    nothing; results are in the arena.
 * Errors:  those of the store.
 * Called:  on a reader connection, inside its transaction. */
#pragma once

#include "roster/people.h"
#include "store/case_scan.h"

/* Returns the pattern of the row that the name is, or is an item of. A row in force now is preferred. It is absent for
 * any other name, and for an item that is a full postcode. */
Text territory_filter_row(const Roster *roster, Text name, WallTime now);
/* Finds the territories for which roster_retained_territory() gives this pattern. The time grows with the number of
 * distinct stored territories. */
int territory_filter_resolve(Store *store, const Roster *roster, Text pattern, WallTime now, Arena *arena,
                             const TerritorySet **ret) MUST_CHECK;
