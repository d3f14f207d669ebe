/* outside.h - prepares text from a customer or a survey tool for display. Letters and punctuation stay as written. Each
 * result is free of control, bidi and invisible characters (see grapheme.h), is one line except for outside_lines(), and is
 * isolated where it runs from right to left. The caller must still escape it for its receiver (see sink.h), and must not
 * let it begin a line without a label or a quotation mark.
 * Owns:    nothing; results are in the arena.
 * Errors:  none. Nothing left that has the form: TEXT_NONE.
 * Units:   visible characters, quotation marks included. */
#pragma once

#include "base/arena.h"

/* Returns the name, shortened if necessary. Punctuation alone is not a name. */
Text outside_name(Arena *arena, Text text, size_t characters);

/* The first telephone number in it: digits, what people put between them, an extension. */
Text outside_phone(Arena *arena, Text text);
/* Removes the ".0" of a phone number that a data tool has stored as a floating-point number. */
Text outside_phone_without_fraction(Text phone);
Text outside_phone_first(Text phone); /* of that result, which may be several numbers: "020 7946 0958 / 07700 900123" */

/* Returns an excerpt on one line, in quotation marks. */
Text outside_words(Arena *arena, Text text, size_t characters);

/* The same with its line breaks. A line can imitate ours, so this is only for a block that shows where it ends. */
Text outside_lines(Arena *arena, Text text, size_t characters);

/* A result of outside_words() without its outer quotation marks. */
Text outside_words_bare(Text words);
