/* renaming.h - finds and replaces people's IDs in everything that is stored, history included. Free text keeps the old ID. */
#pragma once

#include "store/connection.h"

typedef struct Rename {
        Text from, to;
} Rename;

/* Applies all renames at once, so two people may swap IDs. It sorts the array. Call it inside a transaction. */
int store_people_rename(Store *store, Rename *renames, size_t count, WallTime now) MUST_CHECK;

/* Sets is_mentioned[i] if ids[i] occurs anywhere that a rename would change. `ids` must be sorted. It reads all events. */
int store_people_mark_mentioned(Store *store, const Text *ids, size_t count, bool *is_mentioned) MUST_CHECK;

/* Copies the author of each complaint in these cases from its event, which is renamed, to the fields of its response. */
int store_complaint_authors_refresh(Store *store, int64_t first_case, int64_t last_case, Arena *scratch) MUST_CHECK;
