/* fetch.h - one blocking HTTP request. Redirects are not followed.
 * Owns:    nothing; the response is in the caller's arena.
 * Called:  from any thread that may wait, never from the event loop (see transport.h). */
#pragma once

#include <stdatomic.h>

#include "config/outbound.h"

typedef struct HttpRequest {
        Text method; /* absent: POST with a body, GET without */
        Text url;
        Text headers; /* "name: value\r\n" lines */
        Text body;
        Text user, password; /* basic authentication */
        Text bearer;
        const Proxy *proxy;              /* its no_proxy list is honoured; NULL: none */
        Text ca_file;                    /* absent: the system's certificates */
        Text certificate_file, key_file; /* TLS client certificate (PEM) */
        bool allows_private_network, allows_plain_http;
        Span timeout;                    /* 0 means the default of 15 seconds */
        size_t response_bytes_max;       /* 0 means the default of 64 KiB */
        const atomic_bool *is_cancelled; /* checked ten times a second; may be NULL */
} HttpRequest;

typedef struct HttpResponse {
        int status;
        Text body;
        const char *encoding; /* of the body, for text_decode(); NULL unless the Content-Type names one */
        Span retry_after; /* the Retry-After header; 0 if there is none */
        WallTime date;    /* the server's time from the Date header; unset if there is none */
        Text next_link;   /* from a Link header with rel="next"; may be absent */
        Text error;       /* on failure: one line for the operator, without secrets */
} HttpResponse;

/* Returns 0 if a complete response arrived, whatever its status. Otherwise it returns -EFBIG, -ECANCELED or -EIO,
 * and sets ret->error. */
int http_fetch(const HttpRequest *request, Arena *arena, HttpResponse *ret) MUST_CHECK;

/* Resolves an absolute or relative link against `base`. Returns TEXT_NONE if the link is malformed, or leads to
 * another scheme, login, host or port. */
Text url_resolve_same_origin(Text base, Text link, Arena *arena);
/* Returns the link plus the query parameters of `base` that it lacks. A link with another path, or without a query,
 * is returned unchanged. */
Text url_inherit_query(Text base, Text link, Arena *arena);
