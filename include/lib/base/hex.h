/* hex.h - bytes as hexadecimal digits. They are written in lower case, and read in either case. */
#pragma once

#include "base/buffer.h"

enum {
        UUID_BYTES = 16,
        UUID_TEXT_BYTES = 37, /* with the NUL */
};

/* Writes 2 * count digits and a NUL. */
Text hex_write(const void *bytes, size_t count, char *out);
Text hex_text(Text bytes, Arena *arena);

/* Returns false unless the text is the digits of exactly `count` bytes. */
bool hex_read(Text digits, void *out, size_t count) MUST_CHECK;
bool hex_decode(Text digits, Arena *arena, Text *ret) MUST_CHECK;

/* Returns the byte that the two digits at this offset stand for, or -1 if there are no two digits. */
int hex_byte_at(Text text, size_t offset);

/* Writes the bytes in groups, as in "f81d4fae-7dec-11d0-a765-00a0c91e6bf6". */
Text uuid_write(const void *bytes, char out[static UUID_TEXT_BYTES]);
bool uuid_read(Text text, uint8_t out[static UUID_BYTES]) MUST_CHECK;
