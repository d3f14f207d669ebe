/* spelling.h - the characters and words that the value parsers share, in the languages of the product. Pure. */
#pragma once

#include "base/text.h"

enum {
        PLAIN_BYTES = 256,
        SPELLING_LANGUAGES = 6 /* English is 0 */
};

/* Copies a short value with ASCII digits, spaces, hyphens and number separators in place of their Unicode variants, and
 * without invisible characters. Trimmed and NUL-terminated; empty if it does not fit or contains a NUL. */
Text spelling_plain(Text text, char buffer[static PLAIN_BYTES]);

/* The letters at the start of the text, in any script. */
Text spelling_word(Text text);

/* Is the text one of "a|b|c" (lower case), ignoring case and accents? */
bool spelling_is_one_of(Text text, const char *words);

/* A name or a unique abbreviation. Months are 1 to 12, Monday is 0; -1 if there is none. */
int month_parse(Text word);
int weekday_parse(Text word, int language);

/* "Y", "nein", "TRUE", "Yes, please call me". */
bool flag_parse(Text text, bool *ret);

/* What exports write for a missing value: "NULL", "N/A", "-". */
bool text_means_null(Text text);
