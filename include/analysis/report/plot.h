/* plot.h - a plot is data in an answer; on a page, {NAME:plot} makes plain SVG of it, with its table one click away.
 * Owns:    nothing. Pure. */
#pragma once

#include "render/plot_html.h"
#include "stats/quantity.h"

typedef struct PlotPoint {
        Text label;
        double value;     /* NAN: too few to say */
        double low, high; /* an interval, or control limits; both the same, or NAN: none */
        int64_t n;        /* cases; 0: not shown */
        bool is_marked;
} PlotPoint;

typedef struct Plot {
        PlotKind kind;
        Text title; /* in the reader's language */
        Quantity quantity;
        const PlotPoint *points; /* none below 0, except of QUANTITY_POINTS */
        size_t count;
        double centre; /* a level line; 0: none */
        bool has_gaps; /* a point with n = 0 has "no data" */
} Plot;

/* {"kind", "title", "top", "top_text", "bottom", "bottom_text", "has_gaps", "ticks": [{"value", "text"}],
 * "centre", "points": [{"label", "value", "low", "high", "n", "is_marked", "text", "range", "counts"}]} */
void plot_write(JsonWriter *w, const Plot *plot, const Notation *notation);
