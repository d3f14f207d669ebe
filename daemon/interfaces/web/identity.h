/* identity.h - the certificate that browsers are shown. One for the process: the library's callback does not say for whom it
 * asks, and only the page speaks TLS.
 * Owns:    the certificate and those before it, as a handshake may still be using one; there is a new one in two months.
 * Called:  from the loop thread only. */
#pragma once

#include <gnutls/abstract.h>

#include "config/certificate.h"

/* For handshakes to come; certificate_fault() has found none. */
void identity_show(const Certificate *certificate);
void identity_forget(void);

/* The library's gnutls_certificate_retrieve_function2. */
int identity_give(gnutls_session_t session, const gnutls_datum_t *authorities, int authority_count,
                  const gnutls_pk_algorithm_t *algorithms, int algorithm_count, gnutls_pcert_st **ret_chain,
                  unsigned *ret_chain_length, gnutls_privkey_t *ret_key);
