/* certificate.h - what a server proves its name with: a certificate, with those it follows from, and its key.
 * Format:  PEM, as certbot and others write it. */
#pragma once

#include "base/arena.h"
#include "base/instant.h"
#include "base/text.h"

typedef struct Certificate {
        Text chain, key; /* absent: there is none */
        Text path;       /* The file that has the chain, if it was read from one. */
} Certificate;

/* Why it cannot be used, as the end of a sentence; NULL: it can. */
const char *certificate_fault(const Certificate *certificate);

/* Returns true if the certificate is its own issuer, and names this host name or IP address. */
bool certificate_is_self_signed_for(const Certificate *certificate, const char *host);

/* Returns true for an IPv4 or IPv6 address, without brackets. */
bool host_is_ip_address(Text host);

/* Creates a random key, and a certificate that names the IP address and is valid for ten years. Returns NULL, or the
 * library's error text. */
const char *certificate_create_self_signed(Text address, WallTime now, Arena *arena, Certificate *ret);
