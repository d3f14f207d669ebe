/* localize.h - formats numbers and dates in the reader's language, with the patterns from the translation
 * catalogues.
 * Owns:    nothing; texts are in the arena. All functions are pure. */
#pragma once

#include "text/phrase.h"

typedef struct Notation {
        const Language *language;
        Text currency;        /* The unit of amounts, from config->reports.currency. */
        /* Selects the fixed notation of JSON, CSV and {{value}}: "12 500 EUR" and "68 %" in every language. */
        bool is_for_programs;
} Notation;

typedef enum MoneyPrecision {
        MONEY_CENTS,   /* "£1,200", "£1,200.50" */
        MONEY_WHOLE,   /* "£1,201" */
        MONEY_ROUNDED, /* three significant digits: "£12,300", "£1.23m" */
} MoneyPrecision;

/* Rounds to an integer and groups the thousands: "12,500" or "12.500". */
Text localize_whole(double value, const Notation *notation, Arena *arena);
Text localize_percent(double percent, const Notation *notation, Arena *arena); /* Formats a rounded percentage: "68%" or "68 %". */
/* Formats the value with one decimal place. with_sign puts "+" before a positive value. */
Text localize_tenths(double value, bool with_sign, const Language *language, Arena *arena);
Text localize_money(double value, MoneyPrecision precision, const Notation *notation, Arena *arena);
/* Formats a count with its singular or plural phrase: PHRASES("%n% case", "%n% cases") and 1200 give "1,200 cases". */
Text localize_count(const char *one, const char *many, int64_t count, const Language *language, Arena *arena);

/* Returns the abbreviated name of month 1 to 12, such as "Dec". */
const char *localize_month_abbreviation(const Language *language, int month);
Text localize_day(int month, int day, const Language *language, Arena *arena); /* Formats a day like "20 Nov". */
/* Formats an ISO date ("2026-11-20") or month ("2026-11"). A month always keeps its year. Any other text is returned
 * unchanged. */
Text localize_date(Text iso, bool with_year, const Language *language, Arena *arena);
