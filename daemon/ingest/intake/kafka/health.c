#include <stdio.h>

#include "deliver/oauth.h"
#include "reading.h"

/* A failure that was not heard of again for so long is no reason to doubt another one: librdkafka leaves out errors
 * that are the same as the last one for half a minute. */
static const Span cause_lasts = { 60 * INT64_C(1000000) };

/* Before this version the client repeats its own nonce in SCRAM's last message, which Kafka 3.8.0 and 4.x refuse. */
enum {
        SCRAM_VERSION = 0x020601ff
};

/* How long a topic may have no partitions, once a broker has answered, before that is worth a word. */
static const Span topic_grace = { 500000 };

/* How long connecting, or finding a partition's first offset, may take before it counts as a fault. */
static const Span start_grace = { 10 * INT64_C(1000000) };

const KafkaHealthRow KAFKA_HEALTHS[KAFKA_HEALTH_MAX] = {
        [KAFKA_OK] = { "ok", NOTICE_KAFKA_AGAIN, "Kafka" },
        [KAFKA_CONNECTING] = { "connecting", NOTICE_MAX, "Kafka" },
        [KAFKA_UNREACHABLE] = { "unreachable", NOTICE_KAFKA_UNREACHABLE, "Kafka or the network" },
        [KAFKA_DNS] = { "dns", NOTICE_KAFKA_DNS, "DNS or kafka.brokers" },
        [KAFKA_TLS] = { "tls", NOTICE_KAFKA_TLS, "the certificates or kafka.properties" },
        [KAFKA_AUTH] = { "auth", NOTICE_KAFKA_AUTH, "kafka.properties or Kafka's user accounts" },
        [KAFKA_ACL] = { "acl", NOTICE_KAFKA_ACL, "Kafka's permissions" },
        [KAFKA_NO_TOPIC] = { "no-topic", NOTICE_KAFKA_NO_TOPIC, "Kafka's topics or sources.d" },
        [KAFKA_OFFSET_GONE] = { "offset-gone", NOTICE_KAFKA_OFFSET_GONE, "Kafka" },
        [KAFKA_TOPIC_REPLACED] = { "topic-replaced", NOTICE_KAFKA_TOPIC_REPLACED, "Kafka" },
        [KAFKA_OTHER_CLUSTER] = { "other-cluster", NOTICE_KAFKA_OTHER_CLUSTER, "Kafka" },
        [KAFKA_STUCK] = { "stuck", NOTICE_KAFKA_STUCK, "the Kafka client or its connection to the broker" },
        [KAFKA_UNREADABLE] = { "unreadable", NOTICE_KAFKA_UNREADABLE, "Kafka" },
        [KAFKA_NO_GROUP] = { "no-group", NOTICE_KAFKA_NO_GROUP, "Kafka's group coordinator or the group's "
                                                                "permissions" },
        [KAFKA_NOT_STARTED] = { "not-started", NOTICE_KAFKA_NOT_STARTED, "Kafka or the network" },
        [KAFKA_REGISTRY] = { "schema-registry", NOTICE_SCHEMA_REGISTRY, "the Schema Registry or "
                                                                        "kafka.schema_registry" },
        [KAFKA_TRANSACTION] = { "open-transaction", NOTICE_KAFKA_TRANSACTION, "a producer" },
};
_Static_assert(COUNT_OF(KAFKA_HEALTHS) == KAFKA_TRANSACTION + 1, "nothing is said of a state of Kafka");

/* ---- causes ----------------------------------------------------------------------------------------------------- */

typedef struct CauseWords {
        const char *part;
        KafkaHealth health;
        bool is_guess;    /* of a connection that was closed without a word */
        const char *hint; /* the guess is ours: newer versions make none there */
} CauseWords;

/* librdkafka calls much by the code of a lost connection, such as a broker that talks TLS when we do not; only the
 * words tell. Where they guess at our settings, they are right about a first connection; one that worked under the same
 * settings was closed by a broker that goes down. */
static const CauseWords *words_find(const char *text)
{
        static const CauseWords words[] = {
                { "SSL listener", KAFKA_TLS, true, "" },
                { "PLAINTEXT broker listener", KAFKA_TLS, true, "" },
                { "SSL handshake", KAFKA_TLS, false, "" },
                { "certificate", KAFKA_TLS, false, "" },
                { "require SASL authentication", KAFKA_AUTH, true, "" },
                { "failed to resolve", KAFKA_DNS, false, "" },
                { "SSL connection closed by peer", KAFKA_AUTH, true, "; the broker might require SASL authentication" },
                { "in state APIVERSION_QUERY", KAFKA_TLS, true, "; this might be an SSL listener" },
                { "", KAFKA_UNREACHABLE, false, "" },
        };
        const CauseWords *found = words;
        while (!strcasestr(text, found->part))
                found++;
        return found;
}

