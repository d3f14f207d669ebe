/* client.h - librdkafka's clients: their settings, how their queues wake the loop, how they end.
 * Errors:  negative errno. */
#pragma once

#include <librdkafka/rdkafka.h>
#include <pthread.h>
#include <systemd/sd-event.h>

#include "intake/intake.h"

enum {
        ERROR_TEXT_BYTES = 512
};

/* NULL and words if librdkafka refuses a property. */
rd_kafka_conf_t *client_settings(rd_kafka_type_t type, const KafkaConfig *kafka, char reterr[static ERROR_TEXT_BYTES]);
/* Of a consumer that is polled, reads what is there already, and fetches so much ahead. */
rd_kafka_conf_t *client_settings_to_look(const KafkaConfig *kafka, const char *records, const char *kilobytes,
                                         char reterr[static ERROR_TEXT_BYTES]);
rd_kafka_t *client_new(rd_kafka_type_t type, const KafkaConfig *kafka, char reterr[static ERROR_TEXT_BYTES]);
/* Of the group; all its events come on the consumer's queue. ret_session: how long the group waits for a sign of it. */
rd_kafka_t *client_new_member(const KafkaConfig *kafka, Span *ret_session, char reterr[static ERROR_TEXT_BYTES]);

/* login.c: every client is made and freed by these two. client_create() takes conf over; it may be NULL after an error. */
rd_kafka_t *client_create(rd_kafka_type_t type, rd_kafka_conf_t *conf, const KafkaConfig *kafka,
                          char reterr[static ERROR_TEXT_BYTES]);
void client_free(rd_kafka_t *client);    /* may block; see client_destroy() */
void login_refresh(rd_kafka_t *client);  /* passes on a new OAuth token, if there is one; accepts NULL */
void login_rejected(rd_kafka_t *client); /* a broker has refused its token */
void login_set_password(rd_kafka_t *client, Text password); /* for future connections; accepts NULL */

/* librdkafka reads certificates and keys only when a client is created. */
typedef struct TlsWatch {
        uint64_t hash; /* see kafka_tls_files_hash() */
        MonoTime checked_at;
} TlsWatch;

/* True once if the files have changed and a client can be created with them. Reads them at most every few seconds, unless
 * is_reload. */
bool login_tls_files_changed(TlsWatch *watch, const KafkaConfig *kafka, bool is_reload);

/* For a consumer that only assigns partitions: it reconnects by itself, and needs no permission on the group. */
static inline bool client_error_is_harmless(rd_kafka_resp_err_t error)
{
        return error == RD_KAFKA_RESP_ERR__TRANSPORT || error == RD_KAFKA_RESP_ERR__ALL_BROKERS_DOWN ||
               error == RD_KAFKA_RESP_ERR_GROUP_AUTHORIZATION_FAILED;
}

/* A client's queue. The loop reads it when it is no longer empty. */
typedef struct Inbox {
        rd_kafka_queue_t *queue;
        int fd;
        sd_event_source *source;
        void (*read)(void *userdata);
        void *userdata;
} Inbox;

/* Takes the queue over, also if there is no descriptor left for it. The inbox stays where it is. */
int inbox_open(Inbox *inbox, sd_event *event, rd_kafka_queue_t *queue, void (*read)(void *userdata),
               void *userdata) MUST_CHECK;
void inbox_close(Inbox *inbox);

/* Ends the client, but waits so many seconds at most. False: it is still at it, in a thread of its own. */
bool client_destroy(rd_kafka_t *client, int seconds);
/* The same in two steps. */
typedef struct ClientEnding {
        pthread_t thread;
        bool is_under_way;
} ClientEnding;
ClientEnding client_end(rd_kafka_t *client, bool leaves_group);
bool client_await(ClientEnding *ending, int seconds);
