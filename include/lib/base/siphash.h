/* siphash.h - SipHash-1-3, a keyed one-way hash for short texts.
 * Source: Aumasson and Bernstein, "SipHash: a fast short-input PRF" (2012).
 * OpenSSL has it too, but only behind EVP_MAC. That adds 600 instructions to every response, which exceeds the budget. */
#pragma once

#include "base/text.h"

typedef struct SipKey {
        uint64_t words[2];
} SipKey;

uint64_t siphash(SipKey key, Text text);
