#include "service/exit_code.h"

#include <errno.h>
#include <stdio.h>
#include <sysexits.h>
#include <unistd.h>

#include "base/notice.h"

enum {
        JOURNAL_PAUSE_US = 250 * 1000
};

typedef struct StartFailure {
        int error;
        int exit_code;
        NoticeId notice;
} StartFailure;

/* clang-format off */
static const StartFailure FAILURES[] = {
        { -EUCLEAN,    EX_DATAERR,   NOTICE_STORE_DAMAGED },
        { -EIO,        EX_IOERR,     NOTICE_STORE_FAILED },
        { -ENOSPC,     EX_IOERR,     NOTICE_STORE_FAILED },
        { -EBUSY,      EX_TEMPFAIL,  NOTICE_STORE_TAKEN },
        { -EADDRINUSE, EX_TEMPFAIL,  NOTICE_LISTEN_FAILED },
        { -ENOKEY,     EX_TEMPFAIL,  NOTICE_CONFIG_APART },
        { -EPROTO,     EX_CONFIG,    NOTICE_STORE_REFUSED },
        { -EEXIST,     EX_CONFIG,    NOTICE_STORE_REFUSED },
        { -ENOTSUP,    EX_CONFIG,    NOTICE_STORE_REFUSED },
        { -EPERM,      EX_NOPERM,    NOTICE_STORE_REFUSED },
        { -EACCES,     EX_NOPERM,    NOTICE_START_FAILED },
        { -ENOENT,     EX_CANTCREAT, NOTICE_START_FAILED },
        { -ENOTDIR,    EX_CANTCREAT, NOTICE_START_FAILED },
        { -EISDIR,     EX_CANTCREAT, NOTICE_START_FAILED },
        { -EROFS,      EX_CANTCREAT, NOTICE_START_FAILED },
};
/* clang-format on */

static StartFailure failure_find(int error)
{
        for (size_t i = 0; i < COUNT_OF(FAILURES); i++)
                if (FAILURES[i].error == error)
                        return FAILURES[i];
        return (StartFailure){ error, EX_OSERR, NOTICE_START_FAILED };
}

int exit_code_of_error(int error)
{
        return failure_find(error).exit_code;
}

NoticeId start_failure_notice(int error)
{
        return failure_find(error).notice;
}

int start_failure_log_and_exit_code(int error, Text message)
{
        const StartFailure failure = failure_find(error);
        notice_log(failure.notice, ABOUT_NOTHING, TEXT_F, TEXT_ARG(message));
        return failure.exit_code;
}

int exit_code_after_stdout_flush(void)
{
        return fflush(stdout) == 0 && !ferror(stdout) ? 0 : EX_IOERR;
}

int exit_code_await_journal(int code)
{
        if (code != 0 && notice_has_journal())
                (void)usleep(JOURNAL_PAUSE_US);
        return code;
}
