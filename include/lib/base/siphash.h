/* siphash.h - SipHash-1-3, a keyed one-way hash for short texts. Hashes are stored, so the variant must not change.
 * Called:  a hasher is for one thread at a time. Reuse it, because making one costs more than many hashes. */
#pragma once

#include "base/text.h"

typedef struct SipKey {
        uint64_t words[2];
} SipKey;

typedef struct evp_mac_ctx_st SipHasher;

SipHasher *siphasher_new(void);
SipHasher *siphasher_free(SipHasher *hasher);
uint64_t siphash(SipHasher *hasher, SipKey key, Text text);
