/* oauth.h - the process-wide cache of OAuth 2.0 access tokens. A token is renewed after three quarters of its lifetime
 * and stays in use until it expires if the renewal fails. Failed requests are repeated with a growing delay.
 * Owns:    the cache, and one short-lived thread per token request.
 * Errors:  negative errno; ret->error then names the client and quotes the identity provider. Nothing is logged.
 * Called:  from any thread, in the daemon and in closedloopctl, without set-up. */
#pragma once

#include "deliver/fetch.h"

typedef struct OAuthToken {
        Text value;    /* NUL-terminated; never log it */
        Span lifetime; /* remaining; an estimate if the provider gave none */
        Text error;
} OAuthToken;

/* Waits for the identity provider if necessary. -EACCES: it refuses the client; -EIO: it is unavailable; -ECANCELED.
 * is_cancelled may be NULL. */
int oauth_token(const OAuthClient *client, const atomic_bool *is_cancelled, Arena *arena, OAuthToken *ret) MUST_CHECK;
/* The same for an event loop: returns -EINPROGRESS instead of waiting. Call again after OAUTH_POLL_INTERVAL. */
int oauth_token_poll(const OAuthClient *client, Arena *arena, OAuthToken *ret) MUST_CHECK;
#define OAUTH_POLL_INTERVAL ((Span){ 20000 })

/* A server has rejected this token: the next call gets a new one. Callers retry once. */
void oauth_reject(const OAuthClient *client, Text token);
/* True if a request with this HTTP status should be repeated once with a new token. After a 403 a new token may carry a
 * permission that was granted since; it is requested at most every 15 seconds, and after a reload. */
bool oauth_renew_after(const OAuthClient *client, Text token, int status);

/* http_fetch() with a bearer token, repeated as oauth_renew_after() says. A NULL client sends no token. */
int oauth_fetch(const OAuthClient *client, const HttpRequest *request, Arena *arena, HttpResponse *ret) MUST_CHECK;

/* Why the client's last token request failed; absent if it succeeded or none was made. */
Text oauth_error(const OAuthClient *client, Arena *arena);

/* After a reload: these definitions replace those of the same name, also for callers that hold an older Config. */
void oauth_configure(const Config *config);
/* Cancels running requests and empties the cache. Call when all users have stopped, before curl_global_cleanup(). */
void oauth_shutdown(void);
