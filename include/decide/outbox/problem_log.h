/* problem_log.h - notifies the operators of problems and hints. The database records what they have been told about
 * each problem and subject, so neither a restart nor another instance repeats a notification or misses a problem's
 * end.
 * A problem causes one message when it begins and one when it ends. Hints appear only in a summary, at most once a
 * week.
 * Errors:  negative errno from the store.
 * Called:  inside a transaction, by the code that finds the evidence or by service/problem_watch.h. */
#pragma once

#include "base/notice.h"
#include "base/problem_tbl.h"
#include "store/problems.h"
#include "txn/txn.h"

typedef enum ProblemKind {
        KIND_PROBLEM, /* a component is broken, or specific records or cases reach nobody */
        KIND_HINT,    /* a proportion or a volume has changed; the daemon stays healthy */
} ProblemKind;

/* How long a problem must last before the operators are notified. */
typedef enum ProblemDelay {
        DELAY_NONE,  /* a few seconds */
        DELAY_SHORT, /* five minutes, because it often passes by itself */
        DELAY_LONG,  /* a quarter of an hour, for a deployment to reach all machines */
        DELAY_NEVER, /* another instance notifies the operators */
        DELAY_MAX,
} ProblemDelay;

typedef enum ProblemEnd {
        END_ABSENT,    /* The problem is checked constantly, and ends once it is no longer found. */
        END_RECOVERED, /* The problem stays open, even across a restart, until the component is seen to work. */
} ProblemEnd;

/* The component that a problem belongs to. Its worst problem hides the others, so none of them ends while another
 * one lasts. */
typedef enum ProblemPart {
        PART_OTHER,
        PART_DATABASE,
        PART_CONFIG,
        PART_KAFKA,
        PART_CHANNEL,
        PART_INBOX,
} ProblemPart;

typedef struct ProblemType {
        NoticeId notice;
        const char *name;
        ProblemKind kind;
        ProblemDelay delay;
        ProblemEnd end;
        ProblemPart part;
        bool is_shared; /* Every instance finds this problem, because its evidence is in the database. */
} ProblemType;

extern const ProblemType PROBLEM_TYPES[]; /* ends with an entry whose name is NULL */

const ProblemType *problem_type(NoticeId notice); /* The notice must be in problem_tbl.h, which tests/lint/notices checks. */
const ProblemType *problem_type_named(Text name); /* NULL for a name that only another release knows */

/* Builds a problem's row. `kind` says what the subject is, such as "channel", and is NULL if there is no subject. */
ProblemRow problem_row(NoticeId notice, const char *kind, Text subject, Text detail);
/* Returns the text for the operators: the problem with its cause and remedy or, if is_over, "resolved: " and the
 * problem. */
Text problem_message(const ProblemRow *row, bool is_over, Arena *arena);

/* Records the problem and notifies the operators; a hint waits for the next summary instead, unless its notified_at
 * is set. If the problem is already open, only its detail is updated. */
int problem_begin(Txn *tx, const ProblemRow *found) MUST_CHECK;
/* Like problem_begin(), but notifies the operators even if the problem is already open. Use it for a further loss of
 * data. */
int problem_begin_or_notify_again(Txn *tx, const ProblemRow *found) MUST_CHECK;
/* Ends an open problem and notifies the operators that it is resolved. key->detail may describe the evidence. Does
 * nothing if the problem is not open. */
int problem_end(Txn *tx, const ProblemRow *key) MUST_CHECK;
/* Like problem_end(), but for a problem that no longer applies, without evidence of a recovery. */
int problem_close(Txn *tx, const ProblemRow *key, const char *why) MUST_CHECK;
/* Records the problem as ended without notifying anybody, as after a dismissal. */
int problem_forget(Txn *tx, const ProblemRow *row) MUST_CHECK;
/* Sends the operators a summary of the new hints, if there are any and the last summary is at least a week old. */
int hints_send_weekly_summary(Txn *tx) MUST_CHECK;
