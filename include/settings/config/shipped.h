/* shipped.h - reads the files that are installed with the programs, so that a checkout or a mounted folder can replace
 * /etc/closedloop without containing them. */
#pragma once

#include "base/arena.h"

/* Reads `name`, such as "holidays/us.ics", from PREFIX/share/closedloop, where PREFIX is that of the running program, or else
 * from /usr/share/closedloop. A program that is not installed also finds conf/ beside its build folder.
 * Returns what file_read() returns. */
int shipped_file_read(Arena *arena, Text name, size_t bytes_max, Text *ret) MUST_CHECK;
