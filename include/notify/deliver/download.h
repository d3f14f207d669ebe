/* download.h - fetches a document that the configuration names: a calendar.
 * Errors:  words, without the address.
 * Limits:  30 seconds, five redirects, none from https to http. Without a configured proxy, https_proxy counts.
 * Called:  by a thread that may wait; it gives up within a tenth of a second once *is_ended is set. */
#pragma once

#include <stdatomic.h>

#include "config/config.h"

/* NULL, or why not. */
const char *download(Text url, const Proxy *proxy, size_t bytes_max, const atomic_bool *is_ended, Arena *arena, Text *ret) MUST_CHECK;
