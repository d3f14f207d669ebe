#include "base/siphash.h"

#include <endian.h>
#include <string.h>

static inline uint64_t rotate_left(uint64_t word, int bits)
{
        return word << bits | word >> (64 - bits);
}

static inline void sip_round(uint64_t v[static 4])
{
        v[0] += v[1];
        v[1] = rotate_left(v[1], 13) ^ v[0];
        v[0] = rotate_left(v[0], 32);
        v[2] += v[3];
        v[3] = rotate_left(v[3], 16) ^ v[2];
        v[0] += v[3];
        v[3] = rotate_left(v[3], 21) ^ v[0];
        v[2] += v[1];
        v[1] = rotate_left(v[1], 17) ^ v[2];
        v[2] = rotate_left(v[2], 32);
}

static inline void word_absorb(uint64_t v[static 4], uint64_t word)
{
        v[3] ^= word;
        sip_round(v);
        v[0] ^= word;
}

uint64_t siphash(SipKey key, Text text)
{
        uint64_t v[4] = { key.words[0] ^ UINT64_C(0x736f6d6570736575), key.words[1] ^ UINT64_C(0x646f72616e646f6d),
                          key.words[0] ^ UINT64_C(0x6c7967656e657261), key.words[1] ^ UINT64_C(0x7465646279746573) };
        size_t at = 0;
        for (; text.len - at >= sizeof(uint64_t); at += sizeof(uint64_t)) {
                uint64_t word;
                memcpy(&word, text.data + at, sizeof(word));
                word_absorb(v, le64toh(word));
        }

        uint64_t last = (uint64_t)text.len << 56;
        for (int shift = 0; at < text.len; at++, shift += 8)
                last |= (uint64_t)(uint8_t)text.data[at] << shift;
        word_absorb(v, last);

        v[2] ^= 0xff;
        sip_round(v);
        sip_round(v);
        sip_round(v);
        return v[0] ^ v[1] ^ v[2] ^ v[3];
}
