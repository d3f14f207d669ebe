/* webhook.h - a delivery as one JSON document for any system, whose shape is published (docs/api.md) and only
 * grows; or as the channel's own body says. Pure; results are in the arena. */
#pragma once

#include "deliver/about.h"

/* now: when it is sent. A shared channel gets no word of the customer: neither fields nor the text of a note. */
Text webhook_body(const Delivery *d, WallTime now, Arena *arena);

/* The channel's URL, with its tags filled in. A secret. */
Text webhook_url(const Delivery *d, Arena *arena);
/* What any system learns of a case: members of an object that is open. now: is it late by then? */
void webhook_put_case(JsonWriter *w, const Case *c, WallTime now);

/* A W3C trace context that may be passed on as a header. */
bool webhook_traceparent_is_good(Text text);

void webhook_put_linked(JsonWriter *w, const Linked *linked);