/* Of a connection or of a partition; KAFKA_HEALTH_MAX: the code does not tell. */
static KafkaHealth health_of_code(rd_kafka_resp_err_t error)
{
        static const struct {
                rd_kafka_resp_err_t code;
                KafkaHealth health;
        } known[] = {
                { RD_KAFKA_RESP_ERR__RESOLVE, KAFKA_DNS },
                { RD_KAFKA_RESP_ERR__SSL, KAFKA_TLS },
                { RD_KAFKA_RESP_ERR__AUTHENTICATION, KAFKA_AUTH },
                { RD_KAFKA_RESP_ERR_SASL_AUTHENTICATION_FAILED, KAFKA_AUTH },
                { RD_KAFKA_RESP_ERR_UNSUPPORTED_SASL_MECHANISM, KAFKA_AUTH },
                { RD_KAFKA_RESP_ERR_ILLEGAL_SASL_STATE, KAFKA_AUTH },
                { RD_KAFKA_RESP_ERR_CLUSTER_AUTHORIZATION_FAILED, KAFKA_ACL },
                { RD_KAFKA_RESP_ERR_TOPIC_AUTHORIZATION_FAILED, KAFKA_ACL },
                { RD_KAFKA_RESP_ERR__AUTO_OFFSET_RESET, KAFKA_OFFSET_GONE },
                { RD_KAFKA_RESP_ERR_OFFSET_OUT_OF_RANGE, KAFKA_OFFSET_GONE },
                { RD_KAFKA_RESP_ERR_UNKNOWN_TOPIC_OR_PART, KAFKA_NO_TOPIC },
                { RD_KAFKA_RESP_ERR__UNKNOWN_TOPIC, KAFKA_NO_TOPIC },
                { RD_KAFKA_RESP_ERR__UNKNOWN_PARTITION, KAFKA_NO_TOPIC },
        };
        for (size_t i = 0; i < COUNT_OF(known); i++)
                if (known[i].code == error)
                        return known[i].health;
        return KAFKA_HEALTH_MAX;
}

KafkaHealth health_of_connection_error(rd_kafka_resp_err_t error, const char *text, bool has_worked)
{
        KafkaHealth health = health_of_code(error);
        const CauseWords *words = words_find(text);
        if (health != KAFKA_HEALTH_MAX)
                return health;
        return words->is_guess && has_worked ? KAFKA_UNREACHABLE : words->health;
}

KafkaHealth health_of_partition_error(rd_kafka_resp_err_t error)
{
        KafkaHealth health = health_of_code(error);
        return health == KAFKA_HEALTH_MAX ? KAFKA_UNREADABLE : health;
}

/* One line of printable characters, cut to fit. */
static void line_copy(char *to, size_t bytes, const char *text)
{
        size_t len = strnlen(text, bytes - 1);
        for (size_t i = 0; i < len; i++)
                to[i] = (unsigned char)text[i] < ' ' || text[i] == 0x7f ? ' ' : text[i];
        to[len] = '\0';
}

/* "HOST:PORT/ID: what happened" */
static bool broker_is_same(const char *text, const char *other)
{
        const char *end = strstr(text, ": ");
        return end && strncmp(text, other, (size_t)(end - text) + 1) == 0;
}

/* The more it takes to mend it, the larger: with several brokers in different states, that one is told and stays. */
static int cause_rank(KafkaHealth cause)
{
        _Static_assert(KAFKA_UNREACHABLE < KAFKA_DNS && KAFKA_DNS < KAFKA_TLS && KAFKA_TLS < KAFKA_AUTH, "the order");
        return cause <= KAFKA_ACL ? (int)cause : 0;
}

static bool cause_is_news(const Intake *intake, KafkaHealth cause, const char *text)
{
        if (intake->cause == KAFKA_OK || cause_rank(cause) >= cause_rank(intake->cause) ||
            mono_since(intake_now(intake), intake->cause_at).us > cause_lasts.us)
                return true;
        /* A broker that has refused us closes the connection afterwards: that is no news. That it is down, is. */
        return broker_is_same(text, intake->cause_text) && (cause != KAFKA_UNREACHABLE || strstr(text, "Connect to "));
}

