#include <errno.h>
#include <stdio.h>

#include "base/memory.h"
#include "client.h"

/* Whose a setting is. */
enum {
        PRODUCER = 1 << RD_KAFKA_PRODUCER,
        CONSUMER = 1 << RD_KAFKA_CONSUMER,
};

typedef struct ClientSetting {
        const char *name;
        const char *value;
        int of;
} ClientSetting;

/* What may be set better for one's own cluster. */
static const ClientSetting defaults[] = {
        { "client.id", "closedloopd", CONSUMER | PRODUCER },
        { "socket.nagle.disable", "true", CONSUMER | PRODUCER },
        { "socket.keepalive.enable", "true", CONSUMER | PRODUCER },
        { "reconnect.backoff.max.ms", "2000", CONSUMER | PRODUCER },
        { "check.crcs", "true", CONSUMER },
        { "topic.metadata.refresh.interval.ms", "20000", CONSUMER }, /* how soon an added partition is noticed */
        { "statistics.interval.ms", "5000", CONSUMER },
        { "fetch.wait.max.ms", "100", CONSUMER },       /* other requests to the same broker wait behind a fetch */
        { "message.max.bytes", "104857600", PRODUCER }, /* the broker decides */
        { "linger.ms", "0", PRODUCER },                 /* of a case, each event waits for the one before it */
        { "partitioner", "murmur2_random", PRODUCER },  /* Java's: topics with the same keys can be joined */
};

/* What the daemon would be wrong without: an operator may not change what is the consumer's. */
static const ClientSetting fixed[] = {
        { "enable.auto.commit", "false", CONSUMER }, /* offsets are in the database */
        { "enable.auto.offset.store", "false", CONSUMER },
        { "auto.offset.reset", "error", CONSUMER }, /* anything else would skip customers without a word */
        { "isolation.level", "read_committed", CONSUMER },
        { "enable.partition.eof", "true", CONSUMER }, /* the position passes transaction markers */
        { "allow.auto.create.topics", "false", CONSUMER },
        { "log.queue", "true", CONSUMER | PRODUCER },
        /* What is written must not be lost, doubled or kept for ever. A large record goes alone: one that is too large
         * would have all of its batch refused. */
        { "batch.size", "16384", PRODUCER },
        { "enable.idempotence", "true", PRODUCER },
        { "acks", "all", PRODUCER },
        { "message.timeout.ms", "30000", PRODUCER },
};
_Static_assert(DEAD_LETTER_SECONDS == 30, "message.timeout.ms says otherwise");

/* What is fetched before it is needed. The client stops to fetch when its queue is full, but what it has asked for by
 * then still comes, from each broker: up to fetch.max.bytes of it, or one batch if that is larger; and a batch that was
 * compressed is unpacked whole. Hence small fetches where there is little memory. */
static const struct {
        const char *name;
        int of;
        int parts; /* see memory_share() */
        int64_t least, most;
} sizes[] = {
        { "queued.min.messages", CONSUMER, 16 << 10, 1000, 20000 }, /* see fetchers_wake() */
        { "queued.max.messages.kbytes", CONSUMER, 16 << 10, 1 << 10, 64 << 10 },
        { "fetch.message.max.bytes", CONSUMER, 1024, 64 << 10, 1 << 20 }, /* of one partition */
        { "fetch.max.bytes", CONSUMER, 64, 1 << 20, 50 << 20 },
        { "queue.buffering.max.kbytes", PRODUCER, 32 << 10, 4 << 10, 64 << 10 },
};

static bool setting_put(rd_kafka_conf_t *conf, const char *name, const char *value, char *reterr)
{
        return rd_kafka_conf_set(conf, name, value, reterr, ERROR_TEXT_BYTES) == RD_KAFKA_CONF_OK;
}

static bool settings_put(rd_kafka_conf_t *conf, const ClientSetting *settings, size_t count, int of, char *reterr)
{
        for (size_t i = 0; i < count; i++)
                if (settings[i].of & of && !setting_put(conf, settings[i].name, settings[i].value, reterr))
                        return false;
        return true;
}

static bool sizes_put(rd_kafka_conf_t *conf, int of, char *reterr)
{
        char value[24];
        for (size_t i = 0; i < COUNT_OF(sizes); i++) {
                int64_t size = memory_share(sizes[i].parts, sizes[i].least, sizes[i].most);
                (void)snprintf(value, sizeof value, "%lld", (long long)size);
                if (sizes[i].of & of && !setting_put(conf, sizes[i].name, value, reterr))
                        return false;
        }
        return true;
}

