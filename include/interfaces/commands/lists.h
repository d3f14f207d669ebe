/* lists.h - filters, loads and exports lists of cases and comments, for the pages and the `cases` command. */
#pragma once

#include "commands/page_view.h"
#include "query/case_list.h"
#include "stats/figures.h"

typedef enum FilterId {
        FILTER_SEARCH,
        FILTER_SCOPE,
        FILTER_STATE,
        FILTER_OWNER,
        FILTER_UNIT,
        FILTER_TERRITORY,
        FILTER_SEVERITY,
        FILTER_TOPIC,
        FILTER_PERIOD,
        FILTER_SORT,
        FILTER_FROM,
        FILTER_UNTIL,
        FILTER_DEPARTMENT,
        FILTER_CUSTOMER,
        FILTER_CAUSE,
        FILTER_ACCOUNT,
        FILTER_SOURCE,
        FILTER_FIGURE, /* Selects the cases that a metric in the user's report counts. */
        FILTER_GROUP,  /* Selects the cases of one report row, such as "rep=ana". */
        FILTER_MAX,
} FilterId;

typedef struct FilterChoice {
        const char *value, *label;
} FilterChoice;

typedef struct FilterKind {
        const char *name, *title;
        /* The allowed values, ended by an entry whose value is NULL. The pointer is NULL if the values depend on the
         * data. */
        const FilterChoice *choices;
} FilterKind;

extern const FilterKind FILTER_KINDS[FILTER_MAX];

typedef struct Listing {
        PageView view;           /* The user for whom the list is made. view.reader is NULL for the administrator or a token. */
        Text values[FILTER_MAX]; /* Each filter's value; absent if the filter is not used. */
        CaseQuery query;
        CaseResults results;
        CaseAmount *amounts; /* What each case adds to a reported sum of money or share, sorted by case number. */
        size_t amount_count;
        Subset subset;         /* what the filter "figure" selects */
        const Figures *figures; /* The listed cases' figures; NULL unless the list is exactly that behind a figure. */
        bool shows_case, shows_open_case; /* Whether the written page has any case, and any unclosed case. */
        bool is_period_reversed;
} Listing;

/* Defined in list_filters.c. A result of false means that the request has failed. */
/* Validates the filters, runs the query and fills l->results. The caller must have set l->view, the raw filter
 * values, and the query's paging and default order. */
bool listing_run(Listing *l);
/* Returns the state filter that results from `state` and the flags "open" and "overdue". */
Text state_filter_from_flags(Text state, bool is_open, bool is_overdue);
/* Fails the request because `value` is invalid for the filter `name`. Returns false. */
bool listing_reject_filter_value(const Listing *l, Text name, Text value);

/* One case or comment of a list, reduced to what the user may see. list_rows.c loads it. */
typedef struct ListRow {
        Case c;
        Response response;
        bool is_full;   /* The user may see the whole response. */
        bool is_masked; /* The comment is masked, and the row must not identify or link to its case. */
        bool may_quote;
        Text customer, account, comment, status, outcome, unit;
        WallTime submitted_at;
        Real counted; /* The amount that the case adds to a reported sum; unknown if zero or hidden. */
        int64_t share_part, share_of; /* What the case adds to a reported share; share_of is 0 in other lists. */
} ListRow;

/* Loads the row for a query hit. Returns -ENOENT if the case no longer exists or the user may no longer see it. */
int list_row_load(const PageView *p, const CaseHit *hit, Arena *arena, ListRow *ret) MUST_CHECK;
/* Returns the labels of the topics that match the row's comment. */
TextList list_row_topics(const PageView *p, ListRow *row, Arena *arena);

/* The state of a CSV export (list_export.c). An export selects its rows once and then reads them in short
 * transactions, so that other readers do not have to wait for it. */
typedef struct ListExport {
        bool lists_comments, has_amounts, has_shares;
        bool has_counted_cases; /* A copy of Principal.has_counted_cases. */
        const CaseHit *hits; /* The selected rows, in the arena of the request that began the export. */
        size_t count, written;
        Text *labels; /* The headings of the custom fields' columns, copied so that a reload cannot change them. */
        size_t label_count;
} ListExport;

/* Initializes *ret from the listing's results, and writes the CSV header row. */
void list_export_begin(const Listing *l, Buffer *out, ListExport *ret);
/* Appends up to `max` further CSV rows. Skips cases that have been deleted or are no longer visible. */
int list_export_rows(const PageView *p, ListExport *export, size_t max, Buffer *out) MUST_CHECK;
