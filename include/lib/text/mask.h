/* mask.h - free text without what says who somebody is: each word of the names that are given, in any case and with or
 * without its accents; who follows a "Mrs"; addresses; numbers of five digits and more. It cannot know other names.
 * Owns:    nothing; results are in the arena. Pure. */
#pragma once

#include "base/arena.h"

/* Stands where somebody had written something; the same in every language. */
#define WORDS_ERASED "[…]"

/* All zeros: it knows no name yet. */
typedef struct Mask {
        Text *words;
        size_t count, capacity;
} Mask;

void mask_add(Mask *mask, Text name, Arena *arena);
Text mask_apply(const Mask *mask, Text text, Arena *arena); /* one line, of the first 4 kB; absent stays absent */
