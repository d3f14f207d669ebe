/* certificate.h - what a server proves its name with: a certificate, with those it follows from, and its key.
 * Format:  PEM, as certbot and others write it. Pure. */
#pragma once

#include "base/text.h"

typedef struct Certificate {
        Text chain, key; /* absent: there is none */
} Certificate;

/* Why it cannot be used, as the end of a sentence; NULL: it can. */
const char *certificate_fault(const Certificate *certificate);
