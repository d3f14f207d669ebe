/* case_view.h - merges a case's responses into the single Response that pages, exports, messages and CRM sync show.
 * The result is not stored. Its fields come from:
 *   ID, time, comment          the newest response or complaint
 *   other survey fields        the newest survey response, all from the same one
 *   contact details, language  the last known values for the same person, with corrections
 *   account, value             the first known account, and that account's latest value
 * Errors:  negative errno from the store. */
#pragma once

#include "txn/subject.h"

/* Returns 1, or 0 if the case has no response, in which case all fields of *ret are unknown. */
int case_view_load(Txn *tx, const Case *c, Arena *arena, Response *ret) MUST_CHECK;
