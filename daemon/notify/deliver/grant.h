/* grant.h - obtains one access token, from the identity provider or from the token file. Blocks; caches nothing.
 * Source:  RFC 6749, sections 2.3.1, 4.4, 5 and 6; RFC 7523. */
#pragma once

#include "deliver/oauth.h"

/* State that is kept from one token request to the next. It starts zeroed. */
typedef struct GrantState {
        Text refresh_token; /* issued by the provider; replaces the configured one */
        bool prefers_basic; /* client_auth = "auto": the provider wants the secret in the header */
} GrantState;

/* Obtains a new token. Errors are those of oauth_token(). New texts in *state and *ret are in the arena. */
int grant_obtain_token(const OAuthClient *client, const atomic_bool *is_cancelled, GrantState *state, Arena *arena,
                       OAuthToken *ret) MUST_CHECK;
