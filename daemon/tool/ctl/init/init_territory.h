/* init_territory.h - chooses the field of the responses that is looked up in the table of territories.
 * Errors:  false after request_fail(). */
#pragma once

#include "init_source.h"

/* Maps the field whose values match the roster's territories, and prompts if that is in doubt. Does nothing if the user
 * has chosen a field with --territory. Fails if is_required is set and no field is mapped in the end. */
bool init_territory_ask(InitRun *x, const Roster *roster, bool is_required);
