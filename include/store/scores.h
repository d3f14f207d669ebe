/* scores.h - daily histograms of the scores of all responses. They name no customer.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "core/score.h"
#include "store/connection.h"

/* Adds to what is stored; belongs in the transaction that moves the offsets of these responses. */
int store_scores_add(Store *store, const ScoreList *more) MUST_CHECK;

/* The cells of these days, half-open, oldest first. `cell` is a ScoreCell whose texts last until visit returns. */
int store_scores(Store *store, int64_t from, int64_t until, int (*visit)(const void *cell, void *userdata),
                 void *userdata) MUST_CHECK;
