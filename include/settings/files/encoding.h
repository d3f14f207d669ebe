/* encoding.h - converts text files to UTF-8, however an editor or a spreadsheet saved them.
 * Owns:    nothing. A result is part of the input, or a NUL-terminated copy in the arena.
 * Errors:  none. Binary data is returned unchanged. */
#pragma once

#include "base/arena.h"

/* Converts UTF-8, UTF-16 or UTF-32 to UTF-8 without a byte order mark. Lines that are not valid UTF-8 are read as
 * Windows-1252. */
Text text_decode(Arena *arena, Text bytes);

/* Like text_decode(), but without the Windows-1252 step. iCalendar may fold a line inside a UTF-8 character, so its
 * reader calls this function, unfolds the lines, and then calls text_decode(). */
Text text_decode_unicode(Arena *arena, Text bytes);

/* Returns the number of the first line that is neither UTF-8 nor plausible as Windows-1252, such as a line in Mac
 * Roman or Shift JIS. Returns 0 if there is none. */
unsigned text_undecodable_line(Text bytes);
