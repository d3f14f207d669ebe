/* child.h - runs this program as a child process, for work that must neither block nor crash the daemon. It executes
 * /proc/self/exe, so it also works after an upgrade has replaced the binary.
 * Errors:  negative errno. */
#pragma once

#include <sys/types.h>

#include "base/must.h"

/* Starts `closedloopd OPTION VALUE` with the descriptors `output` and `errors` as its stdout and stderr. Descriptors
 * above stderr are not inherited. */
int child_spawn(const char *option, const char *value, int output, int errors, pid_t *ret) MUST_CHECK;
/* Blocks until the child has exited, and returns its wait status. Call it after the child has closed its output or
 * was killed. */
int child_wait(pid_t child);
