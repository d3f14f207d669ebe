/* problems.h - the problems and hints that the operators know of; see outbox/problem_log.h.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "store/connection.h"

typedef struct ProblemRow {
        Text name, subject, item; /* These are the key. The subject and the item, such as a channel's recipient, may be empty. */
        Text kind;                /* the subject's kind: "source", "channel", "host" or "person" */
        Text detail;
        /* For a hint: the affected records per week when the operators were notified. For a channel's problem: 1 if it
         * has replaced the problems of single recipients. */
        int32_t level;
        WallTime since, notified_at;
        WallTime ended_at; /* unset: it is open */
} ProblemRow;

int store_problem_save(Store *store, const ProblemRow *row) MUST_CHECK;
int store_problem_load(Store *store, const ProblemRow *key, Arena *arena, ProblemRow *ret) MUST_CHECK; /* -ENOENT */
int store_problems(Store *store, Arena *arena, ProblemRow **ret_rows) MUST_CHECK; /* the open ones, oldest first */
int store_problems_trim(Store *store, WallTime ended_before) MUST_CHECK;
