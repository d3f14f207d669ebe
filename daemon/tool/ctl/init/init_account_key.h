/* init_account_key.h - chooses which column of the accounts is compared with which field of the responses.
 * Errors:  false after request_fail(). */
#pragma once

#include "init_source.h"

/* Sets the key of x->answers.account_lookup, and maps its field in x->source if necessary. It proposes the pair that
 * matches the most sampled responses. `given` is the column that a flag has chosen, or NULL. */
bool init_account_key_ask(InitRun *x, TableColumn *given, const ColumnEvidence *evidence);
