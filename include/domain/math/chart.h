/* chart.h - is a share higher than chance explains? Laney's p' chart: the limits of a p chart, widened by how much the points
 * really differ from one to the next, so that large counts raise no alarm at every ripple. Likewise u' for counts,
 * and XmR for what is measured.
 * Owns:    nothing. Pure.
 * Source:  D. B. Laney, Improved control charts for attributes, Quality Engineering 14 (2002) 531-537;
 *          D. C. Montgomery, Introduction to Statistical Quality Control, chapters 6 and 7. */
#pragma once

#include "math/tally.h"

enum {
        CHART_POINT_ANSWERS = 20, /* days are taken together until a point has so many */
        CHART_COUNT_ANSWERS = 100, /* likewise for one cause, which is rarer */
        CHART_CAUSE_DAYS = 7,     /* a cause is known at the close: so long a day waits before it is judged */
        CHART_POINTS_LEAST = 15,  /* before the one that is judged */
        CHART_POINTS_MAX = 60,
        CHART_FALSE_ALARM_POINTS = 40, /* of XmR, where what is measured is as lopsided as waits are */
        CHART_FALSE_ALARM_DAYS = 150 /* while nothing changes, fewer than one in so many: tests/unit/test_chart.c */
};

typedef struct ChartPoint {
        int64_t first_day, last_day;
        int64_t answers, unhappy;
} ChartPoint;

double chart_share(const ChartPoint *point);

typedef struct ChartLine {
        double centre;  /* the usual share */
        double sigma_z; /* how much more the points differ than by chance alone */
        bool is_count;  /* u: cases for each answer, spread as Poisson has it */
} ChartLine;

/* As Laney has it, of two points or more in their order. */
ChartLine chart_line(const ChartPoint *points, size_t count);

/* The upper limit for a point of so many answers: three sigma. Never narrower than a p chart's, and wider where unhappy answers
 * are too few for a bell curve. */
double chart_limit(ChartLine line, int64_t answers);

typedef struct Chart {
        ChartPoint points[1 + CHART_POINTS_MAX]; /* the newest first */
        size_t count;
        bool has_line;  /* there are enough of them */
        ChartLine line; /* of all but the newest, and those far above it */
} Chart;

void chart_make(TallyList history, bool is_count, int64_t at_least, Chart *ret); /* answers in a point, if that is more */
const char *chart_kind(ChartLine line); /* "p", "u", or Laney's where the points differ more than by chance */
bool chart_is_above(const Chart *chart, size_t point);
bool chart_is_back(const Chart *chart); /* the newest three together are not above the centre */

/* XmR, of two values or more in their order. */
typedef struct ChartBand {
        double centre, low, high;
} ChartBand;

ChartBand chart_band(const double *values, size_t count);
