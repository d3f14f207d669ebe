#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>

#include "math/rate_change.h"

enum {
        RUNS = 1000
};

static RateSeries series_of(RateCounts before, RateCounts after)
{
        RateSeries series;
        for (int i = 0; i < RATE_DAYS_MAX; i++) {
                series.before[i] = before;
                series.after[i] = after;
        }
        return series;
}

static RateFinding finding_of(RateCounts before, RateCounts after, int64_t days)
{
        const RateSeries series = series_of(before, after);
        return rate_series_compare_before_after(&series, days).finding;
}

/* The bounds are the ratios at which test_poisson_2indep(method="score") of statsmodels gives p = 0.05. */
static void steady_series_get_the_poisson_score_interval(void **state UNUSED)
{
        const RateSeries series = series_of((RateCounts){ 100, 9, 4 }, (RateCounts){ 120, 9, 2 });
        const RateChange change = rate_series_compare_before_after(&series, 10);
        assert_int_equal(change.finding, RATE_BETTER);
        assert_true(fabs(change.low.number - 0.2451257959) < 1e-9 && fabs(change.high.number - 0.7082531256) < 1e-9);
        assert_true(fabs(rate_per_thousand(change.before) - 40) < 1e-9);
}

static void zero_counts_are_compared_too(void **state UNUSED)
{
        const RateCounts none = { 100, 1, 0 }, one = { 100, 1, 1 };
        RateSeries series = series_of(none, one);
        assert_int_equal(finding_of(one, none, 7), RATE_BETTER);
        assert_int_equal(finding_of(none, one, 7), RATE_WORSE);
        assert_int_equal(finding_of(none, none, 90), RATE_TOO_FEW);
        assert_false(rate_series_compare_before_after(&series, 7).high.is_known);
        series.after[0] = series.after[1] = none;
        assert_int_equal(rate_series_compare_before_after(&series, 7).finding, RATE_TOO_FEW);
}

static void days_without_responses_are_no_data(void **state UNUSED)
{
        RateSeries series = series_of((RateCounts){ 100, 3, 3 }, (RateCounts){ 100, 3, 3 });
        for (int i = 0; i < RATE_DAYS_MAX; i++)
                series.before[i].responses = i % 2 == 0 && i < 41 ? 100 : 0;
        const RateChange change =
                rate_series_compare_before_after(&series, rate_series_comparable_days(&series, RATE_DAYS_MAX));
        assert_int_equal(rate_series_comparable_days(&series, RATE_DAYS_MAX), 41);
        assert_int_equal(change.finding, RATE_WITHIN_CHANCE);
        assert_true(change.before.matching == 63 && change.after.matching == 123);
        assert_int_equal(finding_of((RateCounts){ 100, 3, 3 }, (RateCounts){ 0 }, 30), RATE_NO_DATA);
        assert_int_equal(finding_of((RateCounts){ 100, 9, 9 }, (RateCounts){ 100 }, RATE_DAYS_MIN - 1), RATE_NO_DATA);
}

static void unclassified_cases_fake_no_change(void **state UNUSED)
{
        const RateCounts usual = { 100, 12, 4, 2 }, backlog = { 100, 12, 2, 7 }, fewer = { 100, 10, 2, 2 };
        assert_int_equal(finding_of(usual, backlog, 60), RATE_UNCLASSIFIED);
        assert_int_equal(finding_of(backlog, usual, 60), RATE_UNCLASSIFIED);
        assert_int_equal(finding_of(usual, fewer, 60), RATE_BETTER);
        assert_int_equal(finding_of(fewer, usual, 60), RATE_WORSE);
}

typedef struct Simulation {
        const char *name;
        int days, responses;
        double share, unclassified;
        double spread; /* of the logarithm of the share, between spells ... */
        int spell;     /* ... of so many days */
} Simulation;

static void days_simulate(const Simulation *s, double factor, unsigned short seed[3], RateCounts *days)
{
        const int phase = (int)(erand48(seed) * s->spell);
        double share = 0;
        for (int i = 0; i < s->days; i++) {
                if (i == 0 || (i + phase) % s->spell == 0)
                        share = factor * s->share *
                                exp(s->spread * sqrt(-2 * log(1 - erand48(seed))) * cos(2 * M_PI * erand48(seed)));
                days[i] = (RateCounts){ i % 7 < 5 ? s->responses : s->responses / 4 };
                for (int64_t k = 0; k < days[i].responses; k++) {
                        const double luck = erand48(seed);
                        const bool is_case = luck < share + 0.05,
                                   is_unclassified = is_case && erand48(seed) < s->unclassified;
                        days[i].cases += is_case;
                        days[i].unclassified += is_unclassified;
                        days[i].matching += luck < share && !is_unclassified;
                }
        }
}

static int verdicts_count(const Simulation *s, double factor)
{
        unsigned short seed[3] = { 1, 2, 3 };
        RateSeries series = { 0 };
        int verdicts = 0;
        for (int run = 0; run < RUNS; run++) {
                days_simulate(s, 1, seed, series.before);
                days_simulate(s, factor, seed, series.after);
                verdicts += rate_series_compare_before_after(&series, s->days).finding >= RATE_BETTER;
        }
        printf("%s, rate times %.1f: %.1f %% get a verdict\n", s->name, factor, 100.0 * verdicts / RUNS);
        return verdicts;
}

static void about_one_in_twenty_unchanged_series_gets_a_verdict(void **state UNUSED)
{
        static const Simulation SIMULATIONS[] = {
                { "steady", 90, 50, 0.03, 0, 0, 1 },      { "two weeks", 14, 200, 0.03, 0, 0, 1 },
                { "rare", 90, 20, 0.01, 0, 0, 1 },        { "a quarter unclassified", 90, 50, 0.03, 0.25, 0, 1 },
                { "bad days", 90, 100, 0.03, 0, 0.8, 1 }, { "bad spells of four days", 90, 100, 0.03, 0, 0.5, 4 },
        };
        for (size_t i = 0; i < COUNT_OF(SIMULATIONS); i++)
                assert_in_range(verdicts_count(&SIMULATIONS[i], 1), RUNS * 2 / 100, RUNS * 8 / 100);
        assert_in_range(verdicts_count(&SIMULATIONS[0], 0.5), RUNS * 9 / 10, RUNS);
}

int main(void)
{
        const struct CMUnitTest tests[] = {
                cmocka_unit_test(steady_series_get_the_poisson_score_interval),
                cmocka_unit_test(zero_counts_are_compared_too),
                cmocka_unit_test(days_without_responses_are_no_data),
                cmocka_unit_test(unclassified_cases_fake_no_change),
                cmocka_unit_test(about_one_in_twenty_unchanged_series_gets_a_verdict),
        };
        return cmocka_run_group_tests(tests, NULL, NULL);
}
