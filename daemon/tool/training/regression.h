/* regression.h - binary logistic regression by LIBLINEAR.
 * The library is loaded on first use, not linked: it needs BLAS, and OpenBLAS starts threads and maps tens of megabytes
 * in every process that loads it. */
#pragma once

#include <linear.h>

#include "base/arena.h"

/* Returns NULL, or why the library cannot be used. */
const char *regression_load(Arena *arena) MUST_CHECK;

/* y is 1 or 0; both classes get the same total weight. Writes problem->n weights. */
void regression_fit(const struct problem *problem, double *ret_weights);
