/* producer.h - an idempotent Kafka producer. It needs no database, so survey webhooks have their own.
 * Owns:    a librdkafka client, from the first record on.
 * Errors:  negative errno. -ENOBUFS: try later; -EMSGSIZE: too large; -ENOENT: no such topic; -EACCES: not allowed.
 * Called:  from the loop thread. */
#pragma once

#include <systemd/sd-event.h>

#include "config/config.h"

/* The Kafka header of a polled record. Its value is the time of the last poll that did not yet find the item. */
#define POLL_HEADER "closedloop-previous-poll"
/* The Kafka header of a webhook's record. Its value is the time of writing if the topic had no stored offsets yet,
 * and otherwise empty. See own_records.h. */
#define WEBHOOK_HEADER "closedloop-before-start"

typedef struct Producer Producer;

typedef struct ProducerRecord {
        int64_t number; /* the caller's ID for the record, passed back to ProducerDone */
        Text topic, key, value;
        WallTime time;                      /* the record's timestamp; if unset, the current time */
        struct rd_kafka_headers_s *headers; /* the producer takes ownership; may be NULL */
        struct {
                const char *name; /* NULL for no header */
                Text value;
        } header; /* a single header, as an alternative to `headers` */
} ProducerRecord;

typedef void (*ProducerDone)(void *userdata, int64_t number, int error);

/* The producer connects with the settings in `kafka` and the password in *config, which a reload may change. Both
 * must outlive the producer. */
Producer *producer_new(sd_event *event, const KafkaConfig *kafka, Config *const *config, ProducerDone done,
                       void *userdata);
Producer *producer_free(Producer *p); /* done() is not called for records in flight */

/* Queues a record. On success done() is called later, never from inside this call; on failure it is not called. */
int producer_write(Producer *p, const ProducerRecord *record) MUST_CHECK;
/* Fails the queued records that have not been sent yet, so that they are not written later. */
void producer_cancel(Producer *p);
/* Describes a producer's error, for the operator. */
const char *topic_error_words(int error);

/* Call about every second: passes on new credentials, and replaces a client that has failed for good or has
 * outdated TLS files. */
void producer_tick(Producer *p);
