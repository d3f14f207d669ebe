/* wording_customer.h - words the messages to customers. Anybody can fill in a survey with somebody else's address,
 * so the response's text is not available to the templates. The exception is the name, which no default template
 * uses.
 * Pure.    Results are in the arena. */
#pragma once

#include "message/wording.h"

/* Fills in the template variables for a message to a customer, like wording_values(). Here facts->reader_name is the
 * company's name, and facts->owner_name is absent if a group owns the case. */
void wording_customer_values(const Facts *facts, Arena *arena, Text *ret_values);

/* Returns whether templates for customers may use this variable. name is an index into WORDING_NAMES; the higher
 * indexes of response fields are never allowed. */
bool wording_customer_has(size_t name);

/* Renders the message. The default template is used if template is NULL, if its title or body comes out empty, or if
 * it omits the text that staff wrote. */
Wording wording_customer_make(const Facts *facts, const Mustache *template, Arena *arena);
const char *wording_customer_link_label(Message message); /* Returns the untranslated label of the message's link. */
