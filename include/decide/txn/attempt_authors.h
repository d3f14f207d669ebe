/* attempt_authors.h - finds who made a case's attempts, so that no message credits the owner with a colleague's.
 * A case stores only their number and the latest result, so the authors are read from its events.
 * Errors:  negative errno. */
#pragma once

#include "txn/subject.h"

int attempt_authors_find(Txn *tx, const Case *c, AttemptAuthors *ret) MUST_CHECK;
