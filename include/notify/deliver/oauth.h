/* oauth.h - the process-wide cache of OAuth 2.0 access tokens. A token is renewed after three quarters of its lifetime
 * and stays in use until it expires if the renewal fails. Failed requests are repeated with a growing delay.
 * Owns:    the cache, and one short-lived thread per token request.
 * Errors:  negative errno; ret->error then names the client and quotes the identity provider. Nothing is logged.
 * Called:  from any thread, in the daemon and in closedloopctl, without set-up. */
#pragma once

#include "deliver/fetch.h"

typedef struct OAuthToken {
        Text value;    /* NUL-terminated; never log it */
        Span lifetime; /* the remaining lifetime; an estimate if the provider gave none */
        Text error;
} OAuthToken;

/* Returns a token, waiting for the identity provider if necessary. Fails with -EACCES if the provider refuses the
 * client, -EIO if it is unavailable, or -ECANCELED. is_cancelled may be NULL. */
int oauth_token(const OAuthClient *client, const atomic_bool *is_cancelled, Arena *arena, OAuthToken *ret) MUST_CHECK;
/* Like oauth_token(), but returns -EINPROGRESS instead of waiting. Call it again after OAUTH_POLL_INTERVAL. */
int oauth_token_poll(const OAuthClient *client, Arena *arena, OAuthToken *ret) MUST_CHECK;
#define OAUTH_POLL_INTERVAL ((Span){ 20000 })

/* Discards a token that a server has rejected, so that the next call gets a new one. Callers retry once. */
void oauth_reject(const OAuthClient *client, Text token);
/* Returns whether a request that got this HTTP status should be repeated once, and if so marks the token for
 * renewal. After a 403, a new token may carry a newly granted permission; one is requested at most every 15 seconds,
 * and after a reload. */
bool oauth_renew_after(const OAuthClient *client, Text token, int status);

/* Calls http_fetch() with a bearer token, and repeats it once with a new token after a 401 or, if due, a 403. A NULL
 * client sends no token. */
int http_fetch_with_oauth(const OAuthClient *client, const HttpRequest *request, Arena *arena, HttpResponse *ret) MUST_CHECK;

/* Returns why the client's last token request failed, or TEXT_NONE if it succeeded or none was made. After a failure
 * it also starts a retry when one is due. */
Text oauth_error(const OAuthClient *client, Arena *arena);

/* Call it after a reload. The OAuth clients in `config` replace those of the same name, also for callers that hold
 * an older Config. */
void oauth_configure(const Config *config);
/* Cancels running requests and empties the cache. Call when all users have stopped, before curl_global_cleanup(). */
void oauth_shutdown(void);
