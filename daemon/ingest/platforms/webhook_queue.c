#include "platforms/webhook_queue.h"

#include <errno.h>
#include <stdlib.h>

#include "base/clock.h"
#include "record_key.h"

enum {
        /* half of a listener's connections, so that the web pages stay available while Kafka is down */
        PENDING_MAX = 128,
};

/* How long a request waits for Kafka or the spool before it tries the other, or else gets a 503. The survey platform
 * Tally gives up after 10 seconds. A record that has timed out may still be written; its second copy is then a
 * duplicate. */
#define FIRST_TIMEOUT span_times(SPAN_SECOND, 3)
#define LAST_TIMEOUT span_times(SPAN_SECOND, 5)
#define STOP_TIMEOUT span_times(SPAN_SECOND, 2)

typedef enum Destination {
        DESTINATION_KAFKA,
        DESTINATION_SPOOL,
        DESTINATION_MAX,
} Destination;

typedef struct Pending {
        WebhookSender sender;  /* sender.request is NULL if this slot is free */
        StoredWebhook webhook; /* Its texts last as long as the request. */
        int64_t number;
        Destination destination; /* whose result it waits for */
        bool may_switch;         /* The other destination may still be tried. */
        int first_error;
        MonoTime waits_since;
} Pending;

struct WebhookQueue {
        Config *const *config;
        WebhookDone done;
        void *userdata;
        Producer *producer;
        WebhookSpool *spool;
        Feed *feed; /* NULL until the database is open */
        Pending pending[PENDING_MAX];
        int64_t produced;
        int idle_ticks;
        bool is_stopping;
};

static void pending_request_complete(WebhookQueue *q, Pending *p, int error)
{
        const WebhookSender sender = p->sender;
        p->sender.request = NULL;
        q->idle_ticks = 0;
        q->done(q->userdata, sender, error);
}

static bool pending_can_switch(const WebhookQueue *q, const Pending *p)
{
        return p->may_switch && (p->destination == DESTINATION_SPOOL || webhook_spool_is_available(q->spool));
}

static int pending_send(WebhookQueue *q, Pending *p, Destination destination)
{
        p->destination = destination;
        p->waits_since = clock_mono();
        if (destination == DESTINATION_KAFKA)
                return webhook_produce(q->producer, q->feed, &p->webhook, p->number);
        webhook_spool_add(q->spool, &p->webhook, p->number);
        return 0;
}

/* A record that is too large would be so later, too. */
static void pending_fail(WebhookQueue *q, Pending *p, int error)
{
        if (error != -EMSGSIZE && pending_can_switch(q, p)) {
                p->may_switch = false;
                p->first_error = error;
                error = pending_send(q, p, p->destination == DESTINATION_KAFKA ? DESTINATION_SPOOL : DESTINATION_KAFKA);
        }
        if (error < 0)
                pending_request_complete(q, p, p->first_error == -ENOSPC ? -ENOSPC : error);
}

static void result_apply(WebhookQueue *q, Destination from, int64_t number, int error)
{
        for (Pending *p = q->pending; p < q->pending + PENDING_MAX; p++) {
                if (!p->sender.request || p->number != number)
                        continue;
                if (error == 0)
                        pending_request_complete(q, p, 0);
                else if (p->destination == from)
                        pending_fail(q, p, error);
        }
}

static void on_written(void *userdata, int64_t number, int error)
{
        result_apply(userdata, DESTINATION_KAFKA, number, error);
}

static void on_stored(void *userdata, int64_t number, int error)
{
        result_apply(userdata, DESTINATION_SPOOL, number, error);
}

/* Returns the earliest request for the topic that waits for Kafka and can go to the spool, or NULL. */
static Pending *pending_first_to_store(WebhookQueue *q, Text topic)
{
        Pending *first = NULL;
        for (Pending *p = q->pending; p < q->pending + PENDING_MAX; p++) {
                const bool waits_for_kafka = p->sender.request && p->destination == DESTINATION_KAFKA;
                if (!waits_for_kafka || !text_equal(p->webhook.topic, topic) || !pending_can_switch(q, p))
                        continue;
                if (!first || p->number < first->number)
                        first = p;
        }
        return first;
}