const char *health_hint(KafkaHealth cause, const char *text)
{
        if (cause == KAFKA_AUTH && strstr(text, "mechanism SCRAM") && rd_kafka_version() < SCRAM_VERSION)
                return "; the password may still be correct, as Kafka 3.8.0 and 4.x refuse SCRAM from this "
                       "machine's librdkafka, which is older than 2.6.1";
        if (cause == KAFKA_AUTH && (strstr(text, "invalid_token") || strstr(text, "insufficient_scope")))
                return "; the broker rejected the OAuth token. Check its scope, audience and issuer";
        return cause == words_find(text)->health ? words_find(text)->hint : "";
}

void health_connection_failed(Intake *intake, rd_kafka_resp_err_t error, const char *text)
{
        if (error == RD_KAFKA_RESP_ERR__ALL_BROKERS_DOWN) {
                /* Its words ("1/1 brokers are down") say less than those of the failure before it. Brokers close the
                 * connection whenever a token expires, so with OAuth only the next statistics show an outage. */
                if (!intake->started_with->kafka.oauth)
                        intake->is_down = !member_is_spare(intake);
                return;
        }
        KafkaHealth cause = health_of_connection_error(error, text, intake->has_met);
        if (cause == KAFKA_AUTH && strstr(text, "authentication error"))
                login_rejected(intake->consumer);
        if (!cause_is_news(intake, cause, text))
                return;
        char line[HEALTH_TEXT_BYTES];
        snprintf(line, sizeof line, "%.*s%s", CAUSE_BYTES_MAX, text, health_hint(cause, text));
        intake->cause = cause;
        intake->cause_at = intake_now(intake);
        line_copy(intake->cause_text, sizeof intake->cause_text, line);
}

void health_connection_works(Intake *intake)
{
        intake->is_down = false;
        intake->cause = KAFKA_OK;
        intake->cause_text[0] = '\0';
}

/* ---- what to say ------------------------------------------------------------------------------------------------ */

typedef struct Finding {
        KafkaHealth health;
        int rank;      /* the larger one is told */
        size_t others; /* beside the one that is told */
        char text[HEALTH_TEXT_BYTES];
} Finding;

static void finding_add(Finding *f, KafkaHealth health, int rank, const char *text)
{
        if (f->health != KAFKA_OK)
                f->others++;
        if (rank <= f->rank)
                return;
        f->health = health;
        f->rank = rank;
        line_copy(f->text, sizeof f->text, text);
}

/* Without a connection the rest is unknown. Standing still for good is worse than being tried again. */
enum {
        CONNECTION_RANK = 4
};

static int trouble_rank(KafkaHealth trouble)
{
        return trouble == KAFKA_OFFSET_GONE || trouble == KAFKA_TOPIC_REPLACED ? 3
               : trouble == KAFKA_UNREADABLE || trouble == KAFKA_STUCK         ? 2
                                                                               : 1;
}

/* Problems for which the client reports no error. */
static KafkaHealth partition_progress(const Intake *intake, const Partition *p, char why[static TROUBLE_BYTES])
{
        const MonoTime now = intake_now(intake);
        const Span allowed = intake->config->kafka.blocked_after;
        if (p->state <= PARTITION_ASKED && p->unstarted_since.us != 0 &&
            mono_since(now, p->unstarted_since).us > start_grace.us) {
                snprintf(why, TROUBLE_BYTES, "no reply to the start offset request");
                return KAFKA_NOT_STARTED;
        }
        /* While records before the transaction are left to read, the client's view of the log may be old. */
        if (p->state == PARTITION_READING && p->held_back > 0 && !intake->is_blocked && allowed.us > 0 &&
            p->next_offset >= p->end_offset &&
            mono_since(now, p->held_back_since).us >= allowed.us) {
                snprintf(why, TROUBLE_BYTES, "%" PRId64 " records are blocked by an open transaction at offset %" PRId64,
                         p->held_back, p->end_offset);
                return KAFKA_TRANSACTION;
        }
        return KAFKA_OK;
}

static void partition_look(const Intake *intake, const Partition *p, Finding *f)
{
        char text[HEALTH_TEXT_BYTES * 2], why[TROUBLE_BYTES];
        const KafkaHealth health = p->trouble != KAFKA_OK ? p->trouble : partition_progress(intake, p, why);
        if (health == KAFKA_OK)
                return;
        if (health == KAFKA_OFFSET_GONE && p->next_offset < 0) { /* one text names all such partitions */
                if (strcmp(f->text, p->why) != 0)
                        finding_add(f, health, trouble_rank(health), p->why);
                return;
        }
        snprintf(text, sizeof text, "partition %d of topic \"" TEXT_F "\": %s", p->number, TEXT_ARG(p->topic->name),
                 p->trouble != KAFKA_OK ? p->why : why);
        finding_add(f, health, trouble_rank(health), text);
}

