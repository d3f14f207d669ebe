/* wording_customer.h - what a message to the customer says. Anybody can fill in a survey with somebody else's address, so the
 * response's words are not available to the templates. The exception is the name, which no default template uses.
 * Pure.    Results are in the arena. */
#pragma once

#include "message/wording.h"

/* As wording_values(). Of the facts, reader_name is the company's name and owner_name is absent for a group. */
void wording_customer_values(const Facts *facts, Arena *arena, Text *ret_values);

bool wording_customer_has(size_t name); /* an index of WORDING_NAMES, or of a field behind them */

/* template NULL: the default, which also replaces a template whose title or body comes out empty. */
Wording wording_customer_make(const Facts *facts, const Mustache *template, Arena *arena);
const char *wording_customer_label(Message message); /* of its link, as a phrase */
