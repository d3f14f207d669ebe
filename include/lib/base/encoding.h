/* encoding.h - converts text to UTF-8 with ICU. An encoding is declared, or named by a byte order mark; it is never
 * guessed.
 * Owns:    nothing. A result is part of the input, or a NUL-terminated copy in the arena.
 * Errors:  none. Bytes that are invalid in the encoding become U+FFFD, and the caller learns the first such line. */
#pragma once

#include "base/arena.h"

/* These return ICU's name for an encoding, or NULL if it is unknown. A mail or an HTTP header may name only the common
 * ones; a user may name any. */
const char *encoding_of_charset(Text charset);
const char *encoding_of_content_type(Text content_type, Arena *arena); /* "text/csv; charset=big5" */
const char *encoding_of_option(Text name, Arena *arena);

/* Returns the encoding from which the bytes must be converted, or NULL if they are to be read as UTF-8. A byte order
 * mark decides. `declared`, which may be NULL, applies only to bytes that are not UTF-8 already. */
const char *encoding_choose(Text bytes, const char *declared);

/* Passes the converted text to `put`, in pieces. Returns the first line with invalid bytes, or 0. */
typedef void TextPut(void *userdata, Text piece);
unsigned encoding_convert(Text bytes, const char *encoding, TextPut *put, void *userdata);

typedef struct DecodedText {
        Text text;
        unsigned invalid_line; /* 0 if there is none */
} DecodedText;

/* Converts from exactly this encoding. */
DecodedText text_convert(Arena *arena, Text bytes, const char *encoding);
/* Converts as encoding_choose() says. The result is valid UTF-8, without a byte order mark. */
DecodedText text_decode(Arena *arena, Text bytes, const char *declared);
/* For what may be binary: converts only if there is a byte order mark, and removes the mark. */
Text text_decode_if_marked(Arena *arena, Text bytes);
