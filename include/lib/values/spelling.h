/* spelling.h - the characters and words that the value parsers share, in the languages of the product. Pure. */
#pragma once

#include "base/text.h"

enum {
        PLAIN_BYTES = 256,
        SPELLING_LANGUAGES = 6 /* The number of supported languages. Index 0 is English. */
};

/* Copies a short value with ASCII digits, spaces, hyphens and number separators in place of their Unicode variants, and
 * without invisible characters. Trimmed and NUL-terminated; empty if it does not fit or contains a NUL. */
Text spelling_plain(Text text, char buffer[static PLAIN_BYTES]);

/* Returns the leading run of letters, in any script. It is empty if the text does not start with a letter. */
Text spelling_word(Text text);

/* Returns true if the text equals one of the lower-case words in "a|b|c", ignoring case and accents. */
bool spelling_is_one_of(Text text, const char *words);

/* These parse the name of a month or weekday, or a unique abbreviation. They return 1 to 12 for a month, 0 (Monday)
 * to 6 for a weekday, and -1 if the word is unknown or ambiguous. */
int month_parse(Text word);
int weekday_parse(Text word, int language);

/* Parses a yes/no value such as "Y", "nein", "TRUE" or "Yes, please call me". Returns false if the text is neither. */
bool flag_parse(Text text, bool *ret);

/* Returns true for the texts that exports write for a missing value, such as "NULL", "N/A" and "-". */
bool text_means_null(Text text);
