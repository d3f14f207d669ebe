#include "math/estimate.h"

#include <math.h>

static Estimate nothing_of(int64_t n)
{
        return (Estimate){ n, NAN, NAN, NAN };
}

Estimate estimate_share(int64_t part, int64_t all)
{
        if (all == 0)
                return nothing_of(0);
        const double n = (double)all, p = (double)part / n, z2 = NORMAL_95 * NORMAL_95;
        const double centre = (n * p + z2 / 2) / (n + z2), half = NORMAL_95 * sqrt(n * p * (1 - p) + z2 / 4) / (n + z2);
        return (Estimate){ all, p, part == 0 ? 0 : centre - half, part == all ? 1 : centre + half };
}

/* ---- means ------------------------------------------------------------------------------------------------------ */

double moments_variance(Moments m)
{
        if (m.n < 2)
                return NAN;
        double spread = m.squares - m.sum * m.sum / (double)m.n;
        return spread > m.squares * 1e-13 ? spread / (double)(m.n - 1) : 0; /* less is what rounding leaves */
}

/* How likely it is to lie between -t and t. */
static double student_within(double t, int64_t degrees)
{
        const double tangent = t / sqrt((double)degrees), cosine2 = 1 / (1 + tangent * tangent);
        double sum = 0, term = 1;
        for (int64_t k = 2 + degrees % 2; k <= degrees; k += 2) {
                sum += term;
                term *= cosine2 * (double)(k - 1) / (double)k;
        }
        return degrees % 2 == 0 ? tangent * sqrt(cosine2) * sum : (atan(tangent) + tangent * cosine2 * sum) * M_2_PI;
}

/* The series is right to 1e-12 from 300 degrees on; below, the secant method begins with it. */
double student_95(int64_t degrees)
{
        if (degrees < 1)
                return NAN;
        const double z = NORMAL_95, s = z * z, n = (double)degrees;
        const double g1 = (s + 1) / 4, g2 = ((5 * s + 16) * s + 3) / 96, g3 = (((3 * s + 19) * s + 17) * s - 15) / 384,
                     g4 = ((((79 * s + 776) * s + 1482) * s - 1920) * s - 945) / 92160;
        double t = z * (1 + (g1 + (g2 + (g3 + g4 / n) / n) / n) / n);
        if (degrees >= 300)
                return t;
        double step = 1e-3, off_before = student_within(t - step, degrees) - 0.95;
        for (int i = 0; i < 20 && fabs(step) > 1e-10; i++) {
                double off = student_within(t, degrees) - 0.95;
                step *= off / (off_before - off);
                off_before = off;
                t += step;
        }
        return t;
}

Estimate estimate_sum(Moments m)
{
        const double half = student_95(m.n - 1) * sqrt(moments_variance(m) * (double)m.n);
        return m.n == 0 ? nothing_of(0) : (Estimate){ m.n, m.sum, m.sum - half, m.sum + half };
}

Estimate estimate_mean(Moments m)
{
        const Estimate sum = estimate_sum(m);
        const double n = (double)m.n;
        return m.n == 0 ? sum : (Estimate){ m.n, sum.value / n, sum.low / n, sum.high / n };
}

/* ---- medians ---------------------------------------------------------------------------------------------------- */

Survival survival_of(int64_t n)
{
        return (Survival){ .at_risk = n, .waiting = 1, .median = nothing_of(n) };
}

/* When all that ended at s->time are in it. Exactly a half is reached, however the product was rounded. */
static void survival_look(Survival *s)
{
        const double half = 0.5 + 1e-10, above = s->waiting - half;
        if (above > 0 && above * above > 4 * s->greenwood) /* far from it, and no root is needed */
                return;
        const double error = NORMAL_95 * s->waiting * sqrt(s->greenwood);
        if (isnan(s->median.low) && s->waiting - error <= half)
                s->median.low = s->time;
        if (isnan(s->median.value) && s->waiting <= half)
                s->median.value = s->time;
        if (isnan(s->median.high) && s->waiting + error <= half)
                s->median.high = s->time;
}

void survival_add(Survival *s, double time, bool has_ended)
{
        const double n = (double)s->at_risk--;
        if (!has_ended || !isnan(s->median.high))
                return;
        if (time > s->time)
                survival_look(s);
        s->time = time;
        s->waiting *= (n - 1) / n;
        s->greenwood += n > 1 ? 1 / (n * (n - 1)) : 0;
}

Estimate survival_median(Survival s)
{
        survival_look(&s);
        return s.median;
}

static bool is_clearly_above(Estimate a, Estimate b)
{
        return a.value - b.value > hypot(a.value - a.low, b.high - b.value);
}

const char *estimate_trend(Estimate before, Estimate after)
{
        return is_clearly_above(after, before) ? "up" : is_clearly_above(before, after) ? "down" : "unclear";
}

static double share_likelihood(int64_t part, int64_t all)
{
        const double share = part > 0 && part < all ? (double)part / (double)all : 0;
        return share > 0 ? (double)all * (share * log(share) + (1 - share) * log(1 - share)) : 0;
}

double estimate_surprise(int64_t part, int64_t all, int64_t other_part, int64_t other_all)
{
        return share_likelihood(part, all) + share_likelihood(other_part, other_all) -
               share_likelihood(part + other_part, all + other_all);
}
