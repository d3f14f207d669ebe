/* progress.h - shows a progress line on standard error during a long command. The line appears after half a second,
 * and only on a terminal.
 * Owns:    one thread from progress_begin() to progress_end().
 * Called:  progress_set() from any thread, the other functions from the main thread. */
#pragma once

#include <stdint.h>

/* Starts a new phase, and ends the previous one. `unit` names what is counted, such as "records". Both strings must
 * outlive the phase. */
void progress_begin(const char *label, const char *unit);
/* Starts a phase whose progress is the size of the file being written at `path`. */
void progress_begin_file(const char *label, const char *path);

/* Updates the progress. The line shows a percentage, or the count if `total` is 0. */
void progress_set(int64_t done, int64_t total);

/* Ends the phase and erases the progress line. */
void progress_end(void);
