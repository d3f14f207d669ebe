#include "core/chart.h"

#include <math.h>

static const double SIGMAS = 3;
static const double D2 = 1.128; /* the mean range of two draws from a bell curve, in sigmas */

double chart_share(const ChartPoint *point)
{
        return (double)point->unhappy / (double)point->answers;
}

static ChartPoint points_sum(const ChartPoint *points, size_t count)
{
        ChartPoint sum = { 0 };
        for (size_t i = 0; i < count; i++) {
                sum.answers += points[i].answers;
                sum.unhappy += points[i].unhappy;
        }
        return sum;
}

static double sigma_of(double share, int64_t answers)
{
        return sqrt(share * (1 - share) / (double)answers);
}

static double z_of(double centre, const ChartPoint *point)
{
        return (chart_share(point) - centre) / sigma_of(centre, point->answers);
}

/* Where nobody was unhappy yet, or everybody, one is assumed who was otherwise: else there would be no spread. */
ChartLine chart_line(const ChartPoint *points, size_t count)
{
        must(count >= 2);
        ChartPoint all = points_sum(points, count);
        all.unhappy = MAX_OF(all.unhappy, INT64_C(1));
        all.unhappy = MIN_OF(all.unhappy, all.answers - 1);
        double centre = chart_share(&all), ranges = 0;
        for (size_t i = 1; i < count; i++)
                ranges += fabs(z_of(centre, &points[i]) - z_of(centre, &points[i - 1]));
        return (ChartLine){ centre, ranges / (double)(count - 1) / D2 };
}

/* Of one answer; times their number it is the square of a distance in sigmas that also holds for a lopsided count. */
static double deviance(double share, double centre)
{
        return 2 * (share * log(share / centre) + (1 - share) * log((1 - share) / (1 - centre)));
}

double chart_limit(ChartLine line, int64_t answers)
{
        enum {
                HALVINGS = 20
        };
        const double reach = SIGMAS * MAX_OF(line.sigma_z, 1.0);
        double low = line.centre + reach * sigma_of(line.centre, answers), high = 1;
        for (int i = 0; i < HALVINGS && low < high; i++) {
                double middle = (low + high) / 2;
                if ((double)answers * deviance(middle, line.centre) < reach * reach)
                        low = middle;
                else
                        high = middle;
        }
        return MAX_OF(high, 2 / (double)answers); /* two customers are two cases, not a shift */
}

/* Most are far from it, and need no logarithms. */
static bool is_above(ChartLine line, const ChartPoint *p)
{
        return z_of(line.centre, p) > SIGMAS && chart_share(p) > chart_limit(line, p->answers);
}

bool chart_is_above(const Chart *chart, size_t point)
{
        return chart->has_line && is_above(chart->line, &chart->points[point]);
}

bool chart_is_back(const Chart *chart)
{
        const ChartPoint newest = points_sum(chart->points, 3);
        return chart->has_line && chart_share(&newest) <= chart->line.centre;
}

/* Back from the newest day, so that a bad one is seen the day after. */
static void points_gather(TallyList history, Chart *chart)
{
        ChartPoint p = { 0 };
        for (size_t i = 0; i < history.count && chart->count < COUNT_OF(chart->points); i++) {
                const Tally *t = &history.items[i];
                p = (ChartPoint){ t->day, p.answers > 0 ? p.last_day : t->day, p.answers + t->answers,
                                  p.unhappy + t->unhappy };
                if (p.answers < CHART_POINT_ANSWERS)
                        continue;
                chart->points[chart->count++] = p;
                p = (ChartPoint){ 0 };
        }
}

void chart_make(TallyList history, Chart *ret)
{
        ChartPoint usual[CHART_POINTS_MAX];
        size_t count = 0;
        *ret = (Chart){ 0 };
        points_gather(history, ret);
        ret->has_line = ret->count > CHART_POINTS_LEAST;
        if (!ret->has_line)
                return;
        ret->line = chart_line(ret->points + 1, ret->count - 1);
        const ChartLine far = {
                ret->line.centre, 1.5 * MAX_OF(ret->line.sigma_z, 1.0)
        }; /* to leave out what is only just above would narrow it */
        for (size_t i = 1; i < ret->count; i++)
                if (!is_above(far, &ret->points[i]))
                        usual[count++] = ret->points[i];
        if (2 * count >= ret->count) /* else it is they that are usual by now */
                ret->line = chart_line(usual, count);
}
