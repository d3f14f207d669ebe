#include "webhooks.h"

#include <errno.h>
#include <stdio.h>

#include "base/clock.h"
#include "base/memory.h"
#include "platforms/webhook_queue.h"
#include "web/survey_webhook.h"
#include "webhook_record.h"

enum {
        /* Up to this many refusals a day, among accepted webhooks, count as stray requests. More suggest a second
         * form with another secret. */
        STRAYS_MAX = 4,
};

typedef struct SourceCounts {
        struct SourceCounts *next;
        Text name;
        int64_t accepted, refused;
        WallTime accepted_at, refused_at;
        WallTime failing_since; /* when the current run of refusals began; unset if the last webhook was accepted */
        bool is_failing;        /* the refusals since failing_since are more than one stray request */
        int refused_lately;     /* the number of refusals in the day that began at lately_since */
        WallTime lately_since;
        WallTime reported_at;
        bool is_unreported;
        char reason[256]; /* the status and the reason of the last refusal */
} SourceCounts;

struct Webhooks {
        Arena *arena;
        Config *const *config;
        WebhookQueue *queue;
        Metrics *metrics;
        SourceCounts *counts;
        bool is_stopping;
};

/* ---- counting --------------------------------------------------------------------------------------------------- */

static SourceCounts *counts_find(const Webhooks *w, Text name)
{
        SourceCounts *c = w->counts;
        while (c && !text_equal(c->name, name))
                c = c->next;
        return c;
}

/* Returns the source's counts, creating them on first use. The metric series are created at zero, or Prometheus
 * would miss the increase from the first refusal. */
static SourceCounts *counts_find_or_add(Webhooks *w, const Source *source)
{
        static const char *const STATUSES[] = { "200", "400", "401", "413", "415", "429", "503" };
        SourceCounts *c = counts_find(w, source->name);
        if (c)
                return c;
        for (size_t i = 0; i < COUNT_OF(STATUSES); i++)
                metrics_add(w->metrics, METRIC_WEBHOOKS, source->name, text_from(STATUSES[i]), 0);
        c = arena_new_of(w->arena, SourceCounts);
        *c = (SourceCounts){ .next = w->counts, .name = arena_text(w->arena, source->name) };
        return w->counts = c;
}

static bool is_within_a_day(WallTime then, WallTime now)
{
        return wall_is_set(then) && wall_since(now, then).us < SPAN_DAY.us;
}

/* Counts and logs a refused request. The URL is public, so a single refusal that may_be_stray does not mark the
 * source as failing. */
static void refusal_count(Webhooks *w, SourceCounts *c, unsigned status, Text reason, bool may_be_stray)
{
        const WallTime now = clock_wall();
        const bool is_repeated = wall_is_set(c->failing_since) && is_within_a_day(c->refused_at, now);
        char label[16];
        (void)snprintf(label, sizeof(label), "%u", status);
        metrics_add(w->metrics, METRIC_WEBHOOKS, c->name, text_from(label), 1);
        (void)snprintf(c->reason, sizeof(c->reason), "%u, " TEXT_F, status, TEXT_ARG(text_trim(reason)));
        notice_log(NOTICE_WEBHOOK_REFUSED, ABOUT_NOTHING, "source \"%s\": %s", c->name.data, c->reason);
        c->refused++;
        c->refused_at = now;
        c->failing_since = is_repeated ? c->failing_since : now;
        c->is_failing = is_repeated || !may_be_stray;
        if (!is_within_a_day(c->lately_since, now)) {
                c->lately_since = now;
                c->refused_lately = 0;
        }
        c->refused_lately++;
        c->is_unreported |= c->is_failing && !is_within_a_day(c->reported_at, now);
}

/* ---- answering -------------------------------------------------------------------------------------------------- */

/* Refuses a request from a sender that knows the secret, and counts the refusal. */
static void request_refuse_authenticated(Webhooks *w, SourceCounts *c, WebRequest *r, unsigned status,
                                         const char *reason)
{
        refusal_count(w, c, status, text_from(reason), false);
        web_answer(r, status, WEB_PLAIN, arena_textf(r->arena, "%s\n", reason), NULL);
}

/* Refuses a request that failed authentication, with 401. Until a webhook has been accepted, a wrong signature most
 * likely means a wrong secret, and so is not treated as a stray request. */
