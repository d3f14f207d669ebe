/* answers.h - what the handlers have in common. */
#pragma once

#include "commands/command.h"
#include "commands/map_test.h"
#include "stats/figures.h"
#include "store/reporting.h"
#include "store/responses.h"

/* traces.c: why for a response or a customer */
void traces_find(Request *q, const WhyArgs *a, Session *session, WallTime now);
/* reload_effect.c: adds "effect" to the open object, closes it and ends the request */
void reload_effect_find(Request *q, const Change *change);
bool reload_effect_fits(const Config *running, const Change *change); /* into the memory limit */
/* reassign.c: assign --from-owner and --territory */
bool reassign_owner(Request *q, const ActionArgs *a);

/* case_story.c: with a counterpart only among the cases that its reader may see; NULL: all */
void story_write(Request *q, Session *session, WallTime now, int64_t number, FactTest may_see, const void *userdata);

/* rows.c */
void case_write(JsonWriter *w, const Case *c, Text customer_name, WallTime now); /* absent: left out */
void event_write(JsonWriter *w, int32_t sequence, const CaseEvent *event);
void delivery_write(JsonWriter *w, const Delivery *row, WallTime deadline); /* of its case; may be unset */
void place_write(JsonWriter *w, const ResponseRow *row); /* members: which answer it is, and where it stands in Kafka */
