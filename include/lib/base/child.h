/* child.h - this very program once more, for what must neither hold up the daemon nor end it: also after an upgrade has
 * replaced its file.
 * Errors:  negative errno. */
#pragma once

#include <sys/types.h>

#include "base/must.h"

/* closedloopd OPTION VALUE, with these as its standard output and error, and no other descriptor of ours. */
int child_spawn(const char *option, const char *value, int output, int errors, pid_t *ret) MUST_CHECK;
int child_wait(pid_t child); /* for one that has closed its output, or was killed; gives its wait status */