/* Moves the topic's requests from Kafka to the spool together, so that they keep their order. */
static void topic_divert_to_spool(WebhookQueue *q, Text topic)
{
        if (!pending_first_to_store(q, topic))
                return;
        producer_cancel(q->producer);
        for (Pending *p; (p = pending_first_to_store(q, topic));)
                pending_fail(q, p, -ETIMEDOUT);
}

void webhook_queue_add(WebhookQueue *q, const Source *source, Text value, WebhookSender sender, Arena *arena)
{
        Pending *p = q->pending;
        while (p < q->pending + PENDING_MAX && p->sender.request)
                p++;
        if (p == q->pending + PENDING_MAX) {
                q->done(q->userdata, sender, -EBUSY);
                return;
        }

        const bool may_store = !source->is_confidential; /* Its responses are never in the database. */
        const bool stores_first =
                may_store && webhook_spool_is_available(q->spool) && webhook_spool_comes_first(q->spool, source->topic);
        if (stores_first)
                topic_divert_to_spool(q, source->topic);

        const WallTime now = clock_wall();
        const StoredWebhook webhook = { .topic = arena_text(arena, source->topic),
                                        .received_at = now,
                                        .key = platform_record_key(*q->config, source, value, now, arena),
                                        .value = value };
        *p = (Pending){ sender, webhook, ++q->produced, .may_switch = may_store };
        q->idle_ticks = 0;
        const int error = pending_send(q, p, stores_first ? DESTINATION_SPOOL : DESTINATION_KAFKA);
        if (error < 0)
                pending_fail(q, p, error);
}

WebhookQueue *webhook_queue_new(sd_event *event, const KafkaConfig *kafka, Config *const *config, WebhookDone done,
                                void *userdata)
{
        WebhookQueue *q = malloc(sizeof(*q));
        must(q != NULL);
        *q = (WebhookQueue){ config, done, userdata, producer_new(event, kafka, config, on_written, q),
                             webhook_spool_new(event, kafka, config, on_stored, q) };
        return q;
}

WebhookQueue *webhook_queue_free(WebhookQueue *q)
{
        if (!q)
                return NULL;
        (void)producer_free(q->producer);
        (void)webhook_spool_free(q->spool);
        free(q);
        return NULL;
}

void webhook_queue_attach(WebhookQueue *q, Feed *feed, Committer *committer)
{
        q->feed = feed;
        webhook_spool_attach(q->spool, feed, committer);
}

WebhookSpool *webhook_queue_spool(const WebhookQueue *q)
{
        return q->spool;
}

static bool pending_has_timed_out(const WebhookQueue *q, const Pending *p)
{
        const Span usual = pending_can_switch(q, p) ? FIRST_TIMEOUT : LAST_TIMEOUT;
        return !mono_before(clock_mono(), mono_add(p->waits_since, q->is_stopping ? STOP_TIMEOUT : usual));
}

void webhook_queue_tick(WebhookQueue *q)
{
        producer_tick(q->producer);
        q->idle_ticks = MIN_OF(q->idle_ticks + 1, 2);
        for (Pending *p = q->pending; p < q->pending + PENDING_MAX; p++) {
                if (!p->sender.request)
                        continue;
                q->idle_ticks = 0;
                if (!pending_has_timed_out(q, p))
                        continue;
                if (p->destination == DESTINATION_KAFKA && pending_can_switch(q, p))
                        topic_divert_to_spool(q, p->webhook.topic);
                else
                        pending_fail(q, p, -ETIMEDOUT);
        }
}

void webhook_queue_stop(WebhookQueue *q)
{
        q->is_stopping = true;
        webhook_spool_stop(q->spool);
}

bool webhook_queue_is_idle(const WebhookQueue *q)
{
        return q->produced == 0 || q->idle_ticks > 1;
}
