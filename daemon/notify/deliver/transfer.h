/* transfer.h - one HTTP request on a libcurl handle. The caller drives the handle.
 * Limits:  128 lines and 64 KiB of response headers. A complete header counts even if the body is cut off, because
 *          resending an accepted message is worse than missing the rest of the response. */
#pragma once

#include "deliver/fetch.h"
#include "easy.h"

/* Starts zeroed; may be prepared again to reuse the handle. */
typedef struct HttpTransfer {
        Easy easy;
        CURLU *parsed_url;
        char *last_url; /* the text of parsed_url */
        Buffer body;
        size_t body_bytes_max, request_bytes;
        size_t header_lines, header_bytes;
        int requests; /* how many times the request was started on an established connection */
        int status;   /* set when the final response header is complete */
} HttpTransfer;

/* The request's body and the arena must outlive the transfer. */
void transfer_prepare(HttpTransfer *t, const HttpRequest *request, Arena *arena);
Reply transfer_reply(HttpTransfer *t, CURLcode code);
void transfer_cleanup(HttpTransfer *t);