static void request_refuse_unauthenticated(Webhooks *w, const Source *source, WebRequest *r, const char *reason)
{
        static const char *const CHALLENGE[] = { "WWW-Authenticate", "Bearer", NULL };
        SourceCounts *c = counts_find_or_add(w, source);
        const bool may_be_stray = c->accepted > 0 || !survey_webhook_has_credential(source->webhook, r);
        refusal_count(w, c, 401, text_from(reason), may_be_stray);
        web_answer(r, 401, WEB_PLAIN, arena_textf(r->arena, "%s\n", reason), CHALLENGE);
}

static const char *write_error_reason(int error)
{
        switch (error) {
        case -EACCES:
                return "no permission to write to the Kafka topic";
        case -EBUSY:
                return "too many webhooks are waiting for Kafka";
        case -ENOSPC:
                return "Kafka is unavailable, and there is no room to store more webhooks";
        case -ENOENT:
                return "the Kafka topic does not exist";
        case -ETIMEDOUT:
                return "Kafka did not acknowledge the record in time";
        default:
                return "could not write to Kafka";
        }
}

static void on_kafka_result(void *userdata, WebhookSender sender, int error)
{
        Webhooks *w = userdata;
        WebRequest *r = sender.request;
        SourceCounts *c = sender.context;
        if (error == 0) {
                metrics_add(w->metrics, METRIC_WEBHOOKS, c->name, TEXT("200"), 1);
                c->accepted++;
                c->accepted_at = clock_wall();
                c->failing_since = WALL_NONE;
                c->is_failing = false;
                web_answer(r, 200, WEB_PLAIN, TEXT("ok\n"), NULL);
        } else if (error == -EMSGSIZE) {
                request_refuse_authenticated(w, c, r, 413, "the body is larger than the topic's max.message.bytes");
        } else {
                request_refuse_authenticated(w, c, r, 503, write_error_reason(error));
        }
}

/* Returns the source that the request's path names, or NULL if there is none or it has no webhook. */
static const Source *webhook_source_find(const Webhooks *w, const WebRequest *r)
{
        Text name = r->path;
        name.len -= text_ends(name, TEXT("/"));
        const Source *source = config_source(*w->config, name) ?: config_source(*w->config, web_decode(r->arena, name));
        return source && source->webhook ? source : NULL;
}

static void on_authenticated_post(Webhooks *w, const Source *source, WebRequest *r)
{
        web_refund(r); /* Do not charge the per-IP rate limit, because a platform sends its bursts from one address. */
        const Text value = webhook_record_value(r);
        if (r->body.len == 0)
                request_refuse_authenticated(w, counts_find_or_add(w, source), r, 400, "the body is empty");
        else if (MIN_OF(r->body.len, value.len) > source->limits.bytes_max)
                request_refuse_authenticated(w, counts_find_or_add(w, source), r, 413,
                                             "the form exceeds the source's limits.bytes even without its attachments");
        else if (w->is_stopping)
                request_refuse_authenticated(w, counts_find_or_add(w, source), r, 503, "the service is stopping");
        else
                webhook_queue_add(w->queue, source, value, (WebhookSender){ r, counts_find_or_add(w, source) },
                                  r->arena);
}

/* Handles a path that names no webhook source. A sender that knows some source's secret is using a former or
 * misspelt URL, and gets 503 so that it retries; a 404 would make Typeform disable the webhook. */
static void on_unknown_path(Webhooks *w, WebRequest *r)
{
        const Config *config = *w->config;
        for (const Source *source = config->sources; source < config->sources + config->source_count; source++) {
                if (!source->webhook || !r->is_post || survey_webhook_check(source->webhook, r, clock_wall()))
                        continue;
                const Text name = r->path.len <= 64 && text_is_word(r->path, "-_./%") ? r->path : TEXT("...");
                const Text reason =
                        arena_textf(r->arena,
                                    "sent to /intake/" TEXT_F ", which matches no source; the correct address is "
                                    "/intake/" TEXT_F,
                                    TEXT_ARG(name), TEXT_ARG(source->name));
                web_refund(r);
                request_refuse_authenticated(w, counts_find_or_add(w, source), r, 503, reason.data);
                return;
        }
        web_answer(r, 404, WEB_PLAIN, TEXT("no source with this name has a webhook\n"), NULL);
}

/* Authenticates and handles a POST. With the Standard Webhooks scheme a ping needs no valid signature, because
 * Formbricks signs the test of a new webhook with a secret that it shows only afterwards. */
