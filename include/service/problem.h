/* problem.h - holds a list of current problems and hints, and writes it for `status`, the metrics and the other
 * instances.
 * Owns:    nothing; a list grows in its arena. */
#pragma once

#include "outbox/problem_log.h"
#include "query/query.h"
#include "web/metrics.h"

typedef struct HealthProblem {
        const ProblemType *type;
        const char *fault; /* the likely culprit, which the operator should check first */
        const char *kind;  /* the kind of subject, such as "source", as in ProblemRow; NULL if there is no subject */
        Text subject;
        Text detail;
        Text reply;             /* a receiver's error text; shown only in `status`, as it may quote a customer */
        WallTime since;         /* when the problem began; unset if that is unknown */
        const Waiting *waiting; /* the notifications that wait for a failing channel, or NULL */
        size_t others;          /* the number of other failing channels with the same host */
        bool is_for_status;     /* shown only in `status`, because other code notifies the operators */
} HealthProblem;

typedef struct Problems {
        Arena *arena;
        HealthProblem *items;
        size_t count, capacity;
        const ProblemRow *stored; /* the open problems in the database; may be some seconds old */
        size_t stored_count;
        bool *has_recovered;    /* a flag for each row of `stored`, set by problems_add_recovery() */
        unsigned doubtful_parts; /* a bit for each ProblemPart that is not known to work */
} Problems;

Problems problems_new(const ProblemRow *stored, size_t stored_count, Arena *arena);
/* Appends a problem and returns it. The pointer is valid until the next problem is added. */
HealthProblem *problems_add(Problems *list, NoticeId notice, const char *fault, Text detail, WallTime since);
/* Appends a problem whose subject is a source. Nothing is added if the detail is empty. */
void problems_add_of_source(Problems *list, NoticeId notice, const char *fault, Text source, Text detail,
                            WallTime since);
/* Appends a problem whose subject is a file, row or name of the configuration. */
HealthProblem *problems_add_of_entry(Problems *list, NoticeId notice, Text entry, Text detail);
/* Marks the stored problem with this notice and subject as recovered. A problem of type END_RECOVERED ends only on
 * such evidence. */
void problems_add_recovery(Problems *list, NoticeId notice, Text subject);
/* Appends the stored problems that still wait for evidence of recovery and are not listed yet. Call it after all
 * checks. */
void problems_add_stored(Problems *list);

/* Returns the stored open problem with this notice and subject, or NULL. */
const ProblemRow *problems_find_stored(const Problems *list, NoticeId notice, Text subject);
/* Returns whether a stored problem must stay open even if it is not in the list: it awaits evidence of recovery, or
 * its part is not known to work. */
bool problems_stored_stays_open(const Problems *list, size_t stored_index);
/* Returns whether the part, such as Kafka or the database, is not known to work. */
bool problems_part_is_in_doubt(const Problems *list, ProblemPart part);
bool problems_have(const Problems *list, const ProblemType *type);
size_t problems_count(const Problems *list, ProblemKind kind);

/* These two functions write members of an open JSON object: for `status`, and for the other instances. */
void problems_write_status(const Problems *list, JsonWriter *w);
void problems_write_shared(const Problems *list, JsonWriter *w);
/* Appends the problems that another instance wrote with problems_write_shared(). Only their types and subjects are
 * set. */
void problems_read_from_other_instance(Problems *list, Text state);

void problems_set_metrics(const Problems *list, Metrics *metrics);
