#include "grant.h"

#include <errno.h>

#include "base/clock.h"
#include "base/encoding.h"
#include "base/json.h"
#include "deliver/answer.h"
#include "files/file.h"
#include "jwt.h"
#include "text/sink.h"

enum {
        TOKEN_BYTES_MAX = 32 * 1024,
        LIFETIME_SECONDS_MAX = 86400,
        LIFETIME_SECONDS_ASSUMED = 900,
        FILE_LIFETIME_SECONDS_ASSUMED = 300, /* the token in a file is already some minutes old */
        DESCRIPTION_BYTES_MAX = 200,
};

/* Accepts any visible ASCII character. RFC 6750 allows fewer, but Salesforce tokens contain "!". */
static bool token_is_well_formed(Text token)
{
        for (size_t i = 0; i < token.len; i++)
                if (token.data[i] <= ' ' || token.data[i] > '~')
                        return false;
        return token.len > 0 && token.len <= TOKEN_BYTES_MAX;
}

static Span token_lifetime(Text token, int assumed_seconds, Arena *arena)
{
        WallTime expiry = jwt_expiry(token, arena);
        return wall_is_set(expiry) ? wall_since(expiry, clock_wall()) : span_times(SPAN_SECOND, assumed_seconds);
}

static int token_file_read(const OAuthClient *client, Arena *arena, OAuthToken *ret)
{
        Text content = TEXT("");
        int r = file_read(arena, client->token_file.data, TOKEN_BYTES_MAX, &content);
        Text token = text_trim(text_decode_if_marked(arena, content));
        Span lifetime = token_lifetime(token, FILE_LIFETIME_SECONDS_ASSUMED, arena);
        const char *fault = NULL;
        if (r < 0)
                fault = strerrordesc_np(-r);
        else if (!token_is_well_formed(token))
                fault = "the file must contain one token on one line";
        else if (lifetime.us <= 0)
                fault = "the token has expired; check the job that renews it";
        if (fault) {
                ret->error = arena_textf(arena, "could not use token_file %s: %s", client->token_file.data, fault);
                return -EIO;
        }
        *ret = (OAuthToken){ .value = arena_text(arena, token), .lifetime = lifetime };
        return 0;
}

/* ---- the request ------------------------------------------------------------------------------------------------ */

static void form_put(Buffer *form, const char *name, Text value)
{
        if (value.len > 0)
                buffer_putf(form, "%s%s=%s", form->len > 0 ? "&" : "", name, sink_url(form->arena, value).data);
}

/* Builds the token request. `credential` is the refresh token or the JWT assertion, if the grant has one. */
static HttpRequest request_make(const OAuthClient *client, Text credential, bool uses_basic, Arena *arena)
{
        HttpRequest request = {
                .url = client->token_url,
                .headers = TEXT("content-type: application/x-www-form-urlencoded\r\naccept: application/json\r\n"),
                .proxy = client->config->proxy,
                .ca_file = client->ca_file,
                .allows_private_network = client->allows_private_network,
                .allows_plain_http = client->allows_plain_http,
        };
        Buffer form = buffer_in(arena);
        if (client->grant == OAUTH_JWT_BEARER) {
                form_put(&form, "grant_type", TEXT("urn:ietf:params:oauth:grant-type:jwt-bearer"));
                form_put(&form, "assertion", credential);
        } else {
                form_put(&form, "grant_type",
                         client->grant == OAUTH_REFRESH_TOKEN ? TEXT("refresh_token") : TEXT("client_credentials"));
                form_put(&form, "refresh_token", credential);
                form_put(&form, "scope", client->scope);
                form_put(&form, "audience", client->audience);
        }
        if (uses_basic) {
                request.user = sink_url(arena, client->client_id);
                request.password = sink_url(arena, client->client_secret.value);
        } else {
                form_put(&form, "client_id", client->client_id);
                form_put(&form, "client_secret", client->client_secret.value);
        }
        request.body = buffer_text(&form);
        return request;
}

/* ---- the response ----------------------------------------------------------------------------------------------- */

static const JsonValue *response_json(const HttpResponse *response, Arena *arena)
{
        const JsonValue *root = NULL;
        return json_read_in(arena, response->body, &root) == JSON_FAULT_NONE ? root : NULL;
}

static const char *suspect_option_names(const OAuthClient *client, Text code)
{
        if (text_is(code, "invalid_scope") || text_is(code, "invalid_resource"))
                return "scope";
        if (text_is(code, "unsupported_grant_type"))
                return "grant";
        if (!code.data || text_is(code, "invalid_request"))
                return "token_url and scope";
        if (client->grant == OAUTH_JWT_BEARER)
                return "service_account, subject and scope";
        if (client->grant == OAUTH_REFRESH_TOKEN && text_is(code, "invalid_grant"))
                return "refresh_token";
        return "client_id and client_secret";
}

/* Returns the first line of a text from the provider, with the secrets hidden, because a provider may echo what it
 * was sent. */
static Text provider_text_sanitise(const OAuthClient *client, Text credential, Text text, Arena *arena)
{
        const Text secrets[] = { client->client_secret.value, credential };
        Text line = TEXT("");
        for (size_t i = 0; i < COUNT_OF(secrets); i++)
                text = secret_hide(sink_url(arena, secrets[i]), secret_hide(secrets[i], text, arena), arena);
        (void)text_split(&text, '\n', &line);
        return sink_log(arena, text_cut(text_trim(line), DESCRIPTION_BYTES_MAX));
}

