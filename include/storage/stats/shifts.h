/* shifts.h - builds a unit's control charts from the stored daily counts, and describes a point that has exceeded
 * its limit.
 * Owns:    nothing; results are in the arena.
 * Units:   days since 1970, in the company's zone.
 * Errors:  those of the store. */
#pragma once

#include "math/chart.h"
#include "stats/figures.h"
#include "store/tallies.h"

/* The daily counts behind one chart. */
typedef struct ChartSeries {
        Text unit, cause; /* Without a cause, it counts all of the unit's flagged responses. */
        TallyList days;   /* With a cause, `unhappy` counts the cases with that cause. */
} ChartSeries;

/* Returns the name of a TALLY_CAUSE. The cause "" stands for all causes together. */
Text series_name(Text unit, Text cause, Arena *arena);
/* Parses such a name. Returns false unless it names a configured cause and unit. */
bool series_of_name(const Config *config, Text name, ChartSeries *ret);
int series_load(Store *store, ChartSeries *s, Arena *arena) MUST_CHECK;
/* Returns the last day whose counts are complete enough to evaluate. */
int64_t series_last_day(const ChartSeries *s, int64_t today);
void series_chart(const ChartSeries *s, const Config *config, int64_t today, Chart *ret);

/* The kinds of variation, from the least to the most in need of attention. */
typedef enum Variation {
        VARIATION_UNKNOWN, /* The chart has no limit yet, or the cause has never occurred. */
        VARIATION_COMMON,
        VARIATION_SPECIAL,
} Variation;

/* Classifies the variation of the days that were evaluated between the start of day `from` and the start of day
 * `until`. */
int series_variation(Store *store, const Config *config, ChartSeries s, int64_t from, int64_t until, Variation *ret) MUST_CHECK;

/* Lists the units that these managers lead or have people in, or all units if there are no managers. */
Text *units_under(const Config *config, const Leaders *under, WallTime now, Arena *arena, size_t *ret_count);

typedef struct ShiftReader {
        Store *store;
        const Config *config;
        WallTime now;
        const Language *language;
        /* Returns the token for the reader's link to a case. It may be NULL. */
        Text (*token)(const void *userdata, int64_t case_number);
        const void *userdata;
} ShiftReader;

/* Writes a JSON object with the rates before, during and after the shift, and the customers' cases. */
int shift_write(JsonWriter *w, const Shift *shift, const ShiftReader *reader) MUST_CHECK;
/* Writes the member "shift", if the case has one. */
int case_shift_write(JsonWriter *w, const Case *c, const ShiftReader *reader) MUST_CHECK;
