/* people_prune.h - removes former people from the record of known people, which otherwise only grows. A person stays
 * if a setting names them or the database mentions them, so that their history keeps its name and their links never
 * open for somebody else.
 * Errors:  negative errno. *ret_message says what was done, or why nothing was.
 * Called:  while the daemon is stopped. It may change the effective user. */
#pragma once

#include "config/config.h"

int people_prune(const Config *config, Arena *arena, Text *ret_message) MUST_CHECK;
