#include "config/certificate.h"

#include <gnutls/gnutls.h>
#include <gnutls/x509.h>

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

bool certificate_is_self_signed_for(const Certificate *certificate, const char *host)
{
        gnutls_x509_crt_t first;
        const gnutls_datum_t chain = datum_of(certificate->chain);
        if (gnutls_x509_crt_init(&first) < 0)
                return false;
        const bool is_self_signed = gnutls_x509_crt_import(first, &chain, GNUTLS_X509_FMT_PEM) >= 0 &&
                                    gnutls_x509_crt_check_issuer(first, first) != 0;
        const bool result = is_self_signed && gnutls_x509_crt_check_hostname(first, host) != 0;
        gnutls_x509_crt_deinit(first);
        return result;
}
