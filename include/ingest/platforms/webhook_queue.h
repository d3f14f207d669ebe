/* webhook_queue.h - writes survey webhooks to their sources' topics, and holds each request until Kafka has answered.
 * If Kafka does not, the webhook goes to the spool, and the request is held until that has committed it.
 * The HTTP route is in service/webhooks.c, because the web server belongs to a higher layer.
 * Owns:    a Kafka producer and the spool. The requests remain the caller's.
 * Called:  from the loop thread. */
#pragma once

#include "platforms/webhook_spool.h"

typedef struct WebhookQueue WebhookQueue;

/* Both members are opaque to the queue. */
typedef struct WebhookSender {
        struct WebRequest *request;
        void *context;
} WebhookSender;

/* error: 0, -EBUSY if the queue is full, -ENOSPC if the spool is, -ETIMEDOUT, or an error of the producer. */
typedef void (*WebhookDone)(void *userdata, WebhookSender sender, int error);

/* The queue needs no database while Kafka works. `kafka` and `config` must outlive it. */
WebhookQueue *webhook_queue_new(sd_event *event, const KafkaConfig *kafka, Config *const *config, WebhookDone done,
                                void *userdata);
WebhookQueue *webhook_queue_free(WebhookQueue *q);
void webhook_queue_attach(WebhookQueue *q, Feed *feed, Committer *committer); /* once the database is open */
WebhookSpool *webhook_queue_spool(const WebhookQueue *q);

/* Writes `value` to the source's topic. done() is called exactly once with the result, possibly before this returns.
 * `value` and the arena must last until then. */
void webhook_queue_add(WebhookQueue *q, const Source *source, Text value, WebhookSender sender, Arena *arena);

void webhook_queue_tick(WebhookQueue *q);
/* Begins the shutdown. The waiting requests get their results within four seconds. */
void webhook_queue_stop(WebhookQueue *q);
/* Returns whether no request is waiting, and the last HTTP response has had a full tick to be sent. */
bool webhook_queue_is_idle(const WebhookQueue *q);
