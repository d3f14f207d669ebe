#include "base/siphash.h"

#include <endian.h>
#include <openssl/core_names.h>
#include <openssl/evp.h>

SipHasher *siphasher_new(void)
{
        unsigned hash_bytes = sizeof(uint64_t), compression_rounds = 1, final_rounds = 3;
        const OSSL_PARAM parameters[] = { OSSL_PARAM_uint(OSSL_MAC_PARAM_SIZE, &hash_bytes),
                                          OSSL_PARAM_uint(OSSL_MAC_PARAM_C_ROUNDS, &compression_rounds),
                                          OSSL_PARAM_uint(OSSL_MAC_PARAM_D_ROUNDS, &final_rounds), OSSL_PARAM_END };
        EVP_MAC *algorithm = EVP_MAC_fetch(NULL, "SIPHASH", "-fips");
        must(algorithm != NULL);
        EVP_MAC_CTX *context = EVP_MAC_CTX_new(algorithm);
        EVP_MAC_free(algorithm);
        must(context != NULL);
        must(EVP_MAC_CTX_set_params(context, parameters));
        return context;
}

SipHasher *siphasher_free(SipHasher *hasher)
{
        EVP_MAC_CTX_free(hasher);
        return NULL;
}

uint64_t siphash(SipHasher *hasher, SipKey key, Text text)
{
        const uint64_t stored_key[] = { htole64(key.words[0]), htole64(key.words[1]) };
        uint64_t hash = 0;
        must(EVP_MAC_init(hasher, (const unsigned char *)stored_key, sizeof(stored_key), NULL));
        must(EVP_MAC_update(hasher, (const unsigned char *)text.data, text.len));
        must(EVP_MAC_final(hasher, (unsigned char *)&hash, NULL, sizeof(hash)));
        return le64toh(hash);
}
