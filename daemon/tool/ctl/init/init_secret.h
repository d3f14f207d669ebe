/* init_secret.h - reads and generates the secrets that init stores as credentials.
 * Errors:  false after request_fail(). */
#pragma once

#include "commands/request.h"

/* Reads a secret from a file. The path "-" is standard input, since a container does not see the host's files.
 * Without a path, *ret is unchanged. */
bool init_secret_read(Request *q, Text path, Text *ret);

/* Returns a new secret of 24 random bytes: in base64 after the prefix, or in hexadecimal if the prefix is NULL. */
Text init_secret_make(Arena *arena, const char *base64_prefix);
