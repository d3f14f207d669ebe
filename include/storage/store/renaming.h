/* renaming.h - replaces people's IDs in everything that is stored, history included. Free text keeps the old ID. */
#pragma once

#include "store/connection.h"

typedef struct Rename {
        Text from, to;
} Rename;

/* Applies all renames at once, so two people may swap IDs. It sorts the array. Call it inside a transaction. */
int store_people_rename(Store *store, Rename *renames, size_t count, WallTime now) MUST_CHECK;

/* Copies the author of each complaint in these cases from its event, which is renamed, to the fields of its response. */
int store_complaint_authors_refresh(Store *store, int64_t first_case, int64_t last_case, Arena *scratch) MUST_CHECK;
