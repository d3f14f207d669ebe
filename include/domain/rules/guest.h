/* guest.h - responses whose record gives no customer ID.
 * A response gets a guest ID only after the rules have found that somebody must read it, so satisfied responses cost
 * nothing and stay anonymous.
 * Owns:    nothing; the ID is in the response's arena. */
#pragma once

#include "rules/response.h"

#define GUEST_ID_PREFIX "guest/"

/* Gives a response without a customer an ID, if it has a name, an account, contact details or a comment, and its source
 * does not only count such responses. The ID is the email address, or else "guest/SOURCE/RESPONSE-ID": it is the same
 * when the record is sent again, and two sources that both count from 1 never share one. */
void guest_identify(Response *r);

/* Returns whether the response has a customer that is not from guest_identify(). */
bool response_names_customer(Response *r);

/* Returns whether a flagged response opens no case by itself, because it does not say whom to call. If it has a guest
 * ID, it has a comment, and goes on the review list. */
bool response_is_anonymous(Response *r);
