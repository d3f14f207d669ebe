/* rate_change.h - compares matching cases per response before and after a day.
 * Method:  the score interval for a ratio of Poisson rates, widened by Pearson's estimate of overdispersion.
 * Pure. */
#pragma once

#include "case/case.h"

enum {
        RATE_DAYS_MIN = 7,
        RATE_DAYS_MAX = 90,
};

typedef struct RateCounts {
        int64_t responses; /* 0 means no data; the cases of such a day are ignored. */
        int64_t cases;
        int64_t matching, unclassified; /* Subsets of `cases`. An unclassified case may or may not match. */
} RateCounts;

/* Daily counts, indexed by distance from the day of the change. That day itself is in neither array. */
typedef struct RateSeries {
        RateCounts before[RATE_DAYS_MAX], after[RATE_DAYS_MAX];
} RateSeries;

/* The result of a comparison. All values except RATE_BETTER and RATE_WORSE mean "unclear". */
typedef enum RateFinding {
        RATE_NO_DATA,
        RATE_TOO_EARLY,
        RATE_TOO_FEW,
        RATE_UNCLASSIFIED, /* the unclassified cases could explain the difference */
        RATE_WITHIN_CHANCE,
        RATE_BETTER,
        RATE_WORSE,
        RATE_FINDING_MAX,
} RateFinding;

const char *rate_finding_text(RateFinding finding);

typedef struct RateChange {
        RateFinding finding;
        RateCounts before, after;
        Real low, high; /* 95 % interval of the ratio after / before; high is unknown if it is infinite */
} RateChange;

/* Returns the number of days to compare: the longest period, up to days_max, that has data on both sides of the
 * change. */
int64_t rate_series_comparable_days(const RateSeries *series, int64_t days_max);
RateChange rate_series_compare_before_after(const RateSeries *series, int64_t days);
RateCounts rate_counts_sum(const RateCounts *days, int64_t count);
double rate_per_thousand(RateCounts counts); /* Returns matching cases per 1,000 responses, or NAN without responses. */
