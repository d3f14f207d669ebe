#include "config/certificate.h"

#include <arpa/inet.h>
#include <gnutls/crypto.h>
#include <gnutls/gnutls.h>
#include <gnutls/x509.h>
#include <stdio.h>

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

/* ---- Creating a self-signed certificate ---- */

enum {
        VALID_DAYS = 3653,
        SERIAL_BYTES = 16,
};

typedef struct BinaryAddress {
        unsigned char bytes[sizeof(struct in6_addr)];
        unsigned length; /* 0 if the text is not an IP address. */
} BinaryAddress;

static BinaryAddress address_parse(Text host)
{
        BinaryAddress address = { 0 };
        char text[INET6_ADDRSTRLEN];
        if (snprintf(text, sizeof(text), TEXT_F, TEXT_ARG(host)) >= (int)sizeof(text))
                return address;
        if (inet_pton(AF_INET, text, address.bytes) == 1)
                address.length = sizeof(struct in_addr);
        else if (inet_pton(AF_INET6, text, address.bytes) == 1)
                address.length = sizeof(struct in6_addr);
        return address;
}

bool host_is_ip_address(Text host)
{
        return address_parse(host).length > 0;
}

/* The following functions return a GnuTLS error code. */

static int subject_set(gnutls_x509_crt_t certificate, Text host)
{
        const BinaryAddress address = address_parse(host);
        const int r = gnutls_x509_crt_set_dn_by_oid(certificate, GNUTLS_OID_X520_COMMON_NAME, 0, host.data,
                                                    (unsigned)host.len);
        if (r < 0)
                return r;
        return gnutls_x509_crt_set_subject_alt_name(certificate, GNUTLS_SAN_IPADDRESS, address.bytes, address.length,
                                                    GNUTLS_FSAN_SET);
}

/* Browsers refuse a second certificate with the same issuer and serial number, so the number is random. */
static int serial_set(gnutls_x509_crt_t certificate)
{
        unsigned char serial[SERIAL_BYTES];
        const int r = gnutls_rnd(GNUTLS_RND_NONCE, serial, sizeof(serial));
        if (r < 0)
                return r;
        serial[0] = 1; /* The number must be positive, and must not start with a zero byte. */
        return gnutls_x509_crt_set_serial(certificate, serial, sizeof(serial));
}

/* It is valid from the day before, for devices whose clock is behind. */
static int validity_set(gnutls_x509_crt_t certificate, WallTime now)
{
        const WallTime from = wall_sub(now, SPAN_DAY), until = wall_add(now, span_times(SPAN_DAY, VALID_DAYS));
        const int r = gnutls_x509_crt_set_activation_time(certificate, (time_t)(from.us / SPAN_SECOND.us));
        if (r < 0)
                return r;
        return gnutls_x509_crt_set_expiration_time(certificate, (time_t)(until.us / SPAN_SECOND.us));
}

/* It is not a CA certificate, so a device that trusts it trusts no other site because of it. */
static int purpose_set(gnutls_x509_crt_t certificate)
{
        int r = gnutls_x509_crt_set_basic_constraints(certificate, false, -1);
        if (r < 0)
                return r;
        r = gnutls_x509_crt_set_key_usage(certificate, GNUTLS_KEY_DIGITAL_SIGNATURE);
        if (r < 0)
                return r;
        return gnutls_x509_crt_set_key_purpose_oid(certificate, GNUTLS_KP_TLS_WWW_SERVER, false);
}

static int certificate_sign(gnutls_x509_crt_t certificate, gnutls_x509_privkey_t key, Text address, WallTime now)
{
        int r = gnutls_x509_crt_set_version(certificate, 3);
        if (r >= 0)
                r = gnutls_x509_crt_set_key(certificate, key);
        if (r >= 0)
                r = subject_set(certificate, address);
        if (r >= 0)
                r = serial_set(certificate);
        if (r >= 0)
                r = validity_set(certificate, now);
        if (r >= 0)
                r = purpose_set(certificate);
        if (r >= 0)
                r = gnutls_x509_crt_sign2(certificate, certificate, key, GNUTLS_DIG_SHA256, 0);
        return r;
}

static int pem_export(gnutls_x509_crt_t certificate, gnutls_x509_privkey_t key, Arena *arena, Certificate *ret)
{
        gnutls_datum_t certificate_pem = { 0 }, key_pem = { 0 };
        int r = gnutls_x509_crt_export2(certificate, GNUTLS_X509_FMT_PEM, &certificate_pem);
        if (r >= 0)
                r = gnutls_x509_privkey_export2_pkcs8(key, GNUTLS_X509_FMT_PEM, NULL, GNUTLS_PKCS_PLAIN, &key_pem);
        if (r >= 0)
                *ret = (Certificate){
                        .chain = arena_text(arena, (Text){ (const char *)certificate_pem.data, certificate_pem.size }),
                        .key = arena_text(arena, (Text){ (const char *)key_pem.data, key_pem.size }),
                };
        gnutls_free(certificate_pem.data);
        gnutls_free(key_pem.data);
        return r;
}

const char *certificate_create_self_signed(Text address, WallTime now, Arena *arena, Certificate *ret)
{
        gnutls_x509_privkey_t key = NULL;
        gnutls_x509_crt_t certificate = NULL;
        int r = gnutls_x509_privkey_init(&key);
        if (r >= 0)
                r = gnutls_x509_privkey_generate(key, GNUTLS_PK_ECDSA, GNUTLS_CURVE_TO_BITS(GNUTLS_ECC_CURVE_SECP256R1),
                                                 0);
        if (r >= 0)
                r = gnutls_x509_crt_init(&certificate);
        if (r >= 0)
                r = certificate_sign(certificate, key, address, now);
        if (r >= 0)
                r = pem_export(certificate, key, arena, ret);
        gnutls_x509_crt_deinit(certificate);
        gnutls_x509_privkey_deinit(key);
        return r < 0 ? gnutls_strerror(r) : NULL;
}
