/* improvement.h - the cases that match an improvement: how their rate has changed, and what they cost.
 * Errors:  those of the store and of figures_make().
 * Called:  on a reader connection, since months of cases are read. */
#pragma once

#include "math/rate_change.h"
#include "stats/figures.h"
#include "store/improvements.h"

typedef struct ImprovementEffect {
        int64_t days;        /* in each of the two periods; the day of completion is in neither */
        bool is_preliminary; /* the period after completion is still running */
        RateChange own;
        RateChange others; /* the change in the other units, over the same days */
} ImprovementEffect;

/* Compares the rates before and after a completed improvement, using the days before today. */
int improvement_effect(Store *store, const Config *config, const Improvement *m, WallTime now,
                       ImprovementEffect *ret) MUST_CHECK;
/* Computes the figures for those of the query's cases that match the improvement. */
int improvement_figures(Store *store, const Config *config, const Improvement *m, FigureQuery query,
                        Figures *ret) MUST_CHECK;
