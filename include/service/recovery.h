/* recovery.h - restores a backup and repeats erasures, which an administrator does while the daemon is stopped.
 * Errors:  negative errno. *ret_message says what was done, or why nothing was. */
#pragma once

#include "config/config.h"

int recovery_restore(const Config *config, const char *backup, Arena *arena, Text *ret_message) MUST_CHECK;
/* Adds the customer IDs in `file` to the erasure journal, which the next start applies. erasure_journal_add()
 * defines the file's format. This may change the effective user. */
int recovery_add_to_erasure_journal(const Config *config, const char *file, Arena *arena, Text *ret_message) MUST_CHECK;

/* Makes root act as the owner of the state directory, so that the daemon can read and replace the files that it writes. */
int recovery_become_owner(const char *directory, Arena *arena, Text *reterr_message) MUST_CHECK;