static bool property_put(rd_kafka_conf_t *conf, Arena *arena, Text property, char *reterr)
{
        Text name, value = property;
        if (!memchr(property.data, '=', property.len)) {
                snprintf(reterr, ERROR_TEXT_BYTES, "property \"" TEXT_F "\" is not of the form name=value",
                         TEXT_ARG(property));
                return false;
        }
        must(text_split(&value, '=', &name));
        const char *name_string = arena_text(arena, text_trim(name)).data;
        const char *value_string = value.len > 0 ? arena_text(arena, text_trim(value)).data : "";
        for (size_t i = 0; i < COUNT_OF(fixed); i++)
                if (fixed[i].of != PRODUCER && strcmp(name_string, fixed[i].name) == 0 &&
                    strcmp(value_string, fixed[i].value) != 0) {
                        snprintf(reterr, ERROR_TEXT_BYTES, "property \"%s\" is fixed at \"%s\" and cannot be "
                                                           "changed", name_string,
                                 fixed[i].value);
                        return false;
                }
        return setting_put(conf, name_string, value_string, reterr);
}

static bool properties_put(rd_kafka_conf_t *conf, const KafkaConfig *kafka, Arena *arena, char *reterr)
{
        if (kafka->oauth && !(setting_put(conf, "security.protocol", "SASL_SSL", reterr) &&
                              setting_put(conf, "sasl.mechanism", "OAUTHBEARER", reterr)))
                return false;
        for (size_t i = 0; i < kafka->property_count; i++)
                if (!property_put(conf, arena, kafka->properties[i], reterr))
                        return false;
        if (!text_is_empty(kafka->brokers) &&
            !setting_put(conf, "bootstrap.servers", arena_text(arena, kafka->brokers).data, reterr))
                return false;
        return !kafka->password.value.data ||
               setting_put(conf, "sasl.password", arena_text(arena, kafka->password.value).data, reterr);
}

static bool group_put(rd_kafka_conf_t *conf, const KafkaConfig *kafka, Arena *arena, char *reterr)
{
        Text group = text_is_empty(kafka->group) ? TEXT("closedloopd") : kafka->group;
        return setting_put(conf, "group.id", arena_text(arena, group).data, reterr);
}

/* A session ends so long before the lease that the rebalance is over with it; but brokers refuse one under six seconds. */
static bool session_put(rd_kafka_conf_t *conf, const KafkaConfig *kafka, Arena *arena, char *reterr)
{
        enum {
                REBALANCE_MS = 2000,
                SESSION_MS_MIN = 6000,
        };
        int64_t ms = MAX_OF(kafka->lease.us / 1000 - REBALANCE_MS, (int64_t)SESSION_MS_MIN);
        const ClientSetting own[] = {
                { "session.timeout.ms", arena_textf(arena, "%lld", (long long)ms).data, CONSUMER },
                { "heartbeat.interval.ms", "250", CONSUMER }, /* how soon a member hears of a rebalance */
                { "max.poll.interval.ms", "1", CONSUMER },    /* see poll_interval_raise() */
        };
        return settings_put(conf, own, COUNT_OF(own), CONSUMER, reterr);
}

static int64_t setting_number(const rd_kafka_conf_t *conf, const char *name)
{
        char value[24];
        size_t bytes = sizeof(value);
        int64_t number = 0;
        must(rd_kafka_conf_get(conf, name, value, &bytes) == RD_KAFKA_CONF_OK);
        must(text_integer(text_from(value), &number));
        return number;
}

/* Just above the session, as Azure Event Hubs requires: the loop waits for no database, so one that does not poll is dead. */
static bool poll_interval_raise(rd_kafka_conf_t *conf, Arena *arena, char *reterr)
{
        const int64_t least = setting_number(conf, "session.timeout.ms") + 1;
        const int64_t ms = MAX_OF(least, setting_number(conf, "max.poll.interval.ms"));
        return setting_put(conf, "max.poll.interval.ms", arena_textf(arena, "%lld", (long long)ms).data, reterr);
}

