#include "platforms/webhook_queue.h"

#include <errno.h>
#include <stdlib.h>

#include "base/clock.h"
#include "intake/producer.h"
#include "record_key.h"

enum {
        /* half of a listener's connections, so that the web pages stay available while Kafka is down */
        PENDING_MAX = 128,
};

/* How long a request waits for Kafka before it gets a 503. The survey platform Tally gives up after 10 seconds. The
 * record may still be written after the 503; the platform's retry is then a duplicate. */
#define ACK_TIMEOUT span_times(SPAN_SECOND, 5)
#define STOP_TIMEOUT span_times(SPAN_SECOND, 2)

typedef struct Pending {
        WebhookSender sender; /* sender.request is NULL if this slot is free */
        int64_t number;
        MonoTime deadline;
} Pending;

struct WebhookQueue {
        Config *const *config;
        WebhookDone done;
        void *userdata;
        Producer *producer;
        Feed *feed; /* NULL until the database is open */
        Pending pending[PENDING_MAX];
        int64_t produced;
        int idle_ticks;
};

static void pending_request_complete(WebhookQueue *q, Pending *p, int error)
{
        const WebhookSender sender = p->sender;
        p->sender.request = NULL;
        q->idle_ticks = 0;
        q->done(q->userdata, sender, error);
}

static void on_written(void *userdata, int64_t number, int error)
{
        WebhookQueue *q = userdata;
        for (Pending *p = q->pending; p < q->pending + PENDING_MAX; p++)
                if (p->sender.request && p->number == number)
                        pending_request_complete(q, p, error);
}

void webhook_queue_add(WebhookQueue *q, const Source *source, Text value, WebhookSender sender, Arena *scratch)
{
        Pending *p = q->pending;
        while (p < q->pending + PENDING_MAX && p->sender.request)
                p++;
        if (p == q->pending + PENDING_MAX) {
                q->done(q->userdata, sender, -EBUSY);
                return;
        }
        *p = (Pending){ sender, ++q->produced, mono_add(clock_mono(), ACK_TIMEOUT) };
        q->idle_ticks = 0;
        const WallTime now = clock_wall();
        const Text key = platform_record_key(*q->config, source, value, now, scratch);
        char digits[ISO8601_BYTES];
        const Text mark = q->feed && feed_knows_topic(q->feed, source->topic) ? TEXT("") : wall_format(now, digits);
        const ProducerRecord record = { p->number, source->topic, key, value, now, .header = { WEBHOOK_HEADER, mark } };
        const int error =
                q->feed && intake_is_foreign(feed_intake(q->feed)) ? -EIO : producer_write(q->producer, &record);
        if (error < 0)
                pending_request_complete(q, p, error);
}

WebhookQueue *webhook_queue_new(sd_event *event, const KafkaConfig *kafka, Config *const *config, WebhookDone done,
                                void *userdata)
{
        WebhookQueue *q = malloc(sizeof(*q));
        must(q != NULL);
        *q = (WebhookQueue){ config, done, userdata, producer_new(event, kafka, config, on_written, q) };
        return q;
}

WebhookQueue *webhook_queue_free(WebhookQueue *q)
{
        if (q)
                (void)producer_free(q->producer);
        free(q);
        return NULL;
}

void webhook_queue_attach(WebhookQueue *q, Feed *feed)
{
        q->feed = feed;
}

void webhook_queue_tick(WebhookQueue *q)
{
        const MonoTime now = clock_mono();
        producer_tick(q->producer);
        q->idle_ticks = MIN_OF(q->idle_ticks + 1, 2);
        for (Pending *p = q->pending; p < q->pending + PENDING_MAX; p++) {
                if (p->sender.request)
                        q->idle_ticks = 0;
                if (p->sender.request && !mono_before(now, p->deadline))
                        pending_request_complete(q, p, -ETIMEDOUT);
        }
}

void webhook_queue_shorten_timeouts(WebhookQueue *q)
{
        for (Pending *p = q->pending; p < q->pending + PENDING_MAX; p++)
                p->deadline = mono_add(clock_mono(), STOP_TIMEOUT);
}

bool webhook_queue_is_idle(const WebhookQueue *q)
{
        return q->produced == 0 || q->idle_ticks > 1;
}
