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
