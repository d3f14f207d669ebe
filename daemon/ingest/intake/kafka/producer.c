#include "intake/producer.h"

#include <errno.h>
#include <stdlib.h>
#include <sys/eventfd.h>

#include "deliver/cloud_event.h"
#include "reading.h"

enum {
        REPORTS_PER_TURN = 500
};

struct Producer {
        sd_event *event;
        const KafkaConfig *kafka;
        Config *const *config;
        ProducerDone done;
        void *userdata;
        rd_kafka_t *client; /* NULL until the first record has to be written */
        Inbox results;
        uint64_t password_hash; /* of the one that the client has */
        uint64_t loaded_tls_hash; /* that of *config, when it was last seen */
        TlsWatch tls_watch;
        bool wants_renewal;
};

/* ---- results ---------------------------------------------------------------------------------------------------- */

static int errno_of(rd_kafka_resp_err_t error)
{
        switch ((int)error) {
        case RD_KAFKA_RESP_ERR_NO_ERROR:
                return 0;
        case RD_KAFKA_RESP_ERR_MSG_SIZE_TOO_LARGE:
        case RD_KAFKA_RESP_ERR_RECORD_LIST_TOO_LARGE:
                return -EMSGSIZE;
        case RD_KAFKA_RESP_ERR__UNKNOWN_TOPIC:
        case RD_KAFKA_RESP_ERR__UNKNOWN_PARTITION:
        case RD_KAFKA_RESP_ERR_UNKNOWN_TOPIC_OR_PART:
        case RD_KAFKA_RESP_ERR_TOPIC_EXCEPTION:
                return -ENOENT;
        case RD_KAFKA_RESP_ERR_TOPIC_AUTHORIZATION_FAILED:
        case RD_KAFKA_RESP_ERR_CLUSTER_AUTHORIZATION_FAILED:
                return -EACCES;
        case RD_KAFKA_RESP_ERR__QUEUE_FULL:
                return -ENOBUFS;
        case RD_KAFKA_RESP_ERR__MSG_TIMED_OUT:
        case RD_KAFKA_RESP_ERR__TIMED_OUT:
                return -ETIMEDOUT;
        default:
                return -EIO;
        }
}

const char *topic_error_words(int error)
{
        switch (error) {
        case -ENOENT:
                return "there is no such topic";
        case -EACCES:
                return "no permission to write to the topic";
        case -ETIMEDOUT:
                return "no broker acknowledged the records in time";
        default:
                return strerror(-error);
        }
}

/* What a producer that has given up died of: its records, and its later ones, only say that it has. Without permission
 * to write it gives up at once, because it cannot even get the number that makes it idempotent. */
static rd_kafka_resp_err_t fatal_error(const Producer *p)
{
        char ignored[ERROR_TEXT_BYTES];
        return rd_kafka_fatal_error(p->client, ignored, sizeof ignored);
}

static void results_take(const Producer *p, rd_kafka_event_t *event)
{
        const rd_kafka_message_t *message;
        while (rd_kafka_event_type(event) == RD_KAFKA_EVENT_DR && (message = rd_kafka_event_message_next(event))) {
                rd_kafka_resp_err_t fatal = message->err ? fatal_error(p) : RD_KAFKA_RESP_ERR_NO_ERROR;
                p->done(p->userdata, (intptr_t)message->_private, errno_of(fatal ? fatal : message->err));
        }
}

static void results_drain(void *userdata)
{
        const Producer *p = userdata;
        for (int i = 0; i < REPORTS_PER_TURN; i++) {
                rd_kafka_event_t *event = rd_kafka_queue_poll(p->results.queue, 0);
                if (!event)
                        return;
                results_take(p, event);
                rd_kafka_event_destroy(event);
        }
        (void)eventfd_write(p->results.fd, 1); /* the rest after the loop's other events */
}

/* ---- made and ended --------------------------------------------------------------------------------------------- */

static void client_close(Producer *p)
{
        if (!p->client)
                return;
        /* What is in flight stands in the store as not yet written, and is written again. */
        (void)rd_kafka_purge(p->client, RD_KAFKA_PURGE_F_QUEUE | RD_KAFKA_PURGE_F_INFLIGHT);
        inbox_close(&p->results);
        (void)client_destroy(steal(p->client), INTAKE_CLOSE_SECONDS);
}

static int client_open(Producer *p)
{
        char why[ERROR_TEXT_BYTES];
        KafkaConfig kafka = *p->kafka;
        if ((*p->config)->kafka.password.value.data)
                kafka.password = (*p->config)->kafka.password;
        p->password_hash = text_hash(kafka.password.value);
        p->tls_watch.hash = kafka_tls_files_hash(&kafka);
        p->wants_renewal = false;
        p->client = client_new(RD_KAFKA_PRODUCER, &kafka, why);
        if (!p->client)
                return -EINVAL;
        int r = inbox_open(&p->results, p->event, rd_kafka_queue_get_main(p->client), results_drain, p);
        rd_kafka_set_log_queue(p->client, p->results.queue);
        if (r < 0)
                client_close(p);
        return r;
}

Producer *producer_new(sd_event *event, const KafkaConfig *kafka, Config *const *config, ProducerDone done,
                       void *userdata)
{
        Producer *p = malloc(sizeof(*p));
        must(p != NULL);
        *p = (Producer){ event, kafka, config, done, userdata };
        return p;
}

