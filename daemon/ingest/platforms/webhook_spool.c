#include "platforms/webhook_spool.h"

#include <errno.h>
#include <stdlib.h>

#include "base/clock.h"
#include "cluster/cluster.h"

enum {
        STORED_MAX = 20000,
        STORED_BYTES_MAX = 100 << 20,
        WRITTEN_AT_ONCE = 64,
};

typedef struct Arrival {
        StoredWebhook webhook;
        int64_t number; /* the caller's */
        int error;
} Arrival;

/* One call on the writer thread. It stores the arrivals, deletes what Kafka has taken, and reads what is left. */
typedef struct SpoolExchange {
        Arena *arena; /* holds this struct */
        Arrival *arrivals;
        size_t arrival_count, arrival_capacity;
        StoredWebhook written[WRITTEN_AT_ONCE]; /* without their texts */
        size_t written_count;
        bool wants_records;
        size_t turn; /* chooses the topic, so that one that fails does not hold up the others */

        int write_error, read_error;
        bool is_shared;
        WebhookBacklog *backlogs;
        int backlog_count;
        StoredWebhook *records;
        int record_count;
} SpoolExchange;

struct WebhookSpool {
        Config *const *config;
        ProducerDone done;
        void *userdata;
        Producer *producer;
        Feed *feed;
        Committer *committer;                     /* NULL until the database is open */
        SpoolExchange *next;                      /* is being collected */
        SpoolExchange *running;                   /* is the writer's; NULL: none */
        SpoolExchange *last;                      /* the last one that could read the database; NULL: none */
        StoredWebhook in_flight[WRITTEN_AT_ONCE]; /* without their texts */
        size_t in_flight_count;                   /* of those whose result is outstanding */
        size_t turn;
        int error;
        bool is_stopping;
};

bool config_has_webhooks(const Config *config)
{
        for (size_t i = 0; i < config->source_count; i++)
                if (config->sources[i].webhook)
                        return true;
        return false;
}

int webhook_produce(Producer *producer, const Feed *feed, const StoredWebhook *webhook, int64_t number)
{
        if (feed && intake_is_foreign(feed_intake(feed)))
                return -EIO;
        char digits[ISO8601_BYTES];
        const Text mark = feed && feed_knows_topic(feed, webhook->topic) ? TEXT("") : wall_format(clock_wall(), digits);
        const ProducerRecord record = { .number = number,
                                        .topic = webhook->topic,
                                        .key = webhook->key,
                                        .value = webhook->value,
                                        .time = webhook->received_at,
                                        .header = { WEBHOOK_HEADER, mark } };
        return producer_write(producer, &record);
}

/* ---- on the writer thread ---------------------------------------------------------------------------------------- */

static int arrivals_store(SpoolExchange *x, Store *store)
{
        WebhookBacklog *backlogs;
        const int topics = store_webhook_backlogs(store, x->arena, &backlogs);
        if (topics < 0)
                return topics;
        int64_t count = 0, bytes = 0;
        for (int i = 0; i < topics; i++) {
                count += backlogs[i].count;
                bytes += backlogs[i].bytes;
        }

        for (Arrival *a = x->arrivals; a < x->arrivals + x->arrival_count; a++) {
                if (count >= STORED_MAX || bytes + (int64_t)a->webhook.value.len > STORED_BYTES_MAX) {
                        a->error = -ENOSPC;
                        continue;
                }
                const int r = store_webhook_add(store, &a->webhook);
                if (r < 0)
                        return r;
                count++;
                bytes += (int64_t)a->webhook.value.len;
        }
        return 0;
}

static int changes_commit(SpoolExchange *x, Session *session, WallTime now)
{
        Txn tx = txn_new(session, x->arena, now);
        int r = cluster_begin(&tx);
        for (size_t i = 0; i < x->written_count && r >= 0; i++)
                r = store_webhook_remove(tx.store, &x->written[i]);
        if (r >= 0 && x->arrival_count > 0)
                r = arrivals_store(x, tx.store);
        return cluster_end(&tx, r);
}

