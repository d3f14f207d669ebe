/* webhooks.h - POST /intake/SOURCE: produces a survey platform's webhook to the source's topic, and answers once Kafka has
 * acknowledged it, or the database has it for later. The response is then consumed like any other.
 * Owns:    the requests that wait for Kafka, and each source's counts since the start.
 * Called:  from the loop thread. */
#pragma once

#include "platforms/webhook_spool.h"
#include "service/problem.h"
#include "web/metrics.h"
#include "web/web.h"

typedef struct Webhooks Webhooks;

/* Webhooks need no database while Kafka works. `kafka` and `config` must outlive the result. */
Webhooks *webhooks_new(sd_event *event, const KafkaConfig *kafka, Config *const *config, Metrics *metrics);
Webhooks *webhooks_free(Webhooks *w); /* does not free waiting requests, which the web server owns */
void webhooks_attach(Webhooks *w, Feed *feed, Committer *committer); /* call it once the database is open */
WebhookSpool *webhooks_spool(const Webhooks *w);

/* The routes served at intake.listen. The first can also be mounted beside the pages. Their userdata is the
 * Webhooks. */
extern const WebRoute WEBHOOK_ROUTES[];

/* Appends a warning to `words` for each webhook URL that reloading from `before` to `next` would remove or rename. */
void webhooks_warn_of_addresses(const Config *before, const Config *next, Buffer *words);

void webhooks_tick(Webhooks *w);
void webhooks_stop(Webhooks *w);          /* new requests get 503, and waiting ones their result soon */
/* Returns whether no request is waiting, and the last HTTP response has had a full tick to be sent. */
bool webhooks_is_idle(const Webhooks *w);

/* Adds a problem or a hint to the list if the source has refused webhooks since dismissed_at, or else notes its
 * recovery. */
void webhooks_add_problems(const Webhooks *w, const Source *source, WallTime dismissed_at, Problems *list);
/* Adds each source's first refusal in a day to the list, once, even if the next webhook was accepted. Further
 * refusals reach the operators through webhooks_add_problems() once they have lasted an hour. */
void webhooks_take_unreported_refusals(Webhooks *w, Problems *list);
void webhooks_status(Webhooks *w, JsonWriter *json); /* writes the "webhooks" members of the open JSON object */
