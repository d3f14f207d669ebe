/* problem_watch.h - notifies the operators once of a problem that lasts, and once of its end. The database records which
 * problems they know of, so neither a restart nor another instance repeats a notification.
 * Owns:    since when each problem has been seen.
 * Called:  from the loop thread, except problem_news_store(). */
#pragma once

#include "service/problem.h"
#include "store/problems.h"

typedef struct WatchedProblem WatchedProblem;

typedef struct ProblemWatch {
        WatchedProblem *first;
} ProblemWatch;

typedef struct ProblemState {
        Problems own, others;     /* the latter: of the other instances */
        const ProblemRow *stored; /* may be some seconds old */
        size_t stored_count;
        bool can_store; /* otherwise only the database's own problem is news, to be sent without the outbox */
} ProblemState;

typedef struct ProblemNews {
        struct ProblemNews *next;
        const ProblemType *type;
        ProblemRow row;
        WallTime since;
        Text text;
        bool is_over;
        bool is_unrecorded; /* its start was sent without the database */
} ProblemNews;

/* Call it every second. News is repeated until the stored rows reflect it. */
ProblemNews *problem_watch_update(ProblemWatch *w, const ProblemState *state, WallTime now, Arena *arena);
void problem_watch_end(ProblemWatch *w);

/* On the writer. News that is already stored is skipped. */
int problem_news_store(const ProblemNews *news, Session *session, WallTime now) MUST_CHECK;
