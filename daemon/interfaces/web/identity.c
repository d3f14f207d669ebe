#include "identity.h"

#include "base/arena.h"

enum {
        CHAIN_MAX = 16
};

typedef struct Identity Identity;
struct Identity {
        Identity *before;
        Arena *arena;
        Certificate written;
        gnutls_pcert_st chain[CHAIN_MAX];
        unsigned chain_length;
        gnutls_privkey_t key;
};

static Identity *shown; /* NULL: none */

static gnutls_datum_t datum_of(Text text)
{
        return (gnutls_datum_t){ (unsigned char *)(uintptr_t)text.data, (unsigned)text.len };
}

void identity_show(const Certificate *certificate)
{
        if (shown && text_equal(shown->written.chain, certificate->chain) &&
            text_equal(shown->written.key, certificate->key))
                return;
        Arena *arena = arena_new(4096);
        Identity *identity = arena_new_of(arena, Identity);
        *identity = (Identity){ .before = shown, .arena = arena, .chain_length = CHAIN_MAX };
        identity->written.chain = arena_text(arena, certificate->chain);
        identity->written.key = arena_text(arena, certificate->key);
        const gnutls_datum_t chain = datum_of(identity->written.chain), key = datum_of(identity->written.key);
        must(gnutls_pcert_list_import_x509_raw(identity->chain, &identity->chain_length, &chain, GNUTLS_X509_FMT_PEM,
                                               0) >= 0);
        must(gnutls_privkey_init(&identity->key) >= 0);
        must(gnutls_privkey_import_x509_raw(identity->key, &key, GNUTLS_X509_FMT_PEM, NULL, 0) >= 0);
        shown = identity;
}

void identity_forget(void)
{
        while (shown) {
                Identity *identity = shown;
                shown = identity->before;
                for (unsigned i = 0; i < identity->chain_length; i++)
                        gnutls_pcert_deinit(&identity->chain[i]);
                gnutls_privkey_deinit(identity->key);
                (void)arena_free(identity->arena);
        }
}

int identity_give(gnutls_session_t session UNUSED, const gnutls_datum_t *authorities UNUSED, int authority_count UNUSED,
                  const gnutls_pk_algorithm_t *algorithms UNUSED, int algorithm_count UNUSED,
                  gnutls_pcert_st **ret_chain, unsigned *ret_chain_length, gnutls_privkey_t *ret_key)
{
        must(shown != NULL);
        *ret_chain = shown->chain;
        *ret_chain_length = shown->chain_length;
        *ret_key = shown->key;
        return 0;
}
