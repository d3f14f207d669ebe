/* api_token.h - which system asks, and whether it asks too often: 20 times a second on average, 100 times at once.
 * Owns:    nothing; what was asked is counted in the configuration's tokens, and is forgotten with them.
 * Called:  from the loop thread only. */
#pragma once

#include "config/config.h"

/* authorization: the header, "Bearer ..."; absent: there is none. NULL: it is no token of ours. */
const ApiToken *api_token_find(const Config *config, Text authorization);

/* How long it has to wait; 0: it may ask, and has. */
Span api_token_take(const ApiToken *token, MonoTime now);
