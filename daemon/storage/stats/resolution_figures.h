/* resolution_figures.h - what the attempts to resolve a case add to the figures. Each attempt counts for its own rep.
 * Apart from misses, a case adds to each figure through one attempt only, so closing it repeatedly improves nothing.
 * `now` may lie in the past: what happened later is ignored. */
#pragma once

#include "stats/figures.h"

/* Returns the customer's reply about this attempt. A yes counts only if the outcome claims a resolution. */
CustomerView resolution_answer(const Resolution *r, WallTime now);
bool resolution_is_missed(const Resolution *r, WallTime now);
/* Returns the first attempt that the customer called unresolved, or NULL. */
const Resolution *fact_first_no(const Fact *f, WallTime now);
/* Returns the last attempt with a reply, or NULL. */
const Resolution *fact_last_answer(const Fact *f, WallTime now);

/* Sets what the attempt f->attempt adds to each figure. A missed deadline is counted elsewhere. */
void resolution_values(const Fact *f, WallTime now, double v[static FIGURE_MAX]);
