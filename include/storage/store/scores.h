/* scores.h - daily histograms of the scores of all responses. They name no customer.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "math/score.h"
#include "store/connection.h"

/* Adds to what is stored; belongs in the transaction that moves the offsets of these responses. */
int store_scores_add(Store *store, const ScoreList *more) MUST_CHECK;

/* The cells of these days, half-open, oldest first. `cell` is a ScoreCell whose texts last until visit returns. */
int store_scores(Store *store, int64_t from, int64_t until, int (*visit)(const void *cell, void *userdata),
                 void *userdata) MUST_CHECK;

/* What is counted for a response that may be corrected, by the keyed hash of its id. -ENOENT */
int store_score_version_find(Store *store, Text mark, Arena *arena, ScoreVersion *ret) MUST_CHECK;
int store_score_version_save(Store *store, const ScoreVersion *version) MUST_CHECK;
/* Deletes at most `limit` of those that were editable until before then. */
int store_score_versions_expire(Store *store, WallTime before, size_t limit) MUST_CHECK;
