/* plot_html.h - draws the JSON of plot_write() as SVG and a table. Positions are percentages, so any width fits.
 * Owns:    nothing. Pure. */
#pragma once

#include "base/json.h"
#include "text/phrase.h"

typedef enum PlotKind {
        PLOT_BARS,    /* One horizontal bar per row, for named categories. */
        PLOT_LINE,    /* A line over time, with the range from `low` to `high` as a band. */
        PLOT_COLUMNS, /* Vertical columns over time, for counts. */
} PlotKind;

extern const char *const PLOT_KINDS[];

void plot_put_html(Buffer *b, const JsonValue *plot, const Language *language);
