/* exit_code.h - the exit codes of closedloopd, which are those of sysexits.h. */
#pragma once

#include "base/notice.h"

/* Returns the exit code for a negative errno from the start-up or from a restore. */
int exit_code_of_error(int error);

/* Returns the log message for a negative errno from the start-up. */
NoticeId start_failure_notice(int error);

/* Logs why the service could not start, and returns the exit code. */
int start_failure_log_and_exit_code(int error, Text message);

/* Flushes standard output. Returns 0, or EX_IOERR if any part of the output could not be written. */
int exit_code_after_stdout_flush(void);

/* Returns `code`. If it is nonzero and the log goes to the journal, it first pauses briefly: journald finds a line's
 * unit by looking at the process that wrote it, so `journalctl -u` would miss the last lines of a process that has
 * exited. */
int exit_code_await_journal(int code);
