/* webhook_spool.h - keeps survey webhooks in the database while Kafka is unreachable, and then writes them to their
 * topics in their order of arrival. A row is deleted once Kafka has acknowledged it, so a crash may repeat a record.
 * Of several instances, all store webhooks and one writes them.
 * Owns:    a Kafka producer, and copies of the webhooks on their way.
 * Called:  from the loop thread. */
#pragma once

#include "intake/feed.h"
#include "intake/producer.h"
#include "runtime/committer.h"
#include "store/polls.h"

typedef struct WebhookSpool WebhookSpool;

typedef struct SpoolState {
        int64_t count;  /* of stored webhooks, up to a second ago */
        WallTime since; /* when the oldest arrived */
        int error;      /* why Kafka, although reachable, has not taken them; 0: no failure is known */
} SpoolState;

/* `kafka` and `config` must outlive the spool. done() gets the results of webhook_spool_add(): 0 after the commit,
 * -ENOSPC if the spool is full, or the database's error. */
WebhookSpool *webhook_spool_new(sd_event *event, const KafkaConfig *kafka, Config *const *config, ProducerDone done,
                                void *userdata);
WebhookSpool *webhook_spool_free(WebhookSpool *spool); /* Stop the committer first. */
void webhook_spool_attach(WebhookSpool *spool, Feed *feed, Committer *committer); /* once the database is open */

/* Returns whether the database is open and writable. */
bool webhook_spool_is_available(const WebhookSpool *spool);
/* Returns whether a new webhook should be stored without trying Kafka: that is unreachable, or earlier ones wait. */
bool webhook_spool_comes_first(const WebhookSpool *spool, Text topic);
/* Copies the webhook and stores it. done() is called later, with `number`. The spool must be available. */
void webhook_spool_add(WebhookSpool *spool, const StoredWebhook *webhook, int64_t number);

void webhook_spool_tick(WebhookSpool *spool); /* each second while the database works */
void webhook_spool_stop(WebhookSpool *spool); /* It starts no further writes to Kafka. */
SpoolState webhook_spool_state(const WebhookSpool *spool);

bool config_has_webhooks(const Config *config);
/* Writes a webhook's record, stored or not, like producer_write(). `feed` is NULL until the database is open. */
int webhook_produce(Producer *producer, const Feed *feed, const StoredWebhook *webhook, int64_t number) MUST_CHECK;