Producer *producer_free(Producer *p)
{
        if (p)
                client_close(p);
        free(p);
        return NULL;
}

/* Records that wait may do so because the certificate has expired. */
static void tls_files_follow(Producer *p)
{
        const bool is_reload = p->loaded_tls_hash != (*p->config)->kafka.tls_files_hash;
        p->loaded_tls_hash = (*p->config)->kafka.tls_files_hash;
        if (is_reload || rd_kafka_outq_len(p->client) > 0)
                p->wants_renewal |= login_tls_files_changed(&p->tls_watch, p->kafka, is_reload);
}

void producer_tick(Producer *p)
{
        const Text password = (*p->config)->kafka.password.value;
        if (!p->client)
                return;
        login_refresh(p->client);
        if (text_hash(password) != p->password_hash)
                login_set_password(p->client, password);
        p->password_hash = text_hash(password);
        results_drain(p);
        tls_files_follow(p);
        if (!fatal_error(p) && !p->wants_renewal)
                return;
        (void)rd_kafka_purge(p->client, RD_KAFKA_PURGE_F_QUEUE | RD_KAFKA_PURGE_F_INFLIGHT);
        if (rd_kafka_outq_len(p->client) == 0)
                client_close(p);
}

/* ---- writing ---------------------------------------------------------------------------------------------------- */

static void *lent(Text text)
{
        return (void *)(uintptr_t)text.data; /* only read: librdkafka copies */
}

/* The partition is librdkafka's choice, by the key. */
static rd_kafka_error_t *record_produce(const Producer *p, const ProducerRecord *out, const char *topic)
{
        const rd_kafka_vu_t parts[] = {
                { .vtype = RD_KAFKA_VTYPE_TOPIC, .u.cstr = topic },
                { .vtype = RD_KAFKA_VTYPE_MSGFLAGS, .u.i = RD_KAFKA_MSG_F_COPY },
                { .vtype = RD_KAFKA_VTYPE_KEY, .u.mem = { lent(out->key), out->key.len } },
                { .vtype = RD_KAFKA_VTYPE_VALUE, .u.mem = { lent(out->value), out->value.len } },
                { .vtype = RD_KAFKA_VTYPE_TIMESTAMP, .u.i64 = out->time.us / 1000 },
                { .vtype = RD_KAFKA_VTYPE_OPAQUE, .u.ptr = (void *)(intptr_t)out->number },
                out->headers ? (rd_kafka_vu_t){ .vtype = RD_KAFKA_VTYPE_HEADERS, .u.headers = out->headers }
                             : (rd_kafka_vu_t){ .vtype = RD_KAFKA_VTYPE_HEADER,
                                                .u.header = { out->header.name, out->header.value.data,
                                                              (ssize_t)out->header.value.len } },
        };
        return rd_kafka_produceva(p->client, parts, COUNT_OF(parts) - (!out->headers && !out->header.name));
}

int producer_write(Producer *p, const ProducerRecord *record)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(512);
        int r = -ENOBUFS;
        if ((p->client || client_open(p) >= 0) && !fatal_error(p)) {
                rd_kafka_error_t *error = record_produce(p, record, arena_text(arena, record->topic).data);
                if (!error)
                        return 0;
                r = errno_of(rd_kafka_error_code(error));
                rd_kafka_error_destroy(error);
        }
        if (record->headers)
                rd_kafka_headers_destroy(record->headers);
        return r;
}

void producer_cancel(Producer *p)
{
        if (p->client)
                (void)rd_kafka_purge(p->client, RD_KAFKA_PURGE_F_QUEUE | RD_KAFKA_PURGE_F_NON_BLOCKING);
}

/* ---- the intake's records --------------------------------------------------------------------------------------- */

/* A record comes back with what it is and its number among these. */
int record_write(Intake *intake, OutgoingKind kind, ProducerRecord record)
{
        record.number = record.number * OUTGOING_MAX + kind;
        return producer_write(intake->producer, &record);
}

void record_written(void *userdata, int64_t tag, int error)
{
        const Intake *intake = userdata;
        const ProducerDone written[OUTGOING_MAX] = { intake->ops->dead_letter, intake->ops->event, intake->ops->drill };
        written[tag % OUTGOING_MAX](intake->userdata, tag / OUTGOING_MAX, error);
}

/* Structured mode: sinks and warehouses read the value, and seldom the headers. */
int intake_write_event(Intake *intake, Text key, Text event, int64_t number)
{
        const ProducerRecord out = {
                .number = number,
                .topic = intake->config->kafka.events,
                .key = key,
                .value = event,
                .header = { "content-type", TEXT(CLOUD_EVENT_CONTENT) },
        };
        return record_write(intake, OUTGOING_EVENT, out);
}

int intake_write_drill(Intake *intake, Text key)
{
        const ProducerRecord out = {
                .topic = intake->config->drill.source->topic,
                .key = key,
                .value = intake->config->drill.answer,
                .header = { "closedloop-drill", TEXT("true") },
        };
        return record_write(intake, OUTGOING_DRILL, out);
}

bool intake_is_foreign(const Intake *intake)
{
        return intake->is_foreign;
}
