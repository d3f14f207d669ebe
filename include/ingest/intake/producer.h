/* producer.h - an idempotent Kafka producer. It needs no database, so survey webhooks have their own.
 * Owns:    a librdkafka client, from the first record on.
 * Errors:  negative errno. -ENOBUFS: try later; -EMSGSIZE: too large; -ENOENT: no such topic; -EACCES: not allowed.
 * Called:  from the loop thread. */
#pragma once

#include <systemd/sd-event.h>

#include "config/config.h"

/* Of a polled record: the time of the last poll that did not yet find it. */
#define POLL_HEADER "closedloop-previous-poll"
/* Of a webhook's record: the time of writing if the topic had no stored offsets yet, otherwise empty. See own_records.h. */
#define WEBHOOK_HEADER "closedloop-before-start"

typedef struct Producer Producer;

typedef struct ProducerRecord {
        int64_t number; /* comes back with the result */
        Text topic, key, value;
        WallTime time;                      /* unset: now */
        struct rd_kafka_headers_s *headers; /* taken over; may be NULL */
        struct {
                const char *name; /* NULL: none */
                Text value;
        } header; /* instead of headers */
} ProducerRecord;

typedef void (*ProducerDone)(void *userdata, int64_t number, int error);

/* Connects as `kafka` says, with the password of *config, which a reload may change. Both must outlive it. */
Producer *producer_new(sd_event *event, const KafkaConfig *kafka, Config *const *config, ProducerDone done,
                       void *userdata);
Producer *producer_free(Producer *p); /* records in flight get no result */

/* Unless it fails, done() follows, never from inside this call. */
int producer_write(Producer *p, const ProducerRecord *record) MUST_CHECK;
/* Describes a producer's error, for the operator. */
const char *topic_error_words(int error);

/* Call about every second: passes on new credentials, and replaces a client that has failed for good or has
 * outdated TLS files. */
void producer_tick(Producer *p);
