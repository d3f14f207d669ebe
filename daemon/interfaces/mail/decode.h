/* decode.h - what mails travel in, read back: quoted-printable and the world's character sets.
 * Owns:    nothing; results are in the arena.
 * Errors:  none: what cannot be read is left out, or becomes U+FFFD. */
#pragma once

#include "base/arena.h"

/* In a header "_" is a space. */
Text quoted_printable_read(Text text, bool is_header, Arena *arena);

/* Bytes in a character set as its name stands in a mail; in one that is absent or unknown to us: as UTF-8. */
Text charset_read(Text bytes, Text charset, Arena *arena);

/* Valid UTF-8 without control characters but line feeds; tabs become spaces. */
Text text_repair(Text text, Arena *arena);
