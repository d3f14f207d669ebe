/* erasure_journal.h - keeps erasures and unsubscriptions through a restore. A job copies them to a file beside the database
 * (the format is in store/erasure_journal.h), and each start applies those that the database lacks.
 * Errors:  those of the store, or of the file.
 * Called:  with the writer's session. */
#pragma once

#include "txn/session.h"

/* Applies the journal's entries that the database lacks. Call it at startup, before the first batch, which then
 * erases the cases. */
int erasure_journal_apply(Session *session, WallTime now) MUST_CHECK;
/* Returns whether erasure_journal_apply() found this database's journal. If not, a restore may have lost some
 * erasures. */
bool erasure_journal_was_found(const Session *session);

/* The next two functions need no database. `place` is the result of in_force_place(). */
Text erasure_journal_read(Text place, Arena *arena); /* Returns the file's text; absent if it cannot be read. */
/* Appends erasure requests to the journal. Each line of `requests` has the time of an erasure and an ID; responses
 * after that time are not erased. Returns the number of requests, or -EUCLEAN and *reterr_line for a malformed line. */
int erasure_journal_add(Text place, Text requests, WallTime now, unsigned *reterr_line) MUST_CHECK;
