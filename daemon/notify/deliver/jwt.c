#include "jwt.h"

#include <openssl/err.h>
#include <openssl/pem.h>

#include "base/base64.h"
#include "base/json.h"

enum {
        ASSERTION_SECONDS = 180,
        SIGNATURE_BYTES_MAX = 1024,
};

static Text rs256_sign(Text pem, Text input, Arena *arena)
{
        unsigned char signature[SIGNATURE_BYTES_MAX];
        size_t bytes = sizeof(signature);
        char passphrase[] = ""; /* without one, OpenSSL would prompt on the terminal */
        BIO *bio = BIO_new_mem_buf(pem.data, (int)pem.len);
        EVP_PKEY *key = bio ? PEM_read_bio_PrivateKey(bio, NULL, NULL, passphrase) : NULL;
        EVP_MD_CTX *context = EVP_MD_CTX_new();
        const bool can_sign = key && context && EVP_PKEY_is_a(key, "RSA");
        const bool is_signed =
                can_sign && EVP_DigestSignInit(context, NULL, EVP_sha256(), NULL, key) == 1 &&
                EVP_DigestSign(context, signature, &bytes, (const unsigned char *)input.data, input.len) == 1;
        EVP_MD_CTX_free(context);
        EVP_PKEY_free(key);
        (void)BIO_free(bio);
        ERR_clear_error();
        return is_signed ? base64url_write((Text){ (const char *)signature, bytes }, arena) : TEXT_NONE;
}

static Text header_make(const OAuthClient *client, Arena *arena)
{
        Buffer b = buffer_in(arena);
        JsonWriter w = json_writer(&b);
        json_open(&w, '{');
        json_members(&w, J_WORD("alg", "RS256"), J_WORD("typ", "JWT"));
        if (client->key_id.data)
                json_field_text(&w, "kid", client->key_id);
        json_close(&w, '}');
        return base64url_write(buffer_text(&b), arena);
}

static Text claims_encode(const OAuthClient *client, WallTime now, Arena *arena)
{
        int64_t seconds = now.us / SPAN_SECOND.us;
        Buffer b = buffer_in(arena);
        JsonWriter w = json_writer(&b);
        json_open(&w, '{');
        json_members(&w, J_TEXT("iss", client->issuer),
                     J_TEXT("aud", client->audience.data ? client->audience : client->token_url),
                     J_INTEGER("iat", seconds), J_INTEGER("exp", seconds + ASSERTION_SECONDS));
        if (client->subject.data)
                json_field_text(&w, "sub", client->subject);
        if (client->scope.data)
                json_field_text(&w, "scope", client->scope);
        json_close(&w, '}');
        return base64url_write(buffer_text(&b), arena);
}

Text jwt_assertion(const OAuthClient *client, WallTime now, Arena *arena)
{
        Text input = arena_join(arena, header_make(client, arena), TEXT("."), claims_encode(client, now, arena));
        Text signature = rs256_sign(client->private_key, input, arena);
        return signature.data ? arena_join(arena, input, TEXT("."), signature) : TEXT_NONE;
}

WallTime jwt_expiry(Text token, Arena *arena)
{
        Text header, payload;
        if (!text_split(&token, '.', &header) || !text_split(&token, '.', &payload))
                return WALL_NONE;
        const JsonValue *claims = NULL;
        double seconds;
        if (json_read_in(arena, base64url_read(payload, arena), &claims) != JSON_FAULT_NONE ||
            !json_number(json_get(claims, TEXT("exp")), &seconds) || seconds < 1 || seconds > 1e12)
                return WALL_NONE;
        return (WallTime){ (int64_t)(seconds * 1e6) };
}
