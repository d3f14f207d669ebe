/* init_certificate.h - creates the self-signed certificate with which a new installation serves HTTPS.
 * Owns:    nothing; the certificate and its key are PEM texts in the request's arena.
 * Errors:  false after request_fail(). */
#pragma once

#include "commands/request.h"
#include "config/certificate.h"

/* Returns true for an IPv4 or IPv6 address, without brackets. */
bool init_host_is_ip_address(Text host);

/* Creates a key, and a certificate that names the IP address and is valid for ten years. */
bool init_certificate_create(Request *q, Text address, WallTime now, Certificate *ret);
