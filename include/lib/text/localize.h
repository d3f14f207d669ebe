/* localize.h - numbers and dates in a reader's language.
 * Owns:    nothing; texts are in the arena. Pure. */
#pragma once

#include "text/phrase.h"

Text localize_whole(double value, Arena *arena); /* "12 500" */
Text localize_tenths(double value, bool with_sign, const Language *language, Arena *arena);
Text localize_amount(double value, const Language *language, Arena *arena);  /* "1 200", "1 200.50" */
Text localize_rounded(double value, const Language *language, Arena *arena); /* "12 300", "1.23 M" */

const char *localize_month(const Language *language, int month);               /* "Dec" of 12 */
Text localize_day(int month, int day, const Language *language, Arena *arena); /* "20 Nov" */
/* Of "2026-11-20", or of "2026-11", which always keeps its year. Any other text is returned unchanged. */
Text localize_date(Text iso, bool with_year, const Language *language, Arena *arena);
