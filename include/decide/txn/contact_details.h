/* contact_details.h - applies staff's corrections to the name, phone number and email address of a case's customer.
 * A correction is stored only in the case's events, together with the value that it replaces. It holds until a
 * response brings a different value.
 * Owns:    nothing; corrected values are copied into the response's arena.
 * Errors:  negative errno from the store. */
#pragma once

#include "store/events.h"
#include "store/responses.h"

/* Returns a built-in field's text from the JSON of a stored response. */
Text stored_field_text(const JsonValue *fields, FieldId field);
FieldId detail_field(ContactDetail detail);
/* Compares two contact details, ignoring case and the formatting of phone numbers. */
bool detail_equal(ContactDetail detail, Text a, Text b, Arena *scratch);

typedef struct Corrections {
        EventRow *newest; /* all events of the case, newest first; NULL if it has no corrections */
        int count;
} Corrections;
int contact_corrections_load(Store *store, const Case *c, Arena *arena, Corrections *ret) MUST_CHECK;

/* Returns whether two responses of a case are from the same person, either as given or after corrections. They are
 * if both the customer ID and the email address match, unless the ID is that address. Otherwise the names decide or,
 * without names, the addresses. If the addresses differ, a short form of the name is not enough. */
Truth responses_are_from_same_person(Corrections known, Response *a, Response *b, Arena *scratch);

/* Applies the corrections to r, for case_view_load(). is_shared says that the case also has a response from a
 * colleague of the customer. */
void contact_corrections_apply(Corrections known, bool is_shared, Response *r, Arena *scratch);
/* Compares the contact details that staff have entered with r, the case's view. Records each difference as a
 * correction in the event, and applies it to r. */
void contact_corrections_from_complaint(Response *entered, Response *r, CaseEvent *event);
/* Carries corrections over from the customer's earlier case to r, the first response of a new case, wherever r
 * repeats a value that was corrected. *ret lists the changes. */
int contact_corrections_inherit(Store *store, int64_t earlier_case, Response *r, Correction *ret) MUST_CHECK;

/* The following functions take a case's events, newest first, and skip those that were undone. */
const Correction *correction_latest(const EventRow *newest, int count, ContactDetail detail); /* NULL if there is none */
/* Returns whether the last attempt to use this phone number or email address bounced. */
bool detail_has_bounced(const EventRow *newest, int count, ContactDetail detail, Text value, Arena *scratch);
/* Returns whether the phone number has bounced or, if there is no number, the email address has. r may be NULL. */
bool phone_or_fallback_email_has_bounced(const EventRow *newest, int count, Response *r, Arena *scratch);
