/* estimate.h - a number from so many cases, with the interval in which the truth lies 95 times in 100.
 * Owns:    nothing. Pure.
 * Source:  E. B. Wilson, JASA 22 (1927) 209; Kaplan and Meier, JASA 53 (1958) 457; Brookmeyer and Crowley, Biometrics 38
 *          (1982) 29; Abramowitz and Stegun, 26.7.3 to 26.7.5, for Student's t. */
#pragma once

#include <stdbool.h>
#include <stdint.h>

#define NORMAL_95 1.959963984540054

/* What cannot be said is NAN. */
typedef struct Estimate {
        int64_t n;
        double value, low, high;
} Estimate;

Estimate estimate_share(int64_t part, int64_t all); /* Wilson's */

/* "up" or "down" if the interval of the difference (Newcombe's) excludes zero, otherwise "unclear". */
const char *estimate_trend(Estimate before, Estimate after);

/* The log-likelihood ratio for "the two shares differ" (half the G statistic). Chance exceeds x with a probability under e^-x. */
double estimate_surprise(int64_t part, int64_t all, int64_t other_part, int64_t other_all);

/* All zeros: of nothing. */
typedef struct Moments {
        int64_t n;
        double sum, squares;
} Moments;

static inline void moments_add(Moments *m, double x)
{
        m->n++;
        m->sum += x;
        m->squares += x * x;
}
static inline void moments_join(Moments *m, Moments more)
{
        *m = (Moments){ m->n + more.n, m->sum + more.sum, m->squares + more.squares };
}
double moments_variance(Moments m); /* of a sample: by n - 1 */
double student_95(int64_t degrees);
Estimate estimate_mean(Moments m);
Estimate estimate_sum(Moments m); /* n times the mean, and its interval */

/* The median of waits of which some have not ended. All n are added, the shortest first, and of equal ones those first
 * that have ended. */
typedef struct Survival {
        int64_t at_risk;
        double time, waiting, greenwood; /* when the last one ended, the share that waits longer, the sum for its variance */
        Estimate median;
} Survival;

Survival survival_of(int64_t n);
void survival_add(Survival *s, double time, bool has_ended);
Estimate survival_median(Survival s);
