/* unaccent.h - removes case and accents before texts are compared, so that "MUÑOZ" and "Munoz" become equal.
 * The function is pure. The input must be valid UTF-8; the result is in the arena and NUL-terminated. */
#pragma once

#include "base/arena.h"

/* Returns the text case-folded and without accents. Also unifies the Arabic letters that people type
 * interchangeably. */
Text text_unaccent(Text text, Arena *arena);
