/* quote.h - what a person wrote now: a mail's text without the mail that is answered, and without signature.
 * Pure.    The result is in the arena; absent: nothing.
 * Source:  how mail programs begin a quote, in English, German, Spanish, Portuguese, French and Arabic; examples of each
 *          stand in tests/data/replies. */
#pragma once

#include "base/arena.h"

Text words_own(Text text, Arena *arena);
