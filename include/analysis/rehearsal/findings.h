/* findings.h - what came of a rehearsal, as the JSON of which its text, its page and its table are made. It names no
 * customer, and does not say who was away.
 * Owns:    nothing. */
#pragma once

#include "rehearsal/rehearsal.h"
#include "text/localize.h"

/* Members of an open object. old: the same time by another configuration; NULL: there is none. */
void findings_write(JsonWriter *w, const Rehearsal *r, const Rehearsal *old, const Notation *notation, Arena *arena);