static void on_post(Webhooks *w, const Source *source, WebRequest *r)
{
        const char *reason = survey_webhook_check(source->webhook, r, clock_wall());
        if (survey_webhook_is_ping(r) && (!reason || source->webhook->scheme == WEBHOOK_STANDARD))
                web_answer(r, 200, WEB_PLAIN, TEXT("ok\n"), NULL);
        else if (reason)
                request_refuse_unauthenticated(w, source, r, reason);
        else
                on_authenticated_post(w, source, r);
}

static void on_request(void *userdata, WebRequest *r)
{
        static const char *const ALLOW[] = { "Allow", "HEAD, POST", NULL };
        Webhooks *w = userdata;
        const Source *source = webhook_source_find(w, r);
        if (!source)
                on_unknown_path(w, r);
        else if (r->is_post)
                on_post(w, source, r);
        else if (r->is_head) /* Intercom validates a new URL with a HEAD request */
                web_answer(r, 200, WEB_PLAIN, TEXT("ok\n"), NULL);
        else
                web_answer(r, 405, WEB_PLAIN, TEXT("only HEAD and POST are allowed\n"), ALLOW);
}

/* Returns the most bytes that the request's body may have. An unknown path gets the largest limit of any source. A
 * multipart form may be larger, because its files do not count against limits.bytes. */
static size_t body_limit(void *userdata, const WebRequest *r)
{
        const Config *config = *((const Webhooks *)userdata)->config;
        const Source *named = webhook_source_find(userdata, r);
        size_t bytes = WEB_BODY_BYTES_MAX;
        for (const Source *source = config->sources; source < config->sources + config->source_count; source++)
                bytes = MAX_OF(bytes, source->webhook ? source->limits.bytes_max : 0);
        const size_t with_files =
                web_has_type(r, "multipart/form-data") ? (size_t)memory_share(32, 1 << 20, 10 << 20) : 0;
        return MAX_OF(named ? named->limits.bytes_max : bytes, with_files);
}

/* Counts a request that the web server itself has refused. The signature of an unread body cannot be checked, so any
 * request that has a credential is treated as coming from the platform. */
static void on_refused_by_server(void *userdata, const WebRequest *r, unsigned status, Text reason)
{
        const Source *source = webhook_source_find(userdata, r);
        if (source && r->is_post)
                refusal_count(userdata, counts_find_or_add(userdata, source), status, reason,
                              !survey_webhook_has_credential(source->webhook, r));
}

/* Answers /readyz with 200 unless the service is stopping. Webhooks need only one of Kafka and the database, and if
 * both are down the platform should get this service's own 503. */
static void on_readiness_probe(void *userdata, WebRequest *r)
{
        const Webhooks *w = userdata;
        web_answer(r, w->is_stopping ? 503 : 200, WEB_PLAIN,
                   w->is_stopping ? TEXT("temporarily unavailable\n") : TEXT("ok\n"), NULL);
}

const WebRoute WEBHOOK_ROUTES[] = {
        { "/intake/", .takes_posts = true, .answer = on_request, .body_limit = body_limit,
          .refused = on_refused_by_server },
        { "/readyz", .answer = on_readiness_probe },
        { NULL },
};

/* ---- reloads ---------------------------------------------------------------------------------------------------- */

static bool has_webhook(const Config *config, Text name)
{
        const Source *source = config_source(config, name);
        return source && source->webhook;
}

/* Returns the newly added webhook source with the same topic or secret as `old`, or NULL. */
static const Source *renamed_webhook_source_find(const Source *old, const Config *before, const Config *next)
{
        for (const Source *source = next->sources; source < next->sources + next->source_count; source++)
                if (source->webhook && !has_webhook(before, source->name) &&
                    (text_equal(source->topic, old->topic) ||
                     text_equal(source->webhook->keys[0], old->webhook->keys[0])))
                        return source;
        return NULL;
}

void webhooks_warn_of_addresses(const Config *before, const Config *next, Buffer *words)
{
        for (const Source *old = before->sources; old < before->sources + before->source_count; old++) {
                if (!old->webhook || has_webhook(next, old->name))
                        continue;
                const Source *successor = renamed_webhook_source_find(old, before, next);
                buffer_putf(words, "warning: the webhook address /intake/" TEXT_F, TEXT_ARG(old->name));
                if (successor)
                        buffer_putf(words, " becomes /intake/" TEXT_F "; update it on the survey platform\n",
                                    TEXT_ARG(successor->name));
                else
                        buffer_put_literal(words, " is removed, so responses sent to it will be rejected\n");
        }
}

