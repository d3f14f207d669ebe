/* typography.h - removes the differences that keyboards and word processors make, before texts are compared.
 * Owns:    nothing; a result is the input itself or is in the arena. Pure. Texts must be valid UTF-8. */
#pragma once

#include "base/arena.h"

/* Unicode NFKC (full-width letters, ligatures), with ASCII apostrophes, quotation marks and hyphens, one space for any run
 * of white space, and no invisible characters. Case and accents stay, and the ends are not trimmed. */
Text typography_normalize(Arena *arena, Text text);

/* The same for a regular expression: a character that turns into punctuation still stands for itself. */
Text typography_normalize_pattern(Arena *arena, Text pattern);
