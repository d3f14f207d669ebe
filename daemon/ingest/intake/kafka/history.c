#include "intake/history.h"

#include <errno.h>

#include "base/clock.h"
#include "intake/probe.h"
#include "reading.h"

enum {
        TROUBLES_SPARE = 4, /* errors in a row, beyond one per partition */
        PATIENCE_MS = 15000 /* for a broker's answer, and for the next record */
};

typedef struct TopicHistory {
        rd_kafka_t *client;
        Text topic;
        int partitions;
        WallTime since;
        int tail; /* instead: so many of the last records of each partition */
        Arena *arena;
        void (*take)(void *userdata, const Record *record);
        void *userdata;
} TopicHistory;

static rd_kafka_resp_err_t partitions_assign(const TopicHistory *h)
{
        rd_kafka_topic_partition_list_t *list = rd_kafka_topic_partition_list_new(h->partitions);
        for (int i = 0; i < h->partitions; i++)
                rd_kafka_topic_partition_list_add(list, h->topic.data, i)->offset =
                        h->tail > 0 ? RD_KAFKA_OFFSET_TAIL(h->tail) : MAX_OF(h->since.us / 1000, INT64_C(0));
        rd_kafka_resp_err_t error =
                h->tail > 0 ? RD_KAFKA_RESP_ERR_NO_ERROR : rd_kafka_offsets_for_times(h->client, list, PATIENCE_MS);
        for (int i = 0; i < list->cnt && !error; i++)
                error = list->elems[i].err;
        if (!error)
                error = rd_kafka_assign(h->client, list);
        rd_kafka_topic_partition_list_destroy(list);
        return error;
}

static rd_kafka_resp_err_t records_read(const TopicHistory *h)
{
        const WallTime now = clock_wall();
        bool *has_ended = arena_array(h->arena, bool, (size_t)h->partitions);
        rd_kafka_resp_err_t error = RD_KAFKA_RESP_ERR_NO_ERROR;
        for (int left = h->partitions, troubles = 0; left > 0 && !error;) {
                rd_kafka_message_t *message = rd_kafka_consumer_poll(h->client, PATIENCE_MS);
                if (!message)
                        return RD_KAFKA_RESP_ERR__TIMED_OUT;
                if (message->err == RD_KAFKA_RESP_ERR__PARTITION_EOF) {
                        left -= !has_ended[message->partition];
                        has_ended[message->partition] = true;
                } else if (!message->err) {
                        const Record record = record_of(message, h->topic, now);
                        h->take(h->userdata, &record);
                        troubles = 0;
                } else if (!client_error_is_harmless(message->err) || ++troubles > h->partitions + TROUBLES_SPARE) {
                        error = message->err;
                }
                rd_kafka_message_destroy(message);
        }
        return error;
}

/* A long queue: each time that it is full, the client rests for a second. */
static rd_kafka_t *client_make(const KafkaConfig *kafka, char reterr[static ERROR_TEXT_BYTES])
{
        rd_kafka_conf_t *conf = client_settings_to_look(kafka, "1000000", "262144", reterr);
        if (conf) /* a tail may reach back before the start of the log */
                must(rd_kafka_conf_set(conf, "auto.offset.reset", "earliest", reterr, ERROR_TEXT_BYTES) ==
                     RD_KAFKA_CONF_OK);
        rd_kafka_t *client = client_create(RD_KAFKA_CONSUMER, conf, kafka, reterr);
        if (client)
                (void)rd_kafka_poll_set_consumer(client);
        return client;
}

static int topic_read(const KafkaConfig *kafka, TopicHistory h, Text *reterr_words)
{
        Arena *arena = h.arena;
        char why[ERROR_TEXT_BYTES];
        KafkaFinding found;
        intake_probe(kafka, &h.topic, 1, (Span){ PATIENCE_MS * INT64_C(1000) }, arena, &found);
        rd_kafka_t *client = found.partitions > 0 ? client_make(kafka, why) : NULL;
        if (!client) {
                *reterr_words = found.partitions > 0 ? arena_text(arena, text_from(why)) : found.words;
                return -EIO;
        }
        h.client = client;
        h.topic = arena_text(arena, h.topic);
        h.partitions = found.partitions;
        rd_kafka_resp_err_t error = partitions_assign(&h);
        if (!error)
                error = records_read(&h);
        (void)client_destroy(client, INTAKE_CLOSE_SECONDS);
        if (error)
                *reterr_words = arena_text(arena, text_from(rd_kafka_err2str(error)));
        return error ? -EIO : 0;
}

int history_read(const KafkaConfig *kafka, Text topic, WallTime since,
                 void (*take)(void *userdata, const Record *record), void *userdata, Arena *arena, Text *reterr_words)
{
        const TopicHistory h = { .topic = topic, .since = since, .arena = arena, .take = take, .userdata = userdata };
        return topic_read(kafka, h, reterr_words);
}

int history_sample(const KafkaConfig *kafka, Text topic, int per_partition,
                   void (*take)(void *userdata, const Record *record), void *userdata, Arena *arena, Text *reterr_words)
{
        const TopicHistory h = {
                .topic = topic, .tail = per_partition, .arena = arena, .take = take, .userdata = userdata
        };
        return topic_read(kafka, h, reterr_words);
}
