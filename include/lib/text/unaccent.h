/* unaccent.h - text for comparisons that ignore case and accents: "MUÑOZ" and "Munoz" become equal.
 * Pure.    The input must be valid UTF-8; the result is in the arena and NUL-terminated. */
#pragma once

#include "base/arena.h"

/* Also merges the Arabic letters that people type for each other. */
Text text_unaccent(Text text, Arena *arena);
