/* grammar.h - what is wrong with the syntax of a configuration file, in words that say what to write. libconfig knows
 * only a line and "syntax error"; this walks the same grammar before it and names the slip.
 * Owns:    nothing.
 * Errors:  reported: the first slip of the grammar, and all that libconfig would take for something else. */
#pragma once

#include "files/report.h"

/* text: UTF-8 without a byte 0, and one behind it. Outside of quotes, characters that only look like a space, as web pages have them, become
 * spaces, and so do an integer's leading zeros, with a warning. False after reporting. */
bool grammar_check(Text file, char *text, size_t len, Report *report);

typedef struct GrammarCounts {
        size_t words;      /* names, numbers and booleans */
        size_t strings;
        size_t aggregates; /* groups and lists */
} GrammarCounts;

/* Counts the parts of a text that has passed grammar_check(). */
GrammarCounts grammar_count(char *text, size_t len);
