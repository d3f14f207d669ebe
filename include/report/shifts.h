/* shifts.h - a unit's control charts from what is stored, and what is known of a point that went beyond its limit.
 * Owns:    nothing; results are in the arena.
 * Units:   days since 1970, in the company's zone.
 * Errors:  those of the store. */
#pragma once

#include "core/chart.h"
#include "report/figures.h"

/* What a chart is of. */
typedef struct Series {
        Text unit, cause; /* no cause: the unit's unhappy answers */
        TallyList days;   /* of a cause, `unhappy` are its cases */
} Series;

Text series_name(Text unit, Text cause, Arena *arena); /* of a TALLY_CAUSE; with the cause "": of all together */
bool series_of_name(const Config *config, Text name, Series *ret); /* false: no cause of a unit that there is */
int series_load(Store *store, Series *s, Arena *arena) MUST_CHECK;
int64_t series_last_day(const Series *s, int64_t today); /* that can be judged */
void series_chart(const Series *s, int64_t today, Chart *ret);

/* In rising order of what it asks of a leader. */
typedef enum Variation {
        VARIATION_UNKNOWN, /* it has no limit yet, or has never occurred */
        VARIATION_COMMON,
        VARIATION_SPECIAL,
} Variation;

/* Of the days that were judged after the day `from` began, up to when `until` did. */
int series_variation(Store *store, Series s, int64_t from, int64_t until, Variation *ret) MUST_CHECK;

/* Those that this person leads or has people in; absent: all. */
Text *units_under(const Config *config, Text under, WallTime now, Arena *arena, size_t *ret_count);

enum {
        SHIFT_AROUND_DAYS = 28,
        SHIFT_CASES_MAX = 50
};

typedef struct ShiftSight {
        ChartPoint before, during, after;
        int64_t cases[SHIFT_CASES_MAX]; /* the first of the customers' */
        size_t case_count;              /* all of them */
} ShiftSight;

int shift_see(Store *store, const Config *config, const Shift *shift, WallTime now, ShiftSight *ret) MUST_CHECK;
/* Members of an open object: all but the cases themselves. */
void shift_write(JsonWriter *w, const Shift *shift, const ShiftSight *sight, const Notation *notation, Arena *arena);
