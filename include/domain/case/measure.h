/* measure.h - how the Measure of a case follows its events.
 * Owns:    nothing. Pure. */
#pragma once

#include "case/case.h"

/* A part of case_step(): next is what the event has made of c. */
Measure measure_step(const Case *c, const CaseEvent *event, const Case *next);

/* Does it begin with this event? With the case, and anew if one that nobody was told of becomes live before a contact. */
bool measure_begins(const Case *c, const CaseEvent *event);

/* Has its source this field, and does it stay when the customer is forgotten? No other is measured. */
bool measure_may_keep(const Response *r, FieldId field);
/* Of nps, csat and the other fields with a scale the first that its source has, brought to 0 to 10. */
Real measure_score(Response *r);
Real measure_value(Response *r, FieldId field); /* a number that may be kept */