/* ---- lifetime and status ---------------------------------------------------------------------------------------- */

Webhooks *webhooks_new(sd_event *event, const KafkaConfig *kafka, Config *const *config, Metrics *metrics)
{
        Arena *arena = arena_new(sizeof(Webhooks) + 1024);
        Webhooks *w = arena_new_of(arena, Webhooks);
        *w = (Webhooks){ .arena = arena, .config = config, .metrics = metrics };
        w->queue = webhook_queue_new(event, kafka, config, on_kafka_result, w);
        return w;
}

Webhooks *webhooks_free(Webhooks *w)
{
        if (!w)
                return NULL;
        (void)webhook_queue_free(w->queue);
        (void)arena_free(w->arena);
        return NULL;
}

void webhooks_attach(Webhooks *w, Feed *feed, Committer *committer)
{
        webhook_queue_attach(w->queue, feed, committer);
}

WebhookSpool *webhooks_spool(const Webhooks *w)
{
        return webhook_queue_spool(w->queue);
}

void webhooks_tick(Webhooks *w)
{
        const Config *config = *w->config;
        for (size_t i = 0; i < config->source_count; i++)
                if (config->sources[i].webhook)
                        (void)counts_find_or_add(w, &config->sources[i]);
        webhook_queue_tick(w->queue);
}

void webhooks_stop(Webhooks *w)
{
        w->is_stopping = true;
        webhook_queue_stop(w->queue);
}

bool webhooks_is_idle(const Webhooks *w)
{
        return webhook_queue_is_idle(w->queue);
}

void webhooks_add_problems(const Webhooks *w, const Source *source, WallTime dismissed_at, Problems *list)
{
        static const char FAULT[] = "the sender, the source's webhook settings or Kafka";
        const SourceCounts *c = source->webhook ? counts_find(w, source->name) : NULL;
        if (!source->webhook || (c && c->accepted > 0 && !c->is_failing))
                problems_add_recovery(list, NOTICE_WEBHOOK_REFUSED, source->name);
        if (!c || !wall_before(dismissed_at, c->refused_at))
                return;
        const Text reason = arena_text(list->arena, text_from(c->reason));
        if (c->is_failing) {
                problems_add_of_source(list, NOTICE_WEBHOOK_REFUSED, FAULT, source->name, reason, c->failing_since);
                list->items[list->count - 1].is_for_status =
                        wall_since(clock_wall(), c->failing_since).us < SPAN_HOUR.us;
        } else if (c->refused_lately > STRAYS_MAX && is_within_a_day(c->lately_since, clock_wall())) {
                problems_add_of_source(list, NOTICE_WEBHOOK_STRAYS, FAULT, source->name, reason, c->lately_since);
        }
}

void webhooks_take_unreported_refusals(Webhooks *w, Problems *list)
{
        for (SourceCounts *c = w->counts; c; c = c->next) {
                if (!c->is_unreported)
                        continue;
                problems_add_of_source(list, NOTICE_WEBHOOK_REFUSED, "", c->name,
                                       arena_text(list->arena, text_from(c->reason)), c->refused_at);
                c->reported_at = c->refused_at;
                c->is_unreported = false;
        }
}

void webhooks_status(Webhooks *w, JsonWriter *json)
{
        const Config *config = *w->config;
        json_field_open(json, "webhooks", '[');
        for (const Source *source = config->sources; source < config->sources + config->source_count; source++) {
                const SourceCounts *c = source->webhook ? counts_find_or_add(w, source) : NULL;
                if (c)
                        json_object(json, J_TEXT("source", c->name), J_INTEGER("accepted", c->accepted),
                                    J_TIME("accepted_at", c->accepted_at), J_INTEGER("refused", c->refused),
                                    J_TIME("refused_at", c->refused_at),
                                    J_WORD("reason", c->refused ? c->reason : NULL));
        }
        json_close(json, ']');
        const SpoolState spool = webhook_spool_state(webhooks_spool(w));
        json_members(json, J_INTEGER("webhooks_waiting", spool.count), J_TIME("webhooks_since", spool.since));
}
