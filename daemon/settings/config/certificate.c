#include "config/certificate.h"

#include <gnutls/gnutls.h>

static gnutls_datum_t datum_of(Text text)
{
        return (gnutls_datum_t){ (unsigned char *)(uintptr_t)text.data, (unsigned)text.len };
}

const char *certificate_fault(const Certificate *certificate)
{
        gnutls_certificate_credentials_t credentials;
        const gnutls_datum_t chain = datum_of(certificate->chain), key = datum_of(certificate->key);
        int r = gnutls_certificate_allocate_credentials(&credentials);
        if (r < 0)
                return gnutls_strerror(r);
        r = gnutls_certificate_set_x509_key_mem(credentials, &chain, &key, GNUTLS_X509_FMT_PEM);
        gnutls_certificate_free_credentials(credentials);
        return r < 0 ? gnutls_strerror(r) : NULL;
}