/* Soon after the first broker has answered, it may just not have been asked yet. */
static bool topic_is_awaited(const Intake *intake, const Topic *topic)
{
        MonoTime since = mono_before(intake->met_at, topic->listed_at) ? topic->listed_at : intake->met_at;
        /* The time it took to connect stands in for the round trip. */
        const Span latency = { MIN_OF(mono_since(intake->met_at, intake->opened_at).us, 3 * SPAN_SECOND.us) };
        return mono_before(intake_now(intake), mono_add(mono_add(since, topic_grace), latency));
}

static void topic_look(const Intake *intake, const Topic *topic, Finding *f)
{
        char text[HEALTH_TEXT_BYTES];
        for (size_t i = 0; i < topic->count; i++)
                partition_look(intake, &topic->partitions[i], f);
        if (topic->known_count > 0 || !intake->has_met)
                return;
        bool is_awaited = topic_is_awaited(intake, topic);
        snprintf(text, sizeof text, "topic \"" TEXT_F "\" %s", TEXT_ARG(topic->name),
                 is_awaited                    ? "is being looked up"
                 : topic->missing == KAFKA_ACL ? "is not visible to this user, or does not exist"
                                               : "does not exist");
        finding_add(f, is_awaited ? KAFKA_CONNECTING : topic->missing, 1, text);
}

static void member_look(const Intake *intake, Finding *f)
{
        char text[HEALTH_TEXT_BYTES];
        const char *why;
        KafkaHealth health = member_health(intake, &why);
        if (health == KAFKA_OK || f->health != KAFKA_OK)
                return;
        snprintf(text, sizeof text, "group \"" TEXT_F "\": %s", TEXT_ARG(intake->started_with->kafka.group), why);
        finding_add(f, health, 1, text);
}

/* Without a new token the client presents its expired one. The broker's refusal of that is only the symptom. */
static bool token_look(const OAuthClient *oauth, Finding *f)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1024);
        const Text error = oauth_error(oauth, arena);
        if (error.data)
                finding_add(f, KAFKA_AUTH, CONNECTION_RANK, error.data);
        return error.data != NULL;
}

static void connection_look(const Intake *intake, Finding *f)
{
        const OAuthClient *oauth = intake->started_with->kafka.oauth;
        if (oauth && (!intake->has_met || intake->is_down) && token_look(oauth, f))
                return;
        bool has_cause = intake->cause != KAFKA_OK;
        const bool is_late = mono_since(intake_now(intake), intake->opened_at).us > start_grace.us;
        if (!intake->has_met)
                finding_add(f,
                            has_cause ? intake->cause
                            : is_late ? KAFKA_UNREACHABLE
                                      : KAFKA_CONNECTING,
                            CONNECTION_RANK, has_cause ? intake->cause_text : "no broker has responded yet");
        else if (intake->is_down)
                finding_add(f, has_cause ? intake->cause : KAFKA_UNREACHABLE, CONNECTION_RANK,
                            has_cause ? intake->cause_text : "none of the partition leaders can be reached");
        else if (intake->is_foreign)
                finding_add(f, KAFKA_OTHER_CLUSTER, CONNECTION_RANK,
                            "these brokers belong to a different cluster, so the stored offsets do not apply");
}

void health_update(Intake *intake)
{
        Finding f = { .health = KAFKA_OK };
        connection_look(intake, &f);
        for (const Topic *topic = intake->topics; topic && f.rank < CONNECTION_RANK; topic = topic->next)
                topic_look(intake, topic, &f);
        member_look(intake, &f);
        size_t len = strlen(f.text);
        if (f.others > 0)
                snprintf(f.text + len, sizeof f.text - len, " (and %zu more)", f.others);
        /* During an outage librdkafka finds new words for the same thing all the time. */
        bool is_news =
                f.health != intake->health || (f.rank < CONNECTION_RANK && strcmp(f.text, intake->health_text) != 0);
        intake->health = f.health;
        memcpy(intake->health_text, f.text, sizeof f.text);
        if (is_news)
                intake->ops->health(intake->userdata, f.health, text_from(intake->health_text));
}

KafkaHealth intake_health(const Intake *intake, Text *ret_text)
{
        *ret_text = text_from(intake->health_text);
        return intake->health;
}
