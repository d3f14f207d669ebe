/* case_search.h - finds, counts and orders cases and comments for the pages, the CLI and the API.
 * Matching happens here and not in SQL, so both databases give the same results. A search never matches text that its
 * reader may not see.
 * Owns:    nothing; results are in the arena.
 * Errors:  those of the store.
 * Called:  on a reader connection, inside its transaction. */
#pragma once

#include "query/access.h"
#include "store/case_scan.h"

#define FILTER_UNSET "-" /* as a unit or territory: the cases that have none */

typedef enum StateFilter {
        STATE_FILTER_ANY,
        STATE_FILTER_OPEN, /* not closed */
        STATE_FILTER_WAITING,
        STATE_FILTER_OVERDUE,
        STATE_FILTER_CONTACTED,
        STATE_FILTER_CLOSED,
        STATE_FILTER_MAX,
} StateFilter;

typedef enum ScopeFilter {
        SCOPE_FILTER_ANY,
        SCOPE_FILTER_MINE,
        SCOPE_FILTER_TEAM,
        SCOPE_FILTER_MAX,
} ScopeFilter;

/* A member that is zero or absent does not filter. */
typedef struct CaseQuery {
        Access access;
        Text search, owner, unit, territory, department, customer;
        StateFilter state;
        ScopeFilter scope;
        unsigned severities; /* a bit for each Severity */
        const Expr *topic;
        WallTime from,
                until; /* half-open; of the case's first response, but for comments and topics of each response */
        WallTime previous_from, previous_until; /* for the trend of topics */
        int64_t before;                         /* only lower case numbers */
        bool is_newest_first;                   /* instead of the most urgent; comments always are */
        bool lists_comments; /* one hit for each response with a comment, instead of one for each case */
} CaseQuery;

typedef struct CaseHit {
        int64_t number;
        int64_t response; /* of a comment: its row */
        int64_t rank;     /* the lowest comes first */
        int32_t sequence;
        uint8_t state, level; /* CaseState, AccessLevel */
        bool is_match;
} CaseHit;

/* A value that occurs among the reader's cases, with the cases that pass all filters but search and topic. */
typedef struct Facet {
        Text value;
        int64_t cases, waiting, overdue;
        AccessLevel level; /* owners only */
        bool is_listed;
} Facet;

typedef struct Facets {
        Facet *items; /* sorted by value */
        size_t count, capacity;
} Facets;

typedef struct TopicTally {
        int64_t current, previous;
} TopicTally;

typedef struct CaseResults {
        CaseHit *hits;
        size_t count;
        Facets owners, units, territories;
        TopicTally *topics;  /* comments only: one for each configured topic, regardless of the topic filter */
        int64_t comments;    /* likewise regardless of it */
        int64_t sample_step; /* above 1: the topics are estimated from one comment in so many */
} CaseResults;

int case_search(Store *store, const CaseQuery *query, Arena *arena, CaseResults *ret) MUST_CHECK;
const Facet *facets_find(const Facets *facets, Text value); /* NULL: it does not occur */
