/* poll_page.h - fetches and reads one page of a polled source. Whatever could hide responses is an error: a list that is
 * not where `items` says, or a further page that `next` does not lead to.
 * Owns:    nothing; the page is in the caller's arena.
 * Errors:  one line for the operator, with the platform's own text and without secrets.
 * Called:  from a thread that may wait. */
#pragma once

#include <stdatomic.h>

#include "config/source_poll.h"

typedef struct PollRequest {
        const SourcePoll *poll;
        Text first_url, url;
        size_t memory_bytes; /* the memory budget for the page and a copy of its items; exceeding it is an error */
        int earlier_pages;
        const atomic_bool *is_cancelled; /* may be NULL */
        bool uses_exact_links; /* if false, the query parameters of first_url that a next link lacks are added to it */
} PollRequest;

typedef struct PollPage {
        Text error;        /* absent if the page was read */
        int status;        /* the HTTP status, set only if the request was refused */
        bool is_transient; /* the same request may succeed later */
        Span retry_after;  /* the Retry-After header; 0 if there is none */
        WallTime date;     /* the platform's time from the Date header; unset if there is none */
        const JsonValue *items; /* a JSON array, or NULL if the page has no items */
        Text next_url;          /* absent on the last page, or if paging_error is set */
        bool is_link_extended;  /* next_url has more parameters than the platform gave it */
        bool has_more;          /* the value at `more` is true */
        Text paging_error;      /* why the next page cannot be requested; this page's items are still valid */
} PollPage;

PollPage poll_page_fetch(const PollRequest *request, Arena *arena);
/* Parses the body of a successful response. `encoding` is the declared one, or NULL. `link` is the next link from its Link
 * header, or absent. Does no I/O. */
PollPage poll_page_read(const PollRequest *request, Text body, const char *encoding, Text link, Arena *arena);
