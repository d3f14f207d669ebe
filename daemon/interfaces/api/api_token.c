#include "api_token.h"

#include <openssl/crypto.h>
#include <openssl/sha.h>

#include "web/quota.h"

typedef struct TokenHash {
        unsigned char bytes[SHA256_DIGEST_LENGTH];
} TokenHash;

static TokenHash digest_of(Text text)
{
        TokenHash digest;
        must(SHA256((const unsigned char *)text.data, text.len, digest.bytes) != NULL);
        return digest;
}

/* How long it takes says nothing: digests are compared, and all of them. */
const ApiToken *api_token_find(const Config *config, Text authorization)
{
        Text scheme, rest = authorization;
        if (!text_split(&rest, ' ', &scheme) || !text_is_in_any_case(scheme, "Bearer") || !rest.data)
                return NULL;
        const TokenHash given = digest_of(text_trim(rest));
        const ApiToken *found = NULL;
        for (size_t i = 0; i < config->api_token_count; i++) {
                const TokenHash known = digest_of(config->api_tokens[i].token.value);
                if (CRYPTO_memcmp(known.bytes, given.bytes, sizeof(given.bytes)) == 0)
                        found = &config->api_tokens[i];
        }
        return found;
}

Span api_token_take(const ApiToken *token, MonoTime now)
{
        static const Quota quota = { .per_second = 20, .at_once = 100 };
        return quota_take(&quota, token->asked_until, now);
}
