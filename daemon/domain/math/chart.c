#include "math/chart.h"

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

static double sigma_of(ChartLine line, int64_t answers)
{
        return sqrt(line.centre * (line.is_count ? 1 : 1 - line.centre) / (double)answers);
}

static double z_of(ChartLine line, const ChartPoint *point)
{
        return (chart_share(point) - line.centre) / sigma_of(line, point->answers);
}

/* Where nobody was unhappy yet, or everybody, one is assumed who was otherwise: else there would be no spread. */
static ChartLine line_of(const ChartPoint *points, size_t count, bool is_count)
{
        must(count >= 2);
        ChartPoint all = points_sum(points, count);
        all.unhappy = MAX_OF(all.unhappy, INT64_C(1));
        all.unhappy = MIN_OF(all.unhappy, all.answers - 1);
        ChartLine line = { chart_share(&all), .is_count = is_count };
        double ranges = 0;
        for (size_t i = 1; i < count; i++)
                ranges += fabs(z_of(line, &points[i]) - z_of(line, &points[i - 1]));
        line.sigma_z = ranges / (double)(count - 1) / D2;
        return line;
}

ChartLine chart_line(const ChartPoint *points, size_t count)
{
        return line_of(points, count, false);
}

const char *chart_kind(ChartLine line)
{
        if (line.sigma_z > 1)
                return line.is_count ? "Laney u'" : "Laney p'";
        return line.is_count ? "u" : "p";
}

/* Of one answer; times their number it is the square of a distance in sigmas that also holds for a lopsided count. */
static double deviance(double share, ChartLine line)
{
        const double others = line.is_count ? line.centre - share : (1 - share) * log((1 - share) / (1 - line.centre));
        return 2 * (share * log(share / line.centre) + others);
}

double chart_limit(ChartLine line, int64_t answers)
{
        enum {
                HALVINGS = 40
        };
        const double reach = SIGMAS * MAX_OF(line.sigma_z, 1.0);
        double low = line.centre + reach * sigma_of(line, answers), high = 1;
        for (int i = 0; i < HALVINGS && low < high; i++) {
                double middle = (low + high) / 2;
                if ((double)answers * deviance(middle, line) < reach * reach)
                        low = middle;
                else
                        high = middle;
        }
        return MAX_OF(high, 2 / (double)answers); /* two customers are two cases, not a shift */
}

/* Most are far from it, and need no logarithms. */
static bool is_above(ChartLine line, const ChartPoint *p)
{
        return z_of(line, p) > SIGMAS && chart_share(p) > chart_limit(line, p->answers);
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
static void points_gather(TallyList history, int64_t answers, Chart *chart)
{
        ChartPoint p = { 0 };
        for (size_t i = 0; i < history.count && chart->count < COUNT_OF(chart->points); i++) {
                const Tally *t = &history.items[i];
                p = (ChartPoint){ t->day, p.answers > 0 ? p.last_day : t->day, p.answers + t->answers,
                                  p.unhappy + t->unhappy };
                if (p.answers < answers)
                        continue;
                chart->points[chart->count++] = p;
                p = (ChartPoint){ 0 };
        }
}

void chart_make(TallyList history, bool is_count, int64_t at_least, Chart *ret)
{
        ChartPoint usual[CHART_POINTS_MAX];
        size_t count = 0;
        *ret = (Chart){ 0 };
        points_gather(history, MAX_OF(at_least, (int64_t)(is_count ? CHART_COUNT_ANSWERS : CHART_POINT_ANSWERS)), ret);
        ret->has_line = ret->count > CHART_POINTS_LEAST;
        if (!ret->has_line)
                return;
        ret->line = line_of(ret->points + 1, ret->count - 1, is_count);
        const ChartLine far = { ret->line.centre, 1.5 * MAX_OF(ret->line.sigma_z, 1.0),
                                is_count }; /* to leave out what is only just above would narrow it */
        for (size_t i = 1; i < ret->count; i++)
                if (!is_above(far, &ret->points[i]))
                        usual[count++] = ret->points[i];
        if (2 * count >= ret->count) /* else it is they that are usual by now */
                ret->line = line_of(usual, count, is_count);
}

ChartBand chart_band(const double *values, size_t count)
{
        must(count >= 2);
        double sum = values[0], ranges = 0;
        for (size_t i = 1; i < count; i++) {
                sum += values[i];
                ranges += fabs(values[i] - values[i - 1]);
        }
        const double centre = sum / (double)count, reach = SIGMAS * ranges / (double)(count - 1) / D2;
        return (ChartBand){ centre, centre - reach, centre + reach };
}
