/* reach.h - decides whether a reader may list all the cases or comments behind a report's figures. The figures link
 * to those lists only if so.
 * Errors:  those of the store.
 * Called:  on a reader connection. */
#pragma once

#include "query/case_list.h"
#include "stats/figures.h"

/* The value of a list's `figure` filter that selects all comments of a period, including those that joined an older
 * case. */
#define FIGURE_OF_COMMENTS "comments"

/* The lists that the reader may see completely: the counted cases, and their comments. */
typedef struct Reach {
        bool has_cases, has_comments;
} Reach;

/* Returns true if the reader has access to the cases of this case's current owner, or of the rep for whom it is
 * counted. A list then shows the case, masked if it now has another owner. */
bool reader_has_owner_or_rep_access(const Principal *reader, Operation operation, const Fact *f);
/* The result refers to the principal. */
FigureReader figure_reader_of(const Principal *reader);
/* Determines whether the reader may list all cases, and all comments, that the query counts. */
int reach_find(Store *store, const Principal *reader, const FigureQuery *query, Reach *ret) MUST_CHECK;

/* Returns 1 if the query matches any case, and otherwise 0. */
int reach_has_any(Store *store, const Config *config, const FigureQuery *query) MUST_CHECK;

/* The next two functions read the comments of the query's cases as the feedback page does. `numbers` is the query's
 * FigureTable.numbers; if it is absent, the cases are selected again. */
/* Returns 1 if a case with this cause has a comment, and otherwise 0. */
int reach_has_comment(Store *store, const Config *config, const FigureQuery *query, Text numbers, Text cause) MUST_CHECK;
/* Counts the topics of the comments. Only ret->topics and ret->sample_step are valid. */
int comment_topics_count(Store *store, const Config *config, const FigureQuery *query, Text numbers, Arena *arena,
                         CaseResults *ret) MUST_CHECK;
