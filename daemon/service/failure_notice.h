/* failure_notice.h - tells the operators, before the process exits, that a database error has stopped the daemon.
 * A stamp file limits this to one notice a day, however often the daemon is restarted.
 * It also reports a start that has been waiting for PostgreSQL for minutes, once for each outage.
 * Errors:  none; they are logged, and the exit goes on.
 * Called:  from the main thread, while no event loop runs. It blocks for at most five seconds. */
#pragma once

#include "base/notice.h"
#include "config/config.h"

typedef struct FatalFailure {
        NoticeId notice; /* gives the subject and the remedy */
        Text detail;
        const Config *started_with; /* names the folders for the stamp */
        const Config *config;       /* has the people and channels */
        TextList operators;         /* empty: those of operators_without_database() */
} FatalFailure;

void failure_notice_send(const FatalFailure *failure);

/* The state of the notice about a wait. Zero it before the first attempt to open the database. */
typedef struct WaitNotice {
        MonoTime due_at; /* since boot */
        bool is_sent;
} WaitNotice;

/* Call it after each attempt that found the database unreachable. */
void wait_notice_update(WaitNotice *wait, const Config *config, Text error);
/* Call it once the service has started. Returns the all-clear to send if this process or an earlier one has reported a
 * wait, and otherwise an absent text. */
Text wait_notice_end(const WaitNotice *wait, const Config *config, Arena *arena);