static void exchange_run(void *userdata, Session *session, WallTime now)
{
        SpoolExchange *x = ((WebhookSpool *)userdata)->running;
        Store *store = session_store(session);
        x->is_shared = store_is_shared(store);
        if (x->arrival_count + x->written_count > 0)
                x->write_error = changes_commit(x, session, now);

        x->backlog_count = store_webhook_backlogs(store, x->arena, &x->backlogs);
        if (x->backlog_count > 0 && x->wants_records) {
                const Text topic = x->backlogs[x->turn % (size_t)x->backlog_count].topic;
                x->record_count = store_webhooks_of_topic(store, topic, WRITTEN_AT_ONCE, x->arena, &x->records);
        }
        x->read_error = MIN_OF(x->backlog_count, MIN_OF(x->record_count, 0));
}

/* ---- on the loop thread ------------------------------------------------------------------------------------------ */

static SpoolExchange *exchange_new(void)
{
        Arena *arena = arena_new(sizeof(SpoolExchange) + 1024);
        SpoolExchange *x = arena_new_of(arena, SpoolExchange);
        x->arena = arena;
        return x;
}

static SpoolExchange *exchange_free(SpoolExchange *x)
{
        if (x)
                (void)arena_free(x->arena);
        return NULL;
}

static bool kafka_is_unreachable(const WebhookSpool *spool)
{
        Text words;
        switch ((int)intake_health(feed_intake(spool->feed), &words)) {
        case KAFKA_UNREACHABLE:
        case KAFKA_DNS:
        case KAFKA_TLS:
        case KAFKA_AUTH:
        case KAFKA_OTHER_CLUSTER:
                return true;
        default:
                return false;
        }
}

static bool has_backlog(const WebhookSpool *spool)
{
        return spool->last && spool->last->backlog_count > 0;
}

/* Applies for the duty to write the backlog, or gives it up if this instance has no use for it. */
static bool duty_claim(WebhookSpool *spool)
{
        const bool is_wanted = has_backlog(spool) && !spool->is_stopping && !kafka_is_unreachable(spool);
        if (is_wanted)
                return feed_may_publish(spool->feed, DUTY_WEBHOOKS);
        committer_resign(spool->committer, DUTY_WEBHOOKS);
        return false;
}

static void records_write(WebhookSpool *spool, const SpoolExchange *x)
{
        for (int i = 0; i < x->record_count; i++) {
                const StoredWebhook *record = &x->records[i];
                spool->in_flight[i] = (StoredWebhook){ .row = record->row, .received_at = record->received_at };
                const int r = webhook_produce(spool->producer, spool->feed, record, i);
                if (r >= 0) {
                        spool->in_flight_count++;
                        continue;
                }
                spool->error = r;
                if (r != -EMSGSIZE) /* The later ones must not overtake it. */
                        return;
        }
}

/* No further records are read until the deletions are committed, so there is always room. */
static void deletion_add(SpoolExchange *x, StoredWebhook written)
{
        must(x->written_count < WRITTEN_AT_ONCE);
        x->written[x->written_count++] = written;
}

static void exchange_start(WebhookSpool *spool);

static void exchange_done(void *userdata)
{
        WebhookSpool *spool = userdata;
        SpoolExchange *x = spool->running;
        if (x->read_error == 0) {
                (void)exchange_free(spool->last);
                spool->last = x;
        }
        /* After a failed commit, the deletions are tried again at the next tick, so that nothing is written twice. */
        const bool has_committed = x->write_error >= 0;
        for (size_t i = 0; i < x->written_count && !has_committed; i++)
                deletion_add(spool->next, x->written[i]);
        if (has_committed && x->read_error == 0 && duty_claim(spool))
                records_write(spool, x);
        for (const Arrival *a = x->arrivals; a < x->arrivals + x->arrival_count; a++)
                spool->done(spool->userdata, a->number, has_committed ? a->error : x->write_error);

        spool->running = spool->last == x ? NULL : exchange_free(x);
        if (!has_backlog(spool))
                spool->error = 0;
        const bool has_deletions = has_committed && spool->next->written_count > 0;
        if (spool->next->arrival_count > 0 || has_deletions)
                exchange_start(spool);
}

