/* base64.h - bytes as letters that every mail, header and address carries.
 * Source:  RFC 4648, sections 4 and 5. */
#pragma once

#include "base/buffer.h"

void base64_put(Buffer *b, Text bytes); /* with its padding */

/* What is none of its letters is passed over, as mails have line breaks in it. In the arena. */
Text base64_read(Text text, Arena *arena);
/* Exactly as base64_put() writes it, or false. */
bool base64_read_exactly(Text text, Arena *arena, Text *ret);

Text base64url_write(Text bytes, Arena *arena); /* without padding */
Text base64url_read(Text text, Arena *arena);
