/* case_list.h - the one list of cases or comments, for the command, the API, the pages and exports.
 * The database filters, sorts and pages. Search words and topics are matched in case_search.c, so both databases give the
 * same results. A list has only what access_decide() allows, and a search never matches text that its reader may not see.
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
        SCOPE_FILTER_ALL, /* like ANY; and a manager's figure is not limited to their teams */
        SCOPE_FILTER_MAX,
} ScopeFilter;

/* Which of the comments are read. The results count and list only those. */
typedef enum CommentExtent {
        EXTENT_ALL,
        EXTENT_SAMPLE, /* those from which the topics are estimated, of exactly the cases in filter.numbers: no access check */
        EXTENT_FIRST,  /* any one */
        EXTENT_MAX,
} CommentExtent;

/* A member that is zero or absent does not filter. */
typedef struct CaseQuery {
        Principal principal;
        const Config *config;
        CaseFilter filter; /* without `visible`. For comments and topics, from and until apply to each response. */
        ScopeFilter scope;
        Text search;
        const Expr *topic;
        WallTime previous_from, previous_until; /* for the trend of topics */
        CommentExtent extent;
        bool lists_comments; /* one hit for each response with a comment, newest first, instead of one for each case */
        bool reads_fields;   /* the filter depends on the response, so it needs full access */
        bool is_counted;     /* find the total; a page past the end then means the last page */
} CaseQuery;

typedef struct CaseHit {
        int64_t number;
        int64_t response; /* of a comment: its row */
        const Case *c;    /* NULL in a list without a limit, which may be very long */
        double counted;   /* in the list behind a sum of money: what the case adds to it; else 0 */
        int64_t rank;     /* this and the rest are used while searching */
        uint8_t level;    /* AccessLevel */
        bool is_match;
} CaseHit;

typedef struct TopicTally {
        int64_t current, previous;
} TopicTally;

typedef struct CaseResults {
        CaseHit *hits;
        size_t count, skipped, total;
        bool has_more;
        TopicTally *topics;  /* comments only: one for each configured topic, regardless of the topic filter */
        int64_t comments;    /* likewise regardless of it */
        int64_t sample_step; /* above 1: the topics are estimated from one comment in so many */
} CaseResults;

int case_list(Store *store, const CaseQuery *query, Arena *arena, CaseResults *ret) MUST_CHECK;
/* The query's filter, limited to what its principal may see; for the counts and facets of store/case_scan.h. */
CaseFilter case_list_filter(const CaseQuery *query, Arena *arena);
