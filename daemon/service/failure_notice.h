/* failure_notice.h - tells the operators, before the process exits, that a database error has stopped the daemon.
 * A stamp file limits this to one notice a day, however often the daemon is restarted.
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
        TextList operators;         /* empty: those of `config` */
} FatalFailure;

void failure_notice_send(const FatalFailure *failure);
