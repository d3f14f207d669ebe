/* problem_watch.h - passes the problems that the daemon measures to outbox/problem_log.h, once they have lasted or ended.
 * Owns:    since when each problem has been seen.
 * Called:  from the loop thread, except problem_news_store(). */
#pragma once

#include "service/problem.h"

typedef struct WatchedProblem WatchedProblem;

typedef struct ProblemWatch {
        WatchedProblem *first;
} ProblemWatch;

typedef struct ProblemState {
        Problems own, others; /* the latter: of the other instances */
        bool can_store; /* otherwise only the database's own problem is news, to be sent without the outbox */
} ProblemState;

typedef struct ProblemNews {
        struct ProblemNews *next;
        const ProblemType *type;
        ProblemRow row;
        bool is_over;
        bool is_unrecorded; /* its start was sent without the database */
} ProblemNews;

/* Call it every second. News is repeated until the stored rows reflect it. */
ProblemNews *problem_watch_update(ProblemWatch *w, const ProblemState *state, WallTime now, Arena *arena);
void problem_watch_end(ProblemWatch *w);

/* On the writer. News that is already stored is skipped. */
int problem_news_store(const ProblemNews *news, Session *session, WallTime now) MUST_CHECK;
