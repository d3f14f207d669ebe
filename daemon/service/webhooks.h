/* webhooks.h - POST /intake/SOURCE: produces a survey platform's webhook to the source's topic, and answers once Kafka has
 * acknowledged it. The response is then consumed like any other.
 * Owns:    the requests that wait for Kafka, and each source's counts since the start.
 * Called:  from the loop thread. */
#pragma once

#include "intake/feed.h"
#include "service/problem.h"
#include "web/metrics.h"
#include "web/web.h"

typedef struct Webhooks Webhooks;

/* Needs no database. kafka and config must outlive it. */
Webhooks *webhooks_new(sd_event *event, const KafkaConfig *kafka, Config *const *config, Metrics *metrics);
Webhooks *webhooks_free(Webhooks *w); /* waiting requests are the web's to free */
void webhooks_attach(Webhooks *w, Feed *feed); /* once the database is open */

/* Of intake.listen; the first can be mounted beside the pages. Their userdata is the Webhooks. */
extern const WebRoute WEBHOOK_ROUTES[];

/* A warning for each webhook address that a reload would take away. */
void webhooks_warn_of_addresses(const Config *before, const Config *next, Buffer *words);

void webhooks_tick(Webhooks *w);
void webhooks_stop(Webhooks *w);          /* new requests get 503, and waiting ones soon */
bool webhooks_is_idle(const Webhooks *w); /* none waits, and the last answer has had a tick to go out */

void webhooks_problems(const Webhooks *w, const Source *source, WallTime dismissed_at, Problems *list);
/* For the operators: a source's first refusal in a day, even if the next webhook was accepted. Further ones reach them
 * through webhooks_problems() once they have lasted an hour. */
void webhooks_take_refusals(Webhooks *w, Problems *list);
void webhooks_status(Webhooks *w, JsonWriter *json); /* a member of an open object */
