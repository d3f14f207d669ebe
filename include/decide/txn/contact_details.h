/* contact_details.h - the name, phone and email by which a case's customer is contacted.
 * Corrections are stored only in the case's events, with the value that they replace, so they hold until a response brings a
 * different one.
 * Owns:    nothing; the values are copied into the response's arena and are not stored.
 * Errors:  negative errno from the store. */
#pragma once

#include "store/events.h"
#include "store/responses.h"

Text stored_field_text(const JsonValue *fields, FieldId field); /* of a stored response; only built-in fields */
FieldId detail_field(ContactDetail detail);
bool detail_equal(ContactDetail detail, Text a, Text b, Arena *scratch); /* in any notation */

typedef struct Corrections {
        EventRow *newest; /* the events of a case that has corrections */
        int count;
} Corrections;
int contact_corrections_load(Store *store, const Case *c, Arena *arena, Corrections *ret) MUST_CHECK;

/* For two responses of a case, as given or as corrected. The same customer ID and address decide, unless the ID is that
 * address; otherwise the name does, or else the address. With different addresses, a short name is not enough. */
Truth contact_is_same_person(Corrections known, Response *a, Response *b, Arena *scratch);

/* For case_view_load(). is_shared: the case also has a response from a colleague. */
void contact_details_apply(Corrections known, bool is_shared, Response *r, Arena *scratch);
/* What staff have entered differently from r, the view of a case, becomes the event's correction and is applied to r. */
void contact_details_correct(Response *entered, Response *r, CaseEvent *event);
/* For the first response of a new case: applies the earlier case's corrections of the values that it repeats. */
int contact_details_inherit(Store *store, int64_t earlier_case, Response *r, Correction *ret) MUST_CHECK;

/* These take a case's events, the newest first, and skip those that were undone. */
const Correction *correction_latest(const EventRow *newest, int count, ContactDetail detail); /* NULL: none */
/* Has the last attempt at this phone number or email address bounced? */
bool detail_is_dead(const EventRow *newest, int count, ContactDetail detail, Text value, Arena *scratch);
/* The phone number is dead; or there is none, and the email address is dead. r may be NULL. */
bool contact_is_dead_end(const EventRow *newest, int count, Response *r, Arena *scratch);
