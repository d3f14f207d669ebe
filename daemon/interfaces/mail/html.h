/* html.h - a mail that came as a web page only, as lines of text.
 * What programs mark as the mail that is answered, or as a signature, gets "> " before each line: see quote.h.
 * Owns:    nothing; the text is in the arena.
 * Errors:  none: a tag that does not end takes the rest with it, as in browsers. */
#pragma once

#include "base/arena.h"

Text html_read(Text html, Arena *arena); /* UTF-8, as its result */
