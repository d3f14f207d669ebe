/* problem.h - a list of current problems, and what `status`, the metrics and the other instances are told of it.
 * Owns:    nothing; a list grows in its arena. */
#pragma once

#include "base/notice.h"
#include "base/problem_tbl.h"
#include "query/query.h"
#include "web/metrics.h"

typedef enum ProblemNotification {
        PROBLEM_LATER,     /* once it has lasted five minutes, and when it ends */
        PROBLEM_AT_ONCE,   /* within seconds, because it does not pass by itself; and when it ends */
        PROBLEM_OWN_START, /* the code that finds it notifies the operators, but not of its end */
        PROBLEM_OWN,       /* also of its end */
} ProblemNotification;

typedef enum ProblemScope {
        PROBLEM_OF_INSTANCE,
        PROBLEM_OF_SHARED, /* every instance finds it in the database */
} ProblemScope;

typedef struct ProblemType {
        NoticeId notice;
        const char *name;
        ProblemNotification notification;
        ProblemScope scope;
} ProblemType;

extern const ProblemType PROBLEM_TYPES[]; /* the last one has no name */

const ProblemType *problem_type_named(Text name); /* NULL: it is of another version */

typedef struct HealthProblem {
        const ProblemType *type;
        const char *fault; /* where to look first */
        const char *kind;  /* of the subject: "channel" or "source"; NULL: it has none */
        Text subject;
        Text detail;
        WallTime since;         /* unset: not known */
        const Waiting *waiting; /* of a channel; NULL: nothing waits */
        size_t others;          /* channels of the same host that fail too */
} HealthProblem;

typedef struct Problems {
        Arena *arena;
        HealthProblem *items;
        size_t count, capacity;
} Problems;

/* The notice must have a row in problem_tbl.h; tests/lint/notices checks that. The result is valid until the next call. */
HealthProblem *problems_add(Problems *list, NoticeId notice, const char *fault, Text detail, WallTime since);
/* Nothing is added if the detail is empty. */
void problems_add_of_source(Problems *list, NoticeId notice, const char *fault, Text source, Text detail,
                            WallTime since);
bool problems_have(const Problems *list, const ProblemType *type);
Text problem_title(const ProblemType *type, const char *kind, Text subject, Arena *arena);

/* These two write members of an open object. */
void problems_write_status(const Problems *list, JsonWriter *w);
void problems_write_shared(const Problems *list, JsonWriter *w);
void problems_read_shared(Problems *list, Text state); /* appends types and subjects */

void problems_set_metrics(const Problems *list, Metrics *metrics);
void problems_write_table(Buffer *b); /* all types, in Markdown */
