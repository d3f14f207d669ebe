#include "web/survey_webhook.h"

#include <openssl/crypto.h>
#include <openssl/hmac.h>

#include "base/base64.h"
#include "base/hex.h"

enum {
        TIMESTAMP_TOLERANCE_SECONDS = 300
};

static const char WRONG_SIGNATURE[] = "the signature does not match the secret";

static bool secrets_are_equal(Text a, Text b)
{
        return a.len > 0 && a.len == b.len && CRYPTO_memcmp(a.data, b.data, a.len) == 0;
}

static Text hmac_compute(const SourceWebhook *webhook, Text key, Text message, Arena *arena)
{
        unsigned char *mac = arena_alloc(arena, EVP_MAX_MD_SIZE);
        unsigned bytes = 0;
        must(HMAC(EVP_get_digestbyname(webhook->algorithm.data), key.data, (int)key.len,
                  (const unsigned char *)message.data, message.len, mac, &bytes));
        return (Text){ (const char *)mac, bytes };
}

static bool base64_signature_matches(Text mac, Text signature, Arena *arena)
{
        Text bytes;
        return base64_read_exactly(signature, arena, &bytes) && secrets_are_equal(mac, bytes);
}

static bool hex_signature_matches(Text mac, Text signature, Arena *arena)
{
        Text bytes;
        return hex_decode(signature, arena, &bytes) && secrets_are_equal(mac, bytes);
}

static const char *hmac_check(const SourceWebhook *webhook, Text key, const WebRequest *r)
{
        const Text signature = text_trim(web_header(r, webhook->header.data));
        if (signature.len == 0)
                return "the signature header is missing; set the secret on the platform";
        const Text mac = hmac_compute(webhook, key, r->body, r->arena);
        const Text prefix = arena_join(r->arena, webhook->algorithm, TEXT("="));
        const bool has_prefix = text_starts(signature, prefix);
        const Text bare = text_from_offset(signature, has_prefix ? prefix.len : 0);
        if (webhook->scheme == WEBHOOK_HMAC)
                return base64_signature_matches(mac, bare, r->arena) || hex_signature_matches(mac, bare, r->arena)
                               ? NULL
                               : WRONG_SIGNATURE;
        return has_prefix == (webhook->scheme == WEBHOOK_TYPEFORM) && base64_signature_matches(mac, bare, r->arena)
                       ? NULL
                       : WRONG_SIGNATURE;
}

/* Returns the header "webhook-NAME", or "svix-NAME" if the sender uses the names of Svix, on which Standard Webhooks
 * is based. */
static Text standard_webhook_header(const WebRequest *r, const char *name)
{
        const char *prefix = web_header(r, "webhook-signature").data ? "webhook" : "svix";
        return web_header(r, arena_textf(r->arena, "%s-%s", prefix, name).data);
}

/* Verifies a Standard Webhooks signature and its timestamp. While the sender rotates its secret, the header has
 * several signatures, and one match is enough. */
static const char *standard_webhook_check(const SourceWebhook *webhook, Text key, const WebRequest *r, WallTime now)
{
        const Text id = standard_webhook_header(r, "id"), timestamp = standard_webhook_header(r, "timestamp");
        Text signatures = standard_webhook_header(r, "signature");
        int64_t seconds = 0;
        if (id.len == 0 || signatures.len == 0 || !text_integer(timestamp, &seconds))
                return "webhook-id, webhook-timestamp or webhook-signature is missing";
        const Text mac = hmac_compute(webhook, key, arena_join(r->arena, id, TEXT("."), timestamp, TEXT("."), r->body),
                                      r->arena);
        bool is_signed = false;
        for (Text one; text_split(&signatures, ' ', &one);)
                is_signed |= text_starts(one, TEXT("v1,")) &&
                             base64_signature_matches(mac, text_from_offset(one, strlen("v1,")), r->arena);
        if (!is_signed)
                return WRONG_SIGNATURE;
        const int64_t here = now.us / SPAN_SECOND.us;
        if (seconds < here - TIMESTAMP_TOLERANCE_SECONDS || seconds > here + TIMESTAMP_TOLERANCE_SECONDS)
                return "webhook-timestamp is off by more than 5 minutes; check the clocks";
        return NULL;
}

/* Verifies a token in the header or in the query string. A token in the query string is compared both decoded and as
 * written, because people paste a "+" without escaping it. */
static const char *token_check(const SourceWebhook *webhook, Text key, const WebRequest *r)
{
        Text token = web_header(r, webhook->header.data ?: "Authorization"), query = r->query, word;
        if (token.len > strlen("Bearer ") && text_is_in_any_case((Text){ token.data, strlen("Bearer ") }, "Bearer "))
                token = text_from_offset(token, strlen("Bearer "));
        bool is_known = secrets_are_equal(key, text_trim(token));
        for (Text value; text_split(&query, '&', &value);)
                if (text_split(&value, '=', &word) && text_is(word, "token"))
                        is_known |=
                                secrets_are_equal(key, value) || secrets_are_equal(key, web_decode(r->arena, value));
        return is_known ? NULL : "the token is missing or wrong";
}

const char *survey_webhook_check(const SourceWebhook *webhook, const WebRequest *r, WallTime now)
{
        const char *reason = WRONG_SIGNATURE;
        for (size_t i = 0; reason && i < COUNT_OF(webhook->keys) && webhook->keys[i].data; i++) {
                const Text key = webhook->keys[i];
                if (webhook->scheme == WEBHOOK_STANDARD)
                        reason = standard_webhook_check(webhook, key, r, now);
                else if (webhook->scheme == WEBHOOK_TOKEN)
                        reason = token_check(webhook, key, r);
                else
                        reason = hmac_check(webhook, key, r);
                if (reason != WRONG_SIGNATURE && webhook->scheme != WEBHOOK_TOKEN)
                        break; /* The request succeeded, or failed in a way that another key cannot change. */
        }
        return reason;
}

bool survey_webhook_has_credential(const SourceWebhook *webhook, const WebRequest *r)
{
        if (webhook->scheme == WEBHOOK_STANDARD)
                return standard_webhook_header(r, "signature").len > 0;
        return web_header(r, webhook->header.data ?: "Authorization").len > 0 ||
               (webhook->scheme == WEBHOOK_TOKEN && web_parameter(r->arena, r->query, "token").len > 0);
}

bool survey_webhook_is_ping(const WebRequest *r)
{
        return text_is(r->body, "{\"event\":\"testEndpoint\"}");
}
