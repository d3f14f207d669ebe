/* localize.h - numbers and dates in a reader's language.
 * Owns:    nothing; texts are in the arena. Pure. */
#pragma once

#include "text/phrase.h"

typedef struct Notation {
        const Language *language;
        Text currency;        /* config->reports.currency */
        bool is_for_programs; /* JSON, CSV and {{value}} have "12 500 EUR" and "68 %" in every language */
} Notation;

typedef enum MoneyPrecision {
        MONEY_CENTS,   /* "£1,200", "£1,200.50" */
        MONEY_WHOLE,   /* "£1,201" */
        MONEY_ROUNDED, /* three significant digits: "£12,300", "£1.23m" */
} MoneyPrecision;

/* The catalogues hold the patterns. */
Text localize_whole(double value, const Notation *notation, Arena *arena);     /* "12,500", "12.500" */
Text localize_percent(double percent, const Notation *notation, Arena *arena); /* "68%", "68 %" */
Text localize_tenths(double value, bool with_sign, const Language *language, Arena *arena);
Text localize_money(double value, MoneyPrecision precision, const Notation *notation, Arena *arena);
Text localize_currency_symbol(Text unit); /* "€" for "EUR" and "€"; absent for a unit such as "CHF" or "seats" */
/* localize_count(PHRASES("%n% case", "%n% cases"), 1200, ...) is "1,200 cases". */
Text localize_count(const char *one, const char *many, int64_t count, const Language *language, Arena *arena);

const char *localize_month(const Language *language, int month);               /* "Dec" of 12 */
Text localize_day(int month, int day, const Language *language, Arena *arena); /* "20 Nov" */
/* Of "2026-11-20", or of "2026-11", which always keeps its year. Any other text is returned unchanged. */
Text localize_date(Text iso, bool with_year, const Language *language, Arena *arena);