static void exchange_start(WebhookSpool *spool)
{
        if (spool->running)
                return;
        SpoolExchange *x = spool->running = spool->next;
        spool->next = exchange_new();
        x->wants_records = spool->in_flight_count == 0 && duty_claim(spool);
        x->turn = spool->turn;
        spool->turn += x->wants_records;
        committer_call(spool->committer, (Call){ .run = exchange_run, .done = exchange_done, .userdata = spool });
}

/* If no record was written, the next tick tries again. */
static void on_written(void *userdata, int64_t index, int error)
{
        WebhookSpool *spool = userdata;
        SpoolExchange *next = spool->next;
        if (error < 0)
                spool->error = error;
        else
                deletion_add(next, spool->in_flight[index]);
        if (--spool->in_flight_count == 0 && next->written_count > 0)
                exchange_start(spool);
}

/* ---- the interface ----------------------------------------------------------------------------------------------- */

WebhookSpool *webhook_spool_new(sd_event *event, const KafkaConfig *kafka, Config *const *config, ProducerDone done,
                                void *userdata)
{
        WebhookSpool *spool = malloc(sizeof(*spool));
        must(spool != NULL);
        *spool = (WebhookSpool){ .config = config, .done = done, .userdata = userdata, .next = exchange_new() };
        spool->producer = producer_new(event, kafka, config, on_written, spool);
        return spool;
}

WebhookSpool *webhook_spool_free(WebhookSpool *spool)
{
        if (!spool)
                return NULL;
        (void)producer_free(spool->producer);
        (void)exchange_free(spool->next);
        (void)exchange_free(spool->running);
        (void)exchange_free(spool->last);
        free(spool);
        return NULL;
}

void webhook_spool_attach(WebhookSpool *spool, Feed *feed, Committer *committer)
{
        spool->feed = feed;
        spool->committer = committer;
}

bool webhook_spool_is_available(const WebhookSpool *spool)
{
        return spool->committer && !committer_trouble(spool->committer, NULL)[0];
}

static bool has_arrival(const SpoolExchange *x, Text topic)
{
        for (size_t i = 0; x && i < x->arrival_count; i++)
                if (text_equal(x->arrivals[i].webhook.topic, topic))
                        return true;
        return false;
}

bool webhook_spool_comes_first(const WebhookSpool *spool, Text topic)
{
        for (int i = 0; spool->last && i < spool->last->backlog_count; i++)
                if (text_equal(spool->last->backlogs[i].topic, topic))
                        return true;
        if (has_arrival(spool->next, topic) || has_arrival(spool->running, topic))
                return true;
        return spool->feed && kafka_is_unreachable(spool);
}

void webhook_spool_add(WebhookSpool *spool, const StoredWebhook *webhook, int64_t number)
{
        SpoolExchange *x = spool->next;
        const StoredWebhook copy = { .topic = arena_text(x->arena, webhook->topic),
                                     .received_at = webhook->received_at,
                                     .key = arena_text(x->arena, webhook->key),
                                     .value = arena_text(x->arena, webhook->value) };
        x->arrivals = arena_grow(x->arena, x->arrivals, x->arrival_count, &x->arrival_capacity, sizeof(Arrival));
        x->arrivals[x->arrival_count++] = (Arrival){ copy, number };
        exchange_start(spool);
}

void webhook_spool_tick(WebhookSpool *spool)
{
        producer_tick(spool->producer);
        if (kafka_is_unreachable(spool)) /* In the producer's queue, a record is out of an erasure's reach. */
                producer_cancel(spool->producer);
        const bool others_may_store = spool->last && spool->last->is_shared && config_has_webhooks(*spool->config);
        if (!spool->last || has_backlog(spool) || others_may_store)
                exchange_start(spool);
}

void webhook_spool_stop(WebhookSpool *spool)
{
        spool->is_stopping = true;
}

SpoolState webhook_spool_state(const WebhookSpool *spool)
{
        SpoolState state = { .since = WALL_NONE, .error = spool->error };
        for (int i = 0; spool->last && i < spool->last->backlog_count; i++) {
                const WebhookBacklog *backlog = &spool->last->backlogs[i];
                state.count += backlog->count;
                state.since = i == 0 ? backlog->since : wall_earlier(state.since, backlog->since);
        }
        if (state.error < 0 && kafka_is_unreachable(spool))
                state.error = 0;
        return state;
}
