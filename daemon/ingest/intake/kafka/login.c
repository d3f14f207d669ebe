/* login.c - creates librdkafka clients and keeps their SASL credentials and TLS files current.
 * librdkafka asks for an OAUTHBEARER token on its background thread, at start and before expiry, but after a failure only
 * every ten seconds. So the daemon also passes new tokens on from its loop, with login_refresh(). */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

#include "base/clock.h"
#include "client.h"
#include "deliver/oauth.h"
#include "intake/intake.h"

/* The least time between two token renewals that a broker's rejection causes. */
static const Span REJECTION_INTERVAL = { 30 * INT64_C(1000000) };
static const Span TLS_CHECK_INTERVAL = { 5 * INT64_C(1000000) };

/* The opaque pointer of a client that uses OAuth. */
typedef struct KafkaLogin {
        Config *config; /* keeps oauth alive */
        const OAuthClient *oauth;
        atomic_bool is_cancelled;
        _Atomic uint64_t token_hash; /* the hash of the token that the client has */
        MonoTime rejected_at;
} KafkaLogin;

static void token_set(rd_kafka_t *client, KafkaLogin *login, const OAuthToken *token, Arena *arena)
{
        const KafkaConfig *kafka = &login->config->kafka;
        const char **extensions = arena_array(arena, const char *, 2 * kafka->oauth_extension_count);
        for (size_t i = 0; i < kafka->oauth_extension_count; i++) {
                Text name, value = kafka->oauth_extensions[i];
                must(text_split(&value, '=', &name));
                extensions[2 * i] = arena_text(arena, name).data;
                extensions[2 * i + 1] = arena_text(arena, value).data;
        }
        struct timespec now; /* librdkafka's clock; clock_wall() may follow the database's */
        must(clock_gettime(CLOCK_REALTIME, &now) == 0);
        const int64_t expires_ms =
                now.tv_sec * INT64_C(1000) + now.tv_nsec / 1000000 + MAX_OF(token->lifetime.us, SPAN_SECOND.us) / 1000;
        char error[ERROR_TEXT_BYTES];
        atomic_store(&login->token_hash, text_hash(token->value));
        if (rd_kafka_oauthbearer_set_token(client, token->value.data, expires_ms, "closedloopd", extensions,
                                           2 * kafka->oauth_extension_count, error, sizeof(error)))
                /* A fixed text is reported, because librdkafka's error may quote the token. */
                (void)rd_kafka_oauthbearer_set_token_failure(
                        client, "the token or kafka.oauth_extensions is not valid for SASL");
}

static void on_token_refresh(rd_kafka_t *client, const char *settings UNUSED, void *opaque)
{
        KafkaLogin *login = opaque;
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        OAuthToken token = { 0 };
        const int r = oauth_token(login->oauth, &login->is_cancelled, arena, &token);
        if (r >= 0)
                token_set(client, login, &token, arena);
        else if (r != -ECANCELED)
                (void)rd_kafka_oauthbearer_set_token_failure(client, arena_text(arena, token.error).data);
}

void login_refresh(rd_kafka_t *client)
{
        KafkaLogin *login = client ? rd_kafka_opaque(client) : NULL;
        if (!login)
                return;
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        OAuthToken token;
        if (oauth_token_poll(login->oauth, arena, &token) >= 0 &&
            text_hash(token.value) != atomic_load(&login->token_hash))
                token_set(client, login, &token, arena);
}

void login_rejected(rd_kafka_t *client)
{
        KafkaLogin *login = rd_kafka_opaque(client);
        if (!login ||
            (login->rejected_at.us != 0 && mono_since(clock_mono(), login->rejected_at).us < REJECTION_INTERVAL.us))
                return;
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        OAuthToken token;
        if (oauth_token_poll(login->oauth, arena, &token) < 0 ||
            text_hash(token.value) != atomic_load(&login->token_hash))
                return;
        login->rejected_at = clock_mono();
        oauth_reject(login->oauth, token.value);
}

void login_set_password(rd_kafka_t *client, Text password)
{
        char user[1024];
        size_t bytes = sizeof(user);
        if (!client || !password.data ||
            rd_kafka_conf_get(rd_kafka_conf(client), "sasl.username", user, &bytes) != RD_KAFKA_CONF_OK)
                return;
        rd_kafka_error_destroy(rd_kafka_sasl_set_credentials(client, user, password.data));
}

bool login_tls_files_changed(TlsWatch *watch, const KafkaConfig *kafka, bool is_reload)
{
        if (!is_reload && mono_since(clock_mono(), watch->checked_at).us < TLS_CHECK_INTERVAL.us)
                return false;
        const uint64_t previous = watch->hash;
        *watch = (TlsWatch){ kafka_tls_files_hash(kafka), clock_mono() };
        if (watch->hash == previous)
                return false;
        CLEANUP(arena_freep) Arena *arena = arena_new(1024);
        /* The error is not logged here: a reload and `doctor` report it, and a new key may follow its certificate in
         * a moment. */
        Text unused;
        return intake_check(kafka, arena, &unused) >= 0;
}

static KafkaLogin *login_new(const OAuthClient *oauth, rd_kafka_conf_t *conf)
{
        KafkaLogin *login = calloc(1, sizeof(*login));
        must(login != NULL);
        login->config = config_ref(oauth->config);
        login->oauth = oauth;
        rd_kafka_conf_set_opaque(conf, login);
        rd_kafka_conf_set_oauthbearer_token_refresh_cb(conf, on_token_refresh);
        rd_kafka_conf_enable_sasl_queue(conf, 1);
        return login;
}

static void login_free(KafkaLogin *login)
{
        if (login)
                (void)config_unref(login->config);
        free(login);
}

void client_free(rd_kafka_t *client)
{
        KafkaLogin *login = rd_kafka_opaque(client);
        if (login)
                atomic_store(&login->is_cancelled, true);
        rd_kafka_destroy_flags(client, RD_KAFKA_DESTROY_F_NO_CONSUMER_CLOSE);
        login_free(login);
}

static bool uses_oauthbearer(rd_kafka_t *client)
{
        rd_kafka_queue_t *queue = rd_kafka_queue_get_sasl(client);
        if (!queue)
                return false;
        rd_kafka_queue_destroy(queue);
        return true;
}

rd_kafka_t *client_create(rd_kafka_type_t type, rd_kafka_conf_t *conf, const KafkaConfig *kafka,
                          char reterr[static ERROR_TEXT_BYTES])
{
        if (!conf)
                return NULL;
        KafkaLogin *login = kafka->oauth ? login_new(kafka->oauth, conf) : NULL;
        rd_kafka_t *client = rd_kafka_new(type, conf, reterr, ERROR_TEXT_BYTES);
        if (!client) {
                rd_kafka_conf_destroy(conf);
                login_free(login);
                return NULL;
        }
        if (login && !uses_oauthbearer(client)) {
                (void)snprintf(reterr, ERROR_TEXT_BYTES,
                               "kafka.oauth needs sasl.mechanism OAUTHBEARER and security.protocol SASL_SSL or "
                               "SASL_PLAINTEXT");
                client_free(client);
                return NULL;
        }
        if (login && kafka->brokers.data) /* a client without brokers only checks the settings */
                rd_kafka_error_destroy(rd_kafka_sasl_background_callbacks_enable(client));
        return client;
}
