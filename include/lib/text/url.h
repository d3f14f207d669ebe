/* url.h - reads URLs with libcurl, so that a check accepts what the HTTP client does. */
#pragma once

#include "base/arena.h"

/* Decodes "%21". A "%" without two digits stands for itself. The result may be any bytes, and is followed by a NUL. */
Text url_unescape(Arena *arena, Text escaped);

/* Checks "host", "host:port" or "[::1]:port". Returns NULL, or the end of a sentence such as "has no host". */
const char *url_authority_fault(Text authority);
