/* progress.h - a status line on standard error for a long command. It appears after half a second, and only on a terminal.
 * Owns:    one thread from progress_begin() to progress_end().
 * Called:  progress_set() from any thread, the others from the main one. */
#pragma once

#include <stdint.h>

/* Ends the previous phase. unit names what is counted: "records". Both strings must outlive the phase. */
void progress_begin(const char *label, const char *unit);
void progress_begin_file(const char *label, const char *path); /* shows the size of a file that is being written */

/* With a total the line shows a percentage, without one (0) the count. */
void progress_set(int64_t done, int64_t total);

/* Erases the line. */
void progress_end(void);
