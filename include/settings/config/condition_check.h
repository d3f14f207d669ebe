/* condition_check.h - warns of conditions that are valid, but select every response or overlook a source. */
#pragma once

#include "config/loader.h"

/* Warns if the condition in `setting` is always true. `only` is the source to which it applies, or NULL for all. */
void condition_warn_if_always_true(Loader *l, const Setting *setting, const Expr *expr, const Source *only);

/* Writes a warning for each source whose scores no rule reads. */
void unread_scores_write(const Config *config, Buffer *b);
