/* lists.h - filters and rows of case lists, shared by the pages, the export and the `cases` command. */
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
        FILTER_FIGURE, /* the cases behind a figure of the reader's report ... */
        FILTER_GROUP,  /* ... and behind one of its rows: "rep=ana" */
        FILTER_MAX,
} FilterId;

typedef struct FilterChoice {
        const char *value, *label;
} FilterChoice;

typedef struct FilterKind {
        const char *name, *title;
        const FilterChoice *choices; /* up to one without a value; NULL: the values depend on the data */
} FilterKind;

extern const FilterKind FILTER_KINDS[FILTER_MAX];

typedef struct Listing {
        PageView view;           /* without a reader: the administrator's */
        Text values[FILTER_MAX]; /* absent: not filtered by */
        CaseQuery query;
        CaseResults results;
        CaseAmount *amounts; /* of the cases behind a sum of money, by number */
        size_t amount_count;
        bool shows_case, shows_open_case; /* on the page that was written */
        bool is_period_reversed;
} Listing;

/* list_filters.c. False: the request has failed. */
/* The caller has set the view, the values as they were written, and the query's paging and default order. */
bool listing_run(Listing *l);
Text listing_state(Text state, bool is_open, bool is_overdue); /* the flags "open" and "overdue" as a state filter */
bool listing_reject(const Listing *l, Text name, Text value);

/* list_rows.c. A case or comment, without whatever its reader may not see. */
typedef struct ListRow {
        Case c;
        Response response;
        bool is_full;   /* all of the response may be shown */
        bool is_masked; /* nothing may lead to the case */
        bool may_quote;
        Text customer, account, comment, status, outcome, unit;
        WallTime submitted_at;
        Real counted; /* see CaseHit */
} ListRow;

/* -ENOENT: it is gone, or no longer the reader's. */
int list_row_load(const PageView *p, const CaseHit *hit, Arena *arena, ListRow *ret) MUST_CHECK;
TextList list_row_topics(const PageView *p, ListRow *row, Arena *arena); /* their labels */

/* list_export.c. An export selects its rows once and then reads them in short transactions, so other readers do not wait for it. */
typedef struct ListExport {
        bool lists_comments, has_amounts;
        bool has_counted_cases; /* as in Principal */
        const CaseHit *hits; /* in the arena of the first request */
        size_t count, written;
        Text *labels; /* of the extra fields' columns, which a reload must not change */
        size_t label_count;
} ListExport;

void list_export_header(const Listing *l, Buffer *out, ListExport *ret);
int list_export_rows(const PageView *p, ListExport *export, size_t max, Buffer *out) MUST_CHECK;
