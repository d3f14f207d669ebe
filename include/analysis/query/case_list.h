/* case_list.h - lists cases or comments, for the command, the API, the pages and exports.
 * The database filters, sorts and pages. Search words and topics are matched in case_search.c, so both databases
 * give the same results. A list contains only what access_decide() allows, and a search never matches text that its
 * reader may not see.
 * Owns:    nothing; results are in the arena.
 * Errors:  those of the store.
 * Called:  on a reader connection, inside its transaction. */
#pragma once

#include "access/access.h"
#include "store/case_scan.h"

typedef enum ScopeFilter {
        SCOPE_FILTER_ANY,
        SCOPE_FILTER_MINE,
        SCOPE_FILTER_TEAM,
        SCOPE_FILTER_ALL, /* Like ANY, but the list behind a report figure is also not limited to a manager's teams. */
        SCOPE_FILTER_MAX,
} ScopeFilter;

/* Selects how many of the comments are read. The results count and list only those. */
typedef enum CommentExtent {
        EXTENT_ALL,
        /* Only the sample from which topics are estimated, of exactly the cases in filter.numbers. Access is not
         * checked. */
        EXTENT_SAMPLE,
        EXTENT_FIRST,  /* Stop at the first matching comment. */
        EXTENT_MAX,
} CommentExtent;

/* The people from whom a principal's has_counted_cases comes. It then covers only comments that all of them may read. */
typedef struct Grantors {
        const Principal *items;
        size_t count;
} Grantors;

/* A member that is zero or absent does not filter. */
typedef struct CaseQuery {
        Principal principal;
        const Config *config;
        /* The caller need not set filter.visible. For comments and topics, `from` and `until` apply to each
         * response, not to the case. */
        CaseFilter filter;
        ScopeFilter scope;
        Text search;
        const Expr *topic;
        WallTime previous_from, previous_until; /* The previous period, with which the topic counts are compared. */
        bool has_chosen_period; /* The reader chose filter.from and filter.until, so they may single out a case. */
        CommentExtent extent;
        Grantors grantors;
        bool lists_comments; /* Return one hit for each response with a comment, newest first, instead of one for each case. */
        bool reads_fields;   /* The filter tests response fields, so only cases with full access are listed. */
        bool is_counted;     /* Compute the total. A page past the end then gives the last page. */
} CaseQuery;

typedef struct CaseHit {
        int64_t number;
        int64_t response; /* In a list of comments, the row number of the response. */
        const Case *c;    /* The loaded case; NULL in a list without a limit, which may be very long. */
        double counted;   /* In the list behind a sum of money or a share, the case's contribution; otherwise 0. */
        int64_t counted_of; /* Behind a share, its contribution to the denominator; otherwise 0. */
        int64_t rank;     /* The sort key. This and the following members are internal to the search. */
        uint8_t level;    /* The reader's AccessLevel for the case. */
        bool is_match;
        bool is_identifiable; /* In a list of comments: see principal_could_identify_comment(). */
} CaseHit;

typedef struct TopicTally {
        int64_t current, previous;
} TopicTally;

typedef struct CaseResults {
        CaseHit *hits;
        size_t count, skipped, total;
        bool has_more;
        bool withholds_comments; /* The filters leave too few cases to keep their masked comments anonymous. */
        TopicTally *topics;  /* In a list of comments, a tally for each configured topic, regardless of the topic filter. */
        int64_t comments;    /* The number of matching comments, regardless of the topic filter. */
        int64_t sample_step; /* If this is above 1, the topic tallies are estimated from one in every sample_step comments. */
} CaseResults;

int case_list(Store *store, const CaseQuery *query, Arena *arena, CaseResults *ret) MUST_CHECK;
/* Returns the query's filter, limited to the cases that its principal may see. Use it for the counts and facets of
 * store/case_scan.h. */
CaseFilter case_list_filter(const CaseQuery *query, Arena *arena);
