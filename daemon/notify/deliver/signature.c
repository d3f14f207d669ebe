#include "deliver/signature.h"

#include <openssl/core_names.h>
#include <openssl/evp.h>

#include "base/base64.h"
#include "config/syntax.h"

/* HMAC() looks up its algorithms on every call, which costs more than hashing an alert. */
static EVP_MAC_CTX *hmac_context(void)
{
        static EVP_MAC_CTX *context;
        if (context)
                return context;
        char digest[] = OSSL_DIGEST_NAME_SHA2_256;
        const OSSL_PARAM parameters[] = { OSSL_PARAM_utf8_string(OSSL_MAC_PARAM_DIGEST, digest, strlen(digest)),
                                          OSSL_PARAM_END };
        EVP_MAC *mac = EVP_MAC_fetch(NULL, OSSL_MAC_NAME_HMAC, NULL);
        must(mac && (context = EVP_MAC_CTX_new(mac)) && EVP_MAC_CTX_set_params(context, parameters));
        EVP_MAC_free(mac);
        return context;
}

/* Setting a key costs two blocks of SHA-256, so the context keeps it while the secret stays the same. Before OpenSSL
 * 3.0.3, that gave wrong signatures. */
static EVP_MAC_CTX *hmac_begin(Text secret, Arena *arena)
{
        static char last[128];
        EVP_MAC_CTX *context = hmac_context();
        if (last[0] && text_is(secret, last)) {
                must(EVP_MAC_init(context, NULL, 0, NULL));
                return context;
        }
        must(webhook_secret_is_good(secret) && secret.len < sizeof(last));
        const Text key = base64_read(text_from_offset(secret, strlen("whsec_")), arena);
        must(EVP_MAC_init(context, (const unsigned char *)key.data, key.len, NULL));
        *(char *)mempcpy(last, secret.data, secret.len) = '\0';
        return context;
}

Text webhook_sign(Text secret, Text id, int64_t timestamp_seconds, Text body, Arena *arena)
{
        must(memchr(id.data, '.', id.len) == NULL);
        Buffer digits = buffer_in(arena);
        buffer_put_integer(&digits, timestamp_seconds);
        Text input = arena_join(arena, id, TEXT("."), buffer_text(&digits), TEXT("."), body);
        unsigned char mac[EVP_MAX_MD_SIZE];
        size_t bytes = 0;
        EVP_MAC_CTX *context = hmac_begin(secret, arena);
        must(EVP_MAC_update(context, (const unsigned char *)input.data, input.len) &&
             EVP_MAC_final(context, mac, &bytes, sizeof(mac)));
        Buffer b = buffer_in(arena);
        buffer_put_literal(&b, "v1,");
        base64_put(&b, (Text){ (const char *)mac, bytes });
        return buffer_text(&b);
}