static int refusal_read(const OAuthClient *client, Text credential, const HttpResponse *response, Arena *arena,
                        OAuthToken *ret)
{
        const JsonValue *root = response_json(response, arena);
        Text code = json_text(json_get(root, TEXT("error")));
        Text description = json_text(json_get(root, TEXT("error_description")));
        bool is_outage = response->status >= 500 || response->status == 429 || response->status == 408;
        Buffer b = buffer_in(arena);
        if (is_outage)
                buffer_put_literal(&b, "the identity provider is unavailable");
        else
                buffer_putf(&b, "no token was issued; check %s", suspect_option_names(client, code));
        buffer_putf(&b, ": HTTP %d", response->status);
        if (code.len > 0)
                buffer_putf(&b, " %s", provider_text_sanitise(client, credential, code, arena).data);
        if (description.len > 0)
                buffer_putf(&b, ": %s", provider_text_sanitise(client, credential, description, arena).data);
        ret->error = buffer_text(&b);
        return is_outage ? -EIO : -EACCES;
}

/* expires_in may be missing, or a number in quotes. */
static Span lifetime_read(const JsonValue *root, Text token, Arena *arena)
{
        const JsonValue *expires_in = json_get(root, TEXT("expires_in"));
        double seconds;
        if ((json_number(expires_in, &seconds) || text_number(json_text(expires_in), &seconds)) && seconds >= 1)
                return span_times(SPAN_SECOND, (int64_t)MIN_OF(seconds, (double)LIFETIME_SECONDS_MAX));
        Span lifetime = token_lifetime(token, LIFETIME_SECONDS_ASSUMED, arena);
        /* A new token that seems expired means that the clocks disagree, so a minute is assumed. */
        return lifetime.us >= SPAN_SECOND.us ? lifetime : SPAN_MINUTE;
}

static bool response_rejects_client(const HttpResponse *response, Arena *arena)
{
        Text code = json_text(json_get(response_json(response, arena), TEXT("error")));
        return response->status == 401 || text_is(code, "invalid_client") || text_is(code, "invalid_request");
}

/* Providers differ in where they want the client secret; "auto" tries the other place after a refusal. */
static int token_request_post(const OAuthClient *client, Text credential, const atomic_bool *is_cancelled,
                              GrantState *state, Arena *arena, HttpResponse *ret)
{
        bool uses_basic = text_is(client->client_auth, "basic") || state->prefers_basic;
        HttpRequest request = request_make(client, credential, uses_basic, arena);
        request.is_cancelled = is_cancelled;
        int r = http_fetch(&request, arena, ret);
        if (r < 0 || !text_is(client->client_auth, "auto") || !client->client_secret.value.data ||
            !response_rejects_client(ret, arena))
                return r;
        HttpResponse second;
        request = request_make(client, credential, !uses_basic, arena);
        request.is_cancelled = is_cancelled;
        if (http_fetch(&request, arena, &second) >= 0 && !response_rejects_client(&second, arena)) {
                state->prefers_basic = !uses_basic;
                *ret = second;
        }
        return 0;
}

static int provider_token_fetch(const OAuthClient *client, const atomic_bool *is_cancelled, GrantState *state,
                                Arena *arena, OAuthToken *ret)
{
        Text credential = TEXT_NONE;
        if (client->grant == OAUTH_REFRESH_TOKEN)
                credential = state->refresh_token.data ? state->refresh_token : client->refresh_token.value;
        if (client->grant == OAUTH_JWT_BEARER)
                credential = jwt_assertion(client, clock_wall(), arena);
        if (client->grant == OAUTH_JWT_BEARER && !credential.data) {
                ret->error = TEXT("service_account does not contain an unencrypted RSA private key");
                return -EACCES;
        }
        HttpResponse response;
        if (token_request_post(client, credential, is_cancelled, state, arena, &response) < 0) {
                ret->error = response.error;
                return -EIO;
        }
        const JsonValue *root = response_json(&response, arena);
        Text token = json_text(json_get(root, TEXT("access_token")));
        Text refresh_token = json_text(json_get(root, TEXT("refresh_token")));
        if (response.status / 100 != 2 || !token_is_well_formed(token))
                return refusal_read(client, credential, &response, arena, ret);
        if (refresh_token.len > 0)
                state->refresh_token = refresh_token;
        *ret = (OAuthToken){ .value = arena_text(arena, token), .lifetime = lifetime_read(root, token, arena) };
        return 0;
}

int grant_obtain_token(const OAuthClient *client, const atomic_bool *is_cancelled, GrantState *state, Arena *arena,
                       OAuthToken *ret)
{
        *ret = (OAuthToken){ 0 };
        int r = client->grant == OAUTH_TOKEN_FILE ? token_file_read(client, arena, ret)
                                                  : provider_token_fetch(client, is_cancelled, state, arena, ret);
        if (r < 0)
                ret->error = arena_join(arena, TEXT("oauth \""), client->name, TEXT("\": "), ret->error);
        return r;
}