rd_kafka_conf_t *client_settings(rd_kafka_type_t type, const KafkaConfig *kafka, char reterr[static ERROR_TEXT_BYTES])
{
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        rd_kafka_conf_t *conf = rd_kafka_conf_new();
        int of = 1 << type;
        bool is_alone = of == PRODUCER || kafka->lease.us == 0;
        /* Versions from 2.5 on send their own telemetry to the brokers unless told not to; 2.0.2 does not know the
         * property. */
        char ignored[ERROR_TEXT_BYTES];
        (void)setting_put(conf, "enable.metrics.push", "false", ignored);
        if (settings_put(conf, defaults, COUNT_OF(defaults), of, reterr) && sizes_put(conf, of, reterr) &&
            (is_alone || session_put(conf, kafka, arena, reterr)) && properties_put(conf, kafka, arena, reterr) &&
            (is_alone || poll_interval_raise(conf, arena, reterr)) &&
            settings_put(conf, fixed, COUNT_OF(fixed), of, reterr) &&
            (of == PRODUCER || group_put(conf, kafka, arena, reterr))) {
                rd_kafka_conf_set_events(conf, RD_KAFKA_EVENT_FETCH | RD_KAFKA_EVENT_DR | RD_KAFKA_EVENT_ERROR |
                                                       RD_KAFKA_EVENT_STATS | RD_KAFKA_EVENT_LOG);
                return conf;
        }
        rd_kafka_conf_destroy(conf);
        return NULL;
}

rd_kafka_conf_t *client_settings_to_look(const KafkaConfig *kafka, const char *records, const char *kilobytes,
                                         char reterr[static ERROR_TEXT_BYTES])
{
        const char *const own[][2] = {
                { "queued.min.messages", records },
                { "queued.max.messages.kbytes", kilobytes },
                { "statistics.interval.ms", "0" },
                { "log.queue", "false" },
                { "fetch.wait.max.ms", "10" }, /* questions wait behind it */
        };
        rd_kafka_conf_t *conf = client_settings(RD_KAFKA_CONSUMER, kafka, reterr);
        for (size_t i = 0; conf && i < COUNT_OF(own); i++)
                must(setting_put(conf, own[i][0], own[i][1], reterr));
        if (conf) {
                rd_kafka_conf_set_events(conf, 0);
                rd_kafka_conf_set_log_cb(conf, NULL);
        }
        return conf;
}

rd_kafka_t *client_new(rd_kafka_type_t type, const KafkaConfig *kafka, char reterr[static ERROR_TEXT_BYTES])
{
        return client_create(type, client_settings(type, kafka, reterr), kafka, reterr);
}

rd_kafka_t *client_new_member(const KafkaConfig *kafka, Span *ret_session, char reterr[static ERROR_TEXT_BYTES])
{
        static const ClientSetting own[] = {
                { "partition.assignment.strategy", "range,roundrobin", CONSUMER }, /* both are eager */
                { "statistics.interval.ms", "0", CONSUMER },
                { "log.queue", "false", CONSUMER },
        };
        rd_kafka_conf_t *conf = client_settings(RD_KAFKA_CONSUMER, kafka, reterr);
        if (!conf)
                return NULL;
        must(settings_put(conf, own, COUNT_OF(own), CONSUMER, reterr));
        if (kafka->member.data)
                must(setting_put(conf, "group.instance.id", kafka->member.data, reterr));
        rd_kafka_conf_set_events(conf, RD_KAFKA_EVENT_REBALANCE | RD_KAFKA_EVENT_ERROR);
        rd_kafka_conf_set_log_cb(conf, NULL);
        Span session = { setting_number(conf, "session.timeout.ms") * 1000 };
        rd_kafka_t *client = client_create(RD_KAFKA_CONSUMER, conf, kafka, reterr);
        if (!client)
                return NULL;
        (void)rd_kafka_poll_set_consumer(client);
        *ret_session = session;
        return client;
}

/* Some things are only checked when a client is made. Without brokers it connects to nothing. */
static bool client_is_possible(const KafkaConfig *kafka, rd_kafka_type_t type, char *reterr)
{
        KafkaConfig alone = *kafka;
        alone.brokers = TEXT_NONE;
        rd_kafka_t *client = client_new(type, &alone, reterr);
        return client && client_destroy(client, INTAKE_CLOSE_SECONDS);
}

int intake_check(const KafkaConfig *kafka, Arena *arena, Text *reterr_message)
{
        char why[ERROR_TEXT_BYTES] = "librdkafka did not shut down";
        if (client_is_possible(kafka, RD_KAFKA_CONSUMER, why) && client_is_possible(kafka, RD_KAFKA_PRODUCER, why))
                return 0;
        *reterr_message = arena_text(arena, text_from(why));
        return -EINVAL;
}
