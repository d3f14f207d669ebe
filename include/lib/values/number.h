/* number.h - numbers, amounts and survey scores as people and spreadsheets write them. Pure. */
#pragma once

#include "base/json.h"

/* The two readings differ only for a single separator before three digits: "1.200" is 1.2 or 1200. */
typedef struct Number {
        double decimal, grouped;
} Number;

/* "1,5", "250,000.00", "1 200", "1'200.50", "€ 1.200,-", "1200 EUR", "(300)", in the digits of any script. */
bool number_parse(Text text, Number *ret);

/* Money as typed by a person: "1.200" is 1200. */
bool amount_parse(Text text, double *ret);

/* A number with a label: "0 - Not at all likely", "Very poor (1)", "2 stars", "★★☆☆☆". "2/10" and "2 out of 10" are read
 * only if 10 is scale_max. Ranges and sentences that merely contain a number are not scores. */
bool score_parse(Text text, double scale_max, double *ret);

/* Writes a binary decimal (two's complement, big endian) as a JSON number, or null if it is out of range. */
void decimal_put(JsonWriter *w, Text unscaled, int64_t scale);
