#include "deliver/oauth.h"

#include <errno.h>
#include <poll.h>
#include <pthread.h>
#include <stdlib.h>

#include "base/clock.h"
#include "deliver/answer.h"
#include "grant.h"

enum {
        RETRY_DOUBLINGS_MAX = 5, /* the retry delay doubles from 1 to 32 seconds */
        EXPIRY_MARGIN_SECONDS_MAX = 30,
        FORBIDDEN_RENEWAL_SECONDS = 15, /* the least time between two renewals that HTTP 403 causes */
};

/* The token of one client definition. A changed definition gets a new entry. Times are of clock_boot(), which keeps
 * counting while the machine is suspended. */
typedef struct TokenEntry TokenEntry;
struct TokenEntry {
        TokenEntry *next;
        uint64_t key;
        Arena *arena; /* holds the texts below; replaced after each request */
        Text token;
        MonoTime renew_at, usable_until, expires_at;
        GrantState state;
        int result, failures; /* the last request's result, and the count of consecutive failures (capped) */
        Text error;
        MonoTime retry_at;
        MonoTime trusted_until; /* until this time, a 403 does not cause a renewal */
        bool is_doubted;        /* set after a 403, so that callers wait for the renewal */
        /* the client while the request thread runs, else NULL; holds a reference to its Config */
        const OAuthClient *requesting;
        pthread_t thread;
        bool is_joinable;
};

static struct {
        pthread_mutex_t mutex;
        TokenEntry *entries;
        Config *config;
        atomic_bool is_stopping;
} cache = { .mutex = PTHREAD_MUTEX_INITIALIZER };

static void cache_lock(void)
{
        must(pthread_mutex_lock(&cache.mutex) == 0);
}

static void cache_unlock(void)
{
        must(pthread_mutex_unlock(&cache.mutex) == 0);
}

static const OAuthClient *current_client_definition(const OAuthClient *client)
{
        const OAuthClient *current = cache.config ? config_oauth(cache.config, client->name) : NULL;
        return current ? current : client;
}

static TokenEntry *entry_find_or_add(const OAuthClient *c)
{
        const Text parts[] = { c->name,        c->token_url,           c->client_id, c->client_secret.value,
                               c->client_auth, c->refresh_token.value, c->scope,     c->audience,
                               c->subject,     c->private_key,         c->token_file };
        uint64_t key = c->grant;
        for (size_t i = 0; i < COUNT_OF(parts); i++)
                key = key * 31 + text_hash(parts[i]);
        for (TokenEntry *e = cache.entries; e; e = e->next)
                if (e->key == key)
                        return e;
        TokenEntry *e = calloc(1, sizeof(*e));
        must(e != NULL);
        *e = (TokenEntry){ .next = cache.entries, .key = key };
        return cache.entries = e;
}

/* Stores the result of a token request. After a failure the previous token is kept. */
static void entry_update(TokenEntry *e, int result, const OAuthToken *token, GrantState state)
{
        MonoTime now = clock_boot();
        Arena *previous = e->arena;
        e->arena = arena_new(0);
        e->token = arena_text(e->arena, result < 0 ? e->token : token->value);
        e->error = arena_text(e->arena, token->error);
        e->state = (GrantState){ arena_text(e->arena, state.refresh_token), state.prefers_basic };
        e->result = result;
        e->is_doubted = false;
        e->trusted_until = mono_add(now, span_times(SPAN_SECOND, FORBIDDEN_RENEWAL_SECONDS));
        (void)arena_free(previous);
        if (result < 0) {
                e->retry_at = mono_add(now, span_times(SPAN_SECOND, 1 << e->failures));
                e->failures += e->failures < RETRY_DOUBLINGS_MAX;
                return;
        }
        int64_t lifetime_us = token->lifetime.us;
        e->failures = 0;
        e->renew_at.us = now.us + lifetime_us / 4 * 3;
        e->expires_at.us = now.us + lifetime_us;
        e->usable_until.us = e->expires_at.us - MIN_OF(lifetime_us / 10, EXPIRY_MARGIN_SECONDS_MAX * SPAN_SECOND.us);
}

static void client_config_unref(const OAuthClient *client)
{
        (void)config_unref((Config *)(uintptr_t)client->config);
}

/* The thread that requests a token. While it runs, no other thread writes e->requesting, e->state or e->arena. */
static void *request_run(void *userdata)
{
        TokenEntry *e = userdata;
        CLEANUP(arena_freep) Arena *arena = arena_new(0);
        GrantState state = e->state;
        OAuthToken token;
        int r = grant_obtain_token(e->requesting, &cache.is_stopping, &state, arena, &token);
        cache_lock();
        entry_update(e, r, &token, state);
        client_config_unref(steal(e->requesting));
        cache_unlock();
        return NULL;
}

static void request_start(TokenEntry *e, const OAuthClient *client)
{
        if (e->is_joinable)
                must(pthread_join(e->thread, NULL) == 0);
        (void)config_ref(client->config);
        e->requesting = client;
        e->is_joinable = pthread_create(&e->thread, NULL, request_run, e) == 0;
        if (e->is_joinable)
                return;
        client_config_unref(steal(e->requesting));
        entry_update(e, -EIO, &(OAuthToken){ .error = TEXT("could not start a thread for the OAuth request") },
                     e->state);
}

