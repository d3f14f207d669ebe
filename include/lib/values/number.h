/* number.h - parses numbers, amounts and survey scores as people and spreadsheets write them. All functions are
 * pure. */
#pragma once

#include "base/json.h"
#include "values/currency.h"

/* The two interpretations of a written number. They differ only if it has a single separator followed by three
 * digits: "1.200" is 1.2 as `decimal` and 1200 as `grouped`. */
typedef struct Number {
        double decimal, grouped;
        bool has_currency;      /* Then `grouped` is meant, unless the decimal mark is known. */
        CurrencySet currencies; /* what the text names beside the digits */
} Number;

/* Parses forms such as "1,5", "250,000.00", "1 200", "1'200.50", "€ 1.200,-", "1200 EUR" and "(300)", in the digits
 * of any script. Returns false if the text is not a number. */
bool number_parse(Text text, Number *ret);

/* Parses an amount of money. An ambiguous separator groups thousands: "1.200" is 1200. */
bool amount_parse(Text text, double *ret);

/* Writes an amount as the argument of a command. The exponent keeps 12.345 from looking like grouped thousands. */
Text amount_argument(double amount, Arena *arena);

/* Parses a score, which may have a label: "0 - Not at all likely", "Very poor (1)", "2 stars", "★★☆☆☆". "2/10" and
 * "2 out of 10" are accepted only if scale_max is 10. Returns false for ranges, and for sentences that merely
 * contain a number. */
bool score_parse(Text text, double scale_max, double *ret);

/* Writes a binary decimal (two's complement, big endian) as a JSON number, or null if it is out of range. */
void json_put_unscaled_decimal(JsonWriter *w, Text unscaled, int64_t scale);
