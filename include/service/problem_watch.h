/* problem_watch.h - passes a problem that the daemon detects to outbox/problem_log.h, once it has lasted long enough
 * or has ended.
 * Owns:    the time since which each problem has been seen.
 * Called:  from the loop thread, except problem_news_store(). */
#pragma once

#include "service/problem.h"

typedef struct WatchedProblem WatchedProblem;

typedef struct ProblemWatch {
        WatchedProblem *first;
} ProblemWatch;

typedef struct ProblemState {
        Problems own, others; /* the problems of this instance, and those of the other instances */
        /* The database is writable. If it is not, only the database's own problem is reported, bypassing the outbox. */
        bool can_store;
} ProblemState;

/* The start or the end of a problem, which is to be stored and reported. */
typedef struct ProblemNews {
        struct ProblemNews *next;
        const ProblemType *type;
        ProblemRow row;
        bool is_over;
        bool is_unrecorded; /* the problem's start was reported while the database was unavailable */
} ProblemNews;

/* Returns the list of problems that have begun or ended, or NULL. Call it every second. An entry is repeated at
 * intervals until the stored rows reflect it. */
ProblemNews *problem_watch_update(ProblemWatch *w, const ProblemState *state, WallTime now, Arena *arena);
void problem_watch_end(ProblemWatch *w);

/* Stores the list's entries in one transaction, skipping those that are already stored. Call it on the writer
 * thread. */
int problem_news_store(const ProblemNews *news, Session *session, WallTime now) MUST_CHECK;
