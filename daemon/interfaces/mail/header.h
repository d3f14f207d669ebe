/* header.h - the headers of a mail, or of a part of it.
 * Owns:    nothing; all is in the arena.
 * Limits:  HEADERS_MAX of them, HEADER_BYTES_MAX each; what is more is passed over.
 * Errors:  none; lines that are no header are passed over. */
#pragma once

#include "base/arena.h"

enum {
        HEADERS_MAX = 500,
        HEADER_BYTES_MAX = 64 * 1024,
        ADDRESSES_MAX = 200
};

typedef struct MailHeader {
        Text name, value; /* one line, words not decoded */
} MailHeader;

typedef struct MailHeaders {
        const MailHeader *list;
        size_t count;
} MailHeaders;

/* Cuts the headers and the empty line behind them off the mail. */
MailHeaders headers_read(Text *mail, Arena *arena);

/* The first of this name, in any case; absent: there is none. */
Text header_find(const MailHeaders *headers, const char *name);

/* "multipart/mixed" of "Multipart/Mixed; boundary=x", in lower case, and x. */
Text header_word(Text value, Arena *arena);
Text header_parameter(Text value, const char *name, Arena *arena);

/* For readers: words decoded. */
Text header_text(Text value, Arena *arena);

/* What stands in the first or the last <> of it, or its first word where there are none. */
Text header_id(Text value, bool is_last);

typedef struct MailAddresses {
        Text list[ADDRESSES_MAX];
        size_t count;
} MailAddresses;

/* Adds the valid addresses in all headers of this name, in lower case, each once. */
void header_addresses(const MailHeaders *headers, const char *name, Arena *arena, MailAddresses *to);
