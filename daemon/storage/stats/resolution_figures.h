/* resolution_figures.h - what the attempts to resolve a case add to the figures. Each attempt counts for its own rep.
 * Apart from misses, a case adds to each figure through one attempt only, so closing it repeatedly improves nothing.
 * `now` may lie in the past: what happened later is ignored. */
#pragma once

#include "stats/figures.h"

CustomerView resolution_answer(const Resolution *r, WallTime now); /* a yes only if a resolution is claimed */
bool resolution_is_missed(const Resolution *r, WallTime now);
const Resolution *fact_first_no(const Fact *f, WallTime now); /* NULL: the customer has not said no */

/* Sets the values of the attempt f->attempt, other than its miss. */
void resolution_values(const Fact *f, WallTime now, double v[static FIGURE_MAX]);
