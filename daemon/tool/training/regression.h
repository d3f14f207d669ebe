/* regression.h - fits a binary logistic regression with LIBLINEAR.
 * The library is loaded on first use, not linked: it needs BLAS, and OpenBLAS starts threads and maps tens of
 * megabytes in every process that loads it. */
#pragma once

#include <linear.h>

#include "base/arena.h"

/* Loads the library. Returns NULL, or an error message. */
const char *regression_library_load(Arena *arena) MUST_CHECK;

/* Fits the regression and stores problem->n weights. Each problem->y is 1 or 0, and both classes get the same total
 * weight. */
void regression_fit(const struct problem *problem, double *ret_weights);
