/* typography.h - removes the differences that keyboards and word processors make, before texts are compared.
 * Owns:    nothing; a result is the input itself or is in the arena. Pure. Texts must be valid UTF-8. */
#pragma once

#include "base/arena.h"

/* Returns the text in Unicode NFKC (no full-width letters or ligatures), with ASCII apostrophes, quotation marks and
 * hyphens, one space for any run of white space, and no invisible characters. Case and accents stay, and the ends
 * are not trimmed. */
Text typography_normalize(Arena *arena, Text text);

/* Like typography_normalize(), for a regular expression. A character that becomes ASCII punctuation is quoted, so
 * that it does not turn into an operator. */
Text typography_normalize_pattern(Arena *arena, Text pattern);