/* Starts a token request if one is due. A token file is instead read on every call, because it is local and small. */
static void entry_renew_if_due(TokenEntry *e, const OAuthClient *client, MonoTime now, Arena *arena)
{
        if (client->grant == OAUTH_TOKEN_FILE) {
                OAuthToken token;
                int r = grant_obtain_token(client, NULL, &e->state, arena, &token);
                entry_update(e, r, &token, e->state);
        } else if (!e->requesting && !mono_before(now, e->renew_at) && !mono_before(now, e->retry_at)) {
                request_start(e, client);
        }
}

static int token_get_nonblocking(const OAuthClient *client, bool awaits_renewal, Arena *arena, OAuthToken *ret)
{
        cache_lock();
        client = current_client_definition(client);
        TokenEntry *e = entry_find_or_add(client);
        MonoTime now = clock_boot();
        entry_renew_if_due(e, client, now, arena);
        bool is_usable = mono_before(now, e->usable_until);
        int r = 0;
        *ret = (OAuthToken){ 0 };
        if (e->requesting && (!is_usable || awaits_renewal || e->is_doubted)) {
                r = -EINPROGRESS;
        } else if (is_usable) {
                *ret = (OAuthToken){ .value = arena_text(arena, e->token), .lifetime = mono_since(e->expires_at, now) };
        } else {
                r = e->result;
                ret->error = arena_text(arena, e->error);
        }
        cache_unlock();
        return r;
}

int oauth_token_poll(const OAuthClient *client, Arena *arena, OAuthToken *ret)
{
        return token_get_nonblocking(client, false, arena, ret);
}

int oauth_token(const OAuthClient *client, const atomic_bool *is_cancelled, Arena *arena, OAuthToken *ret)
{
        while (!is_cancelled || !atomic_load(is_cancelled)) {
                int r = token_get_nonblocking(client, true, arena, ret);
                if (r != -EINPROGRESS)
                        return r;
                (void)poll(NULL, 0, (int)(OAUTH_POLL_INTERVAL.us / 1000));
        }
        *ret = (OAuthToken){ .error = TEXT("the OAuth request was cancelled") };
        return -ECANCELED;
}

void oauth_reject(const OAuthClient *client, Text token)
{
        cache_lock();
        TokenEntry *e = entry_find_or_add(current_client_definition(client));
        if (text_equal(e->token, token)) /* otherwise it has been replaced already */
                e->renew_at = e->usable_until = (MonoTime){ 0 };
        cache_unlock();
}

bool oauth_renew_after(const OAuthClient *client, Text token, int status)
{
        if (status == 401)
                oauth_reject(client, token);
        if (status != 403)
                return status == 401;
        cache_lock();
        TokenEntry *e = entry_find_or_add(current_client_definition(client));
        bool is_current = text_equal(e->token, token), is_trusted = mono_before(clock_boot(), e->trusted_until);
        if (is_current && !is_trusted) {
                e->renew_at = (MonoTime){ 0 };
                e->is_doubted = true;
        }
        cache_unlock();
        return !is_current || (!is_trusted && client->grant != OAUTH_TOKEN_FILE);
}

int http_fetch_with_oauth(const OAuthClient *client, const HttpRequest *request, Arena *arena, HttpResponse *ret)
{
        if (!client)
                return http_fetch(request, arena, ret);
        for (bool is_retry = false;; is_retry = true) {
                OAuthToken token;
                int r = oauth_token(client, request->is_cancelled, arena, &token);
                if (r < 0) {
                        *ret = (HttpResponse){ .error = token.error };
                        return r;
                }
                HttpRequest authorized = *request;
                authorized.bearer = token.value;
                r = http_fetch(&authorized, arena, ret);
                if (ret->status >= 400)
                        ret->body = secret_hide(token.value, ret->body, arena);
                if (r < 0 || is_retry || !oauth_renew_after(client, token.value, ret->status))
                        return r;
        }
}

Text oauth_error(const OAuthClient *client, Arena *arena)
{
        cache_lock();
        client = current_client_definition(client);
        TokenEntry *e = entry_find_or_add(client);
        if (e->result < 0) /* retry, so that the error clears even if nothing needs a token */
                entry_renew_if_due(e, client, clock_boot(), arena);
        Text error = arena_text(arena, e->error);
        cache_unlock();
        return error;
}

void oauth_configure(const Config *config)
{
        cache_lock();
        Config *previous = cache.config;
        cache.config = config_ref(config);
        for (TokenEntry *e = cache.entries; e; e = e->next)
                e->retry_at = e->trusted_until = (MonoTime){ 0 };
        cache_unlock();
        (void)config_unref(previous);
}

void oauth_shutdown(void)
{
        atomic_store(&cache.is_stopping, true);
        for (TokenEntry *e = steal(cache.entries), *next; e; e = next) {
                next = e->next;
                if (e->is_joinable)
                        must(pthread_join(e->thread, NULL) == 0);
                (void)arena_free(e->arena);
                free(e);
        }
        cache.config = config_unref(cache.config);
        atomic_store(&cache.is_stopping, false);
}
