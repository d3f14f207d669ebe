/* scores.h - daily histograms of the scores of all responses. They name no customer.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "math/field_score.h"
#include "store/connection.h"

/* Adds to the stored histograms. Call it in the transaction that advances the offsets of these responses. */
int store_scores_add(Store *store, const ScoreList *more) MUST_CHECK;

/* Visits a ScoreCell for each cell of this half-open range of days, oldest first. Its texts are valid until visit
 * returns. */
int store_scores(Store *store, int64_t from, int64_t until, int (*visit)(const void *cell, void *userdata),
                 void *userdata) MUST_CHECK;

/* Like store_scores(), but visits each FieldScore of one field that counts a response. `field` is not filled in.
 * Without `with_cell`, neither are the source, unit and owner, which makes the scan faster. */
int store_field_scores(Store *store, Text field, int64_t from, int64_t until, bool with_cell,
                       int (*visit)(const void *row, void *userdata), void *userdata) MUST_CHECK;

/* Loads the scores that were counted for an editable response, by the keyed hash of its ID. Returns -ENOENT if there
 * are none. */
int store_score_version_find(Store *store, Text mark, Arena *arena, ScoreVersion *ret) MUST_CHECK;
int store_score_version_save(Store *store, const ScoreVersion *version) MUST_CHECK;
/* Deletes at most `limit` versions whose editing period ended before that time. */
int store_score_versions_expire(Store *store, WallTime before, size_t limit) MUST_CHECK;

/* Lists up to `limit` score versions whose mark sorts after `after`, in order, and returns their count. */
int store_score_versions_after(Store *store, Text after, size_t limit, Arena *arena, ScoreVersion **ret_rows) MUST_CHECK;
int store_score_version_territory_replace(Store *store, Text mark, Text territory) MUST_CHECK;

/* Finds the first day with scores, from that day on. *ret is INT64_MAX if there is none. */
int store_score_day_from(Store *store, int64_t day, int64_t *ret) MUST_CHECK;
/* Deletes the stored cell, and adds its counts to the cell that differs from it only in the territory. */
int store_score_cell_move(Store *store, const ScoreCell *cell, Text territory) MUST_CHECK;

/* The hashed IDs that one transaction has counted: see classify/recent_ids.h. */
typedef struct CountedIds {
        int64_t position; /* how many entries had ever been stored, including these */
        Text entries;
        int64_t entry_bytes; /* the size of each */
} CountedIds;

/* Appends the entries as one row, and deletes the rows that have none of the newest `kept` entries. */
int store_counted_ids_add(Store *store, Text entries, size_t entry_bytes, int64_t kept) MUST_CHECK;
/* Lists the rows after that position, oldest first, and returns their count. It also works outside a transaction. */
int store_counted_ids(Store *store, int64_t after, Arena *arena, CountedIds **ret_rows) MUST_CHECK;
