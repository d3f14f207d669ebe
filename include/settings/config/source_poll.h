/* source_poll.h - the settings with which a source polls a survey platform's API for responses.
 * Owns:    nothing; the settings live in the Config's arena. */
#pragma once

#include "config/config.h"

enum {
        POLL_RATE_REQUESTS_MAX = 1000
};

typedef struct SourcePoll {
        Channel http; /* Only the URL, login, headers, proxy, timeout and rate limit are set. */
        Span every, overlap;
        const Path *items;       /* The path of the responses in a page; an empty path means the page itself. */
        const Path *next, *more; /* The paths of the next page's URL or token, and of a "has more" flag; NULL if not configured. */
        Text next_parameter;     /* The query parameter for the next page's token; absent if `next` yields a URL. */
        int64_t query_hash;      /* A hash of the options that select the responses, to detect changes. */
} SourcePoll;

/* Returns the URL of the first page of responses since that time. */
Text source_poll_url(const SourcePoll *poll, WallTime since, Arena *arena);

bool config_has_polls(const Config *config);

struct Loader;
struct Setting;
void load_source_poll(struct Loader *l, const struct Setting *group, Source *source);
