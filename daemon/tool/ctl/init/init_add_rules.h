/* init_add_rules.h - plans the rules for an added source. The installation's rules apply to every source, so it tries
 * them on invented responses, and adds only what they lack.
 * Errors:  false after request_fail(). */
#pragma once

#include "init_source.h"

/* Sets x->answers.rules_text, unless no rule is needed. Gives the score a field of its own if a rule for another
 * scale would flag satisfied customers. `before` is the configuration without the new source. */
bool init_add_rules_plan(InitRun *x, const Config *before);

/* Says which rule flags the source's complaints, and appends a line to x->preview.warnings for each rule that also
 * flags its satisfied customers. */
void init_add_rules_explain(InitRun *x);
