#include "math/rate_change.h"

#include <math.h>

#include "math/estimate.h"

enum {
        /* The number of blocks in a period. Incidents last for days, so single days would hide overdispersion. */
        BLOCKS = 12,
        MATCHING_MIN = 6 /* With fewer cases, no difference can be significant at the 5 % level. */
};

static const char *const rate_finding_texts[RATE_FINDING_MAX] = { "no-data",      "too-early",     "too-few",
                                                                  "unclassified", "within-chance", "better",
                                                                  "worse" };
DEFINE_TEXT(RateFinding, rate_finding)

double rate_per_thousand(RateCounts counts)
{
        return counts.responses > 0 ? 1000 * (double)counts.matching / (double)counts.responses : NAN;
}

static int64_t history_span_days(const RateCounts *days)
{
        int64_t count = RATE_DAYS_MAX;
        while (count > 0 && days[count - 1].responses <= 0)
                count--;
        return count;
}

int64_t rate_series_comparable_days(const RateSeries *series, int64_t days_max)
{
        const int64_t before = history_span_days(series->before), after = history_span_days(series->after);
        const int64_t history = MIN_OF(before, after);
        return days_max < 0 ? 0 : MIN_OF(history, days_max);
}

RateCounts rate_counts_sum(const RateCounts *days, int64_t count)
{
        RateCounts sum = { 0 };
        for (const RateCounts *day = days; day < days + count; day++)
                if (day->responses > 0)
                        sum = (RateCounts){ sum.responses + day->responses, sum.cases + day->cases,
                                            sum.matching + day->matching, sum.unclassified + day->unclassified };
        return sum;
}

/* Adds a period's squared Pearson residuals and degrees of freedom, by blocks of days. A period without matching
 * cases is skipped, because it says nothing about their spread. */
static void residuals_add(const RateCounts *days, int64_t count, double *squares, int64_t *degrees)
{
        const RateCounts all = rate_counts_sum(days, count);
        const int64_t step = MAX_OF(count / BLOCKS, INT64_C(1));
        if (all.matching == 0)
                return;
        for (int64_t first = 0; first < count; first += step) {
                const RateCounts block = rate_counts_sum(days + first, MIN_OF(step, count - first));
                const double expected = (double)all.matching * (double)block.responses / (double)all.responses;
                if (block.responses == 0)
                        continue;
                *squares += pow((double)block.matching - expected, 2) / expected;
                ++*degrees;
        }
        --*degrees;
}

/* Returns the squared critical value of the quasi-Poisson test, but never less than the Poisson test's. */
static double critical_value_squared(const RateSeries *series, int64_t days)
{
        double squares = 0;
        int64_t degrees = 0;
        residuals_add(series->before, days, &squares, &degrees);
        residuals_add(series->after, days, &squares, &degrees);
        return fmax(NORMAL_95 * NORMAL_95, degrees > 0 ? pow(student_95(degrees), 2) * squares / (double)degrees : 0);
}

/* Returns the upper confidence bound of the ratio of the rates, period / reference, with `more` matching cases added
 * to the period. The bound is the larger root of the score test, which is quadratic in the ratio. It is infinite if
 * the reference has no matching case. */
static double ratio_upper_bound(RateCounts period, double more, RateCounts reference, double critical)
{
        const double x = (double)period.matching + more, y = (double)reference.matching;
        const double spread = critical * (x + y), root = sqrt(spread * (spread + 4 * x * y));
        const double exposure = (double)reference.responses / (double)period.responses;
        return y > 0 ? exposure * (2 * x * y + spread + root) / (2 * y * y) : INFINITY;
}

/* Returns whether the period's rate is still significantly lower if its surplus of unclassified cases matches as
 * often as the reference's classified cases do. */
static bool is_lower_despite_unclassified(RateCounts period, RateCounts reference, double critical)
{
        const double usual = (double)reference.unclassified * (double)period.responses / (double)reference.responses;
        const double share = (double)reference.matching / (double)(reference.cases - reference.unclassified);
        return ratio_upper_bound(period, share * fmax((double)period.unclassified - usual, 0), reference, critical) < 1;
}

RateChange rate_series_compare_before_after(const RateSeries *series, int64_t days)
{
        RateChange c = { RATE_NO_DATA, rate_counts_sum(series->before, days), rate_counts_sum(series->after, days) };
        if (days < RATE_DAYS_MIN || c.before.responses == 0 || c.after.responses == 0)
                return (RateChange){ RATE_NO_DATA };
        if (c.before.matching + c.after.matching < MATCHING_MIN) {
                c.finding = RATE_TOO_FEW;
                return c;
        }
        const double critical = critical_value_squared(series, days);
        const double low = 1 / ratio_upper_bound(c.before, 0, c.after, critical);
        const double high = ratio_upper_bound(c.after, 0, c.before, critical);
        c.low = (Real){ low, true };
        c.high = isfinite(high) ? (Real){ high, true } : (Real){ 0 };
        if (high < 1)
                c.finding =
                        is_lower_despite_unclassified(c.after, c.before, critical) ? RATE_BETTER : RATE_UNCLASSIFIED;
        else if (low > 1)
                c.finding = is_lower_despite_unclassified(c.before, c.after, critical) ? RATE_WORSE : RATE_UNCLASSIFIED;
        else
                c.finding = RATE_WITHIN_CHANCE;
        return c;
}
