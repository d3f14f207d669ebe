/* quantity.h - numbers as leaders read them: "87%", "3 h 10 min", "€12,500".
 * Owns:    nothing; texts are in the arena. Pure. */
#pragma once

#include "text/localize.h"

typedef enum Quantity {
        QUANTITY_COUNT,
        QUANTITY_SHARE, /* 0 to 1 */
        QUANTITY_SECONDS,
        QUANTITY_SCORE,  /* any number with one decimal */
        QUANTITY_CHANGE, /* one decimal, always with a sign */
        QUANTITY_MONEY,
        QUANTITY_PERCENT, /* 0 to 100 */
        QUANTITY_POINTS,  /* a whole number with its sign */
} Quantity;

/* These format a value or a range. The result is absent for NAN. */
Text quantity_text(Quantity quantity, double value, const Notation *notation, Arena *arena);
Text quantity_range(Quantity quantity, double low, double high, const Notation *notation, Arena *arena);
/* Returns the counts behind a percentage of n items: "43 of 77", or "about 43 of 77" for a weighted average. The result is
 * absent for other quantities, for NAN, and if n is 0. */
Text quantity_counts(Quantity quantity, double value, int64_t n, const Notation *notation, Arena *arena);
/* Formats a duration for a sentence, rounded like QUANTITY_SECONDS: "55 hours". */
Text quantity_duration_words(double seconds, const Notation *notation, Arena *arena);
