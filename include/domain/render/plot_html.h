/* plot_html.h - draws the JSON of plot_write() as SVG and a table. Positions are percentages, so any width fits.
 * Owns:    nothing. Pure. */
#pragma once

#include "base/json.h"
#include "text/phrase.h"

typedef enum PlotKind {
        PLOT_BARS,    /* a row each: for names */
        PLOT_LINE,    /* from left to right, low to high as a band: for time */
        PLOT_COLUMNS, /* likewise, for counts */
} PlotKind;

extern const char *const PLOT_KINDS[];

void plot_put_html(Buffer *b, const JsonValue *plot, const Language *language);
