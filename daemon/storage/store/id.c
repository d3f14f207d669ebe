#include "store/id.h"

#include <inttypes.h>
#include <openssl/crypto.h>
#include <openssl/evp.h>
#include <openssl/rand.h>
#include <openssl/sha.h>
#include <pthread.h>

#include "base/hex.h"

static EVP_MD *sha256;

static void sha256_find(void)
{
        sha256 = EVP_MD_fetch(NULL, "SHA256", NULL);
        must(sha256 != NULL);
}

/* SHA256() looks for its method each time, which takes longer than to use it. */
static void hash_make(const void *bytes, size_t len, uint8_t ret[static SHA256_DIGEST_LENGTH])
{
        static pthread_once_t once = PTHREAD_ONCE_INIT;
        must(pthread_once(&once, sha256_find) == 0 && EVP_Digest(bytes, len, ret, NULL, sha256, NULL) == 1);
}

static CaseId id_finish(const uint8_t first[static 6], const uint8_t hash[static SHA256_DIGEST_LENGTH])
{
        CaseId id;
        memcpy(id.bytes, first, 6);
        memcpy(id.bytes + 6, hash, 10);
        id.bytes[6] = (uint8_t)(0x80 | (id.bytes[6] & 0x0f));
        id.bytes[8] = (uint8_t)(0x80 | (id.bytes[8] & 0x3f));
        return id;
}

/* Each part with its length before it: no two lists of parts give the same bytes. */
static size_t put_part(uint8_t *to, size_t at, size_t max, Text part)
{
        uint32_t len = (uint32_t)part.len;
        must(at + sizeof(len) + part.len <= max);
        memcpy(to + at, &len, sizeof(len));
        if (len > 0)
                memcpy(to + at + sizeof(len), part.data, part.len);
        return at + sizeof(len) + part.len;
}

static Text shortened(Text text, uint8_t hash[static SHA256_DIGEST_LENGTH])
{
        enum {
                PLAIN_MAX = 512
        };
        if (text.len <= PLAIN_MAX)
                return text;
        hash_make(text.data, text.len, hash);
        return (Text){ (const char *)hash, SHA256_DIGEST_LENGTH };
}

CaseId id_of_case(WallTime submitted, Text source, Text response_id)
{
        uint8_t bytes[1100], hash[SHA256_DIGEST_LENGTH], of_source[SHA256_DIGEST_LENGTH], of_id[SHA256_DIGEST_LENGTH];
        size_t len = put_part(bytes, 0, sizeof(bytes), shortened(source, of_source));
        len = put_part(bytes, len, sizeof(bytes), shortened(response_id, of_id));
        hash_make(bytes, len, hash);
        uint64_t ms = (uint64_t)MAX_OF(submitted.us, INT64_C(0)) / 1000;
        uint8_t first[6];
        for (int i = 0; i < 6; i++)
                first[i] = (uint8_t)(ms >> (40 - 8 * i));
        return id_finish(first, hash);
}

CaseId id_of_delivery(CaseId case_id, int32_t epoch, int32_t rung, int32_t occurrence, Text recipient, Text channel)
{
        uint8_t bytes[1200], hash[SHA256_DIGEST_LENGTH], of_recipient[SHA256_DIGEST_LENGTH],
                of_channel[SHA256_DIGEST_LENGTH];
        int32_t numbers[3] = { epoch, rung, occurrence };
        size_t len = put_part(bytes, 0, sizeof(bytes), (Text){ (const char *)case_id.bytes, sizeof(case_id.bytes) });
        len = put_part(bytes, len, sizeof(bytes), (Text){ (const char *)numbers, sizeof(numbers) });
        len = put_part(bytes, len, sizeof(bytes), shortened(recipient, of_recipient));
        len = put_part(bytes, len, sizeof(bytes), shortened(channel, of_channel));
        hash_make(bytes, len, hash);
        return id_finish(case_id.bytes, hash);
}

Text id_random(Arena *arena)
{
        unsigned long long random[2];
        must(RAND_bytes((uint8_t *)random, sizeof(random)) == 1);
        return arena_textf(arena, "%016llx%016llx", random[0], random[1]);
}

Text id_mark(Text key, Text source, Text id, Arena *arena)
{
        uint8_t bytes[1600], hash[SHA256_DIGEST_LENGTH];
        uint64_t halves[2];
        size_t len = put_part(bytes, 0, sizeof(bytes), shortened(key, hash));
        len = put_part(bytes, len, sizeof(bytes), shortened(source, hash));
        len = put_part(bytes, len, sizeof(bytes), shortened(id, hash));
        hash_make(bytes, len, hash);
        memcpy(halves, hash, sizeof(halves));
        return arena_textf(arena, "erased-%016" PRIx64 "%016" PRIx64, halves[0], halves[1]);
}

Text id_text(CaseId id, char buffer[static ID_TEXT_BYTES])
{
        return uuid_write(id.bytes, buffer);
}

bool id_parse(Text text, CaseId *ret)
{
        CaseId id = { { 0 } };
        if (!uuid_read(text, id.bytes) || !id_is_set(id))
                return false;
        *ret = id;
        return true;
}
