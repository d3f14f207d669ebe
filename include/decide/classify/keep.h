/* keep.h - the stage "keep": a response that the writer needs is copied out of its record. Most responses are satisfied and
 * end here, without a copy and without a database query. */
#pragma once

#include "classify/classify.h"
#include "classify/growing.h"
#include "txn/kept_response.h"

typedef struct KeepOptions {
        Growing *growing; /* The filter of recent flagged responses and their customers. If NULL, every lookup is a hit. */
        bool omits_trail; /* The trail of the rules is not written, because nobody is going to read it. */
} KeepOptions;

/* Returns true, and copies the response and its tallies into *ret, if the writer needs the response. The caller then owns
 * ret->memory, and the copy depends neither on the record nor on the scratch arena. */
bool keep_response(const KeepOptions *options, Classification *c, TallyList tallies, KeptResponse *ret);

/* Returns whether the writer needs the response regardless of what is stored already. The record must have a
 * verdict. */
bool keep_is_always_needed(Classification *c);

/* Adds the record's W3C trace context. This is a separate step, because searching the headers of every record would cost
 * nearly as much as classifying it. */
void keep_traceparent(KeptResponse *kept, Text traceparent);
