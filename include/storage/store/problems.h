/* problems.h - the current problems that the operators know of.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "store/connection.h"

typedef struct ProblemRow {
        Text name, subject; /* the key; the subject may be empty */
        Text title;
} ProblemRow;

/* Both return whether they have changed anything. */
int store_problem_add(Store *store, const ProblemRow *row) MUST_CHECK;
int store_problem_remove(Store *store, const ProblemRow *row) MUST_CHECK;
int store_problems(Store *store, Arena *arena, ProblemRow **ret_rows) MUST_CHECK;

int store_operators_notified_at(Store *store, WallTime *ret) MUST_CHECK; /* the last time; unset: never */
