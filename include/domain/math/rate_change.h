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
        int64_t responses; /* 0: no data; the cases of such a day are ignored */
        int64_t cases;
        int64_t matching, unclassified; /* of these cases; an unclassified one may or may not match */
} RateCounts;

/* By distance from the day of the change, which itself is in neither. */
typedef struct RateSeries {
        RateCounts before[RATE_DAYS_MAX], after[RATE_DAYS_MAX];
} RateSeries;

/* All but the last two mean "unclear". */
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

/* The longest equal periods, of at most days_max, that lie between the first and the last day with data. */
int64_t rate_series_days(const RateSeries *series, int64_t days_max);
RateChange rate_series_compare(const RateSeries *series, int64_t days);
RateCounts rate_counts_sum(const RateCounts *days, int64_t count);
double rate_per_thousand(RateCounts counts); /* NAN without responses */
