#include "math/score.h"

#include <math.h>

static double clamp(double x, double low, double high)
{
        return x < low ? low : x > high ? high : x;
}

double score_fraction(double value, double scale_min, double scale_max)
{
        const double fraction = (value - scale_min) / (scale_max - scale_min);
        return fraction > 1e-9 ? MIN_OF(fraction, 1.0) : 0;
}

int score_bucket(double fraction)
{
        return (int)(10 * fraction + 0.5);
}

void score_add_fraction(ScoreHistogram *h, double fraction, int times)
{
        h->buckets[score_bucket(fraction)] += times;
        h->sum += times * fraction;
        h->squares += times * fraction * fraction;
}

void score_add(ScoreHistogram *h, double value, double scale_min, double scale_max)
{
        score_add_fraction(h, score_fraction(value, scale_min, scale_max), 1);
}

void score_counts_add(ScoreCounts *to, const ScoreCounts *more)
{
        to->responses += more->responses;
        for (ScoreKind kind = 0; kind < SCORE_KIND_MAX; kind++) {
                for (int i = 0; i < SCORE_BUCKETS; i++)
                        to->of[kind].buckets[i] += more->of[kind].buckets[i];
                to->of[kind].sum += more->of[kind].sum;
                to->of[kind].squares += more->of[kind].squares;
        }
}

void score_counts_subtract(ScoreCounts *from, const ScoreCounts *part)
{
        from->responses -= MIN_OF(from->responses, part->responses);
        for (ScoreKind kind = 0; kind < SCORE_KIND_MAX; kind++) {
                ScoreHistogram *h = &from->of[kind];
                for (int i = 0; i < SCORE_BUCKETS; i++)
                        h->buckets[i] -= MIN_OF(h->buckets[i], part->of[kind].buckets[i]);
                h->sum = fmax(h->sum - part->of[kind].sum, 0);
                h->squares = fmax(h->squares - part->of[kind].squares, 0);
        }
}

int64_t score_count(const ScoreHistogram *h, int from_bucket, int until_bucket)
{
        int64_t count = 0;
        for (int i = from_bucket; i < until_bucket; i++)
                count += h->buckets[i];
        return count;
}

/* The interval is the adjusted Wald interval: three imaginary responses (3/4 promoter, 3/2 passive, 3/4 detractor) keep it
 * from collapsing to a point when a few customers all agree. */
Estimate score_nps(const ScoreHistogram *h)
{
        const int64_t n = score_count(h, 0, SCORE_BUCKETS);
        if (n == 0)
                return (Estimate){ 0, NAN, NAN, NAN };
        const double promoters = (double)score_count(h, SCORE_PROMOTER, SCORE_BUCKETS);
        const double detractors = (double)score_count(h, 0, SCORE_PASSIVE);
        const double size = (double)n + 3, centre = (promoters - detractors) / size;
        const double margin = NORMAL_95 * sqrt(((promoters + detractors + 1.5) / size - centre * centre) / size);
        return (Estimate){ n, 100 * (promoters - detractors) / (double)n, 100 * clamp(centre - margin, -1, 1),
                           100 * clamp(centre + margin, -1, 1) };
}

Estimate score_satisfied_percent(const ScoreHistogram *h)
{
        const Estimate e =
                estimate_share(score_count(h, SCORE_SATISFIED, SCORE_BUCKETS), score_count(h, 0, SCORE_BUCKETS));
        return (Estimate){ e.n, 100 * e.value, 100 * e.low, 100 * e.high };
}

Estimate score_mean(const ScoreHistogram *h, double scale_min, double scale_max)
{
        const Estimate e = estimate_mean((Moments){ score_count(h, 0, SCORE_BUCKETS), h->sum, h->squares });
        const double width = scale_max - scale_min;
        return (Estimate){ e.n, scale_min + width * e.value, scale_min + width * clamp(e.low, 0, 1),
                           scale_min + width * clamp(e.high, 0, 1) };
}
