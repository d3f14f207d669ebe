/* pages.h - the pages on which people answer: a case, and a person's cases. An interface: whoever has the link is the
 * person it belongs to. GET and HEAD change nothing; nor does a form that is sent without a choice.
 * Owns:    nothing. userdata of the routes is the Backend.
 * Called:  from the loop thread only. */
#pragma once

#include "web/web.h"

extern const WebRoute PAGE_ROUTES[];
