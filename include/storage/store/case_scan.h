/* case_scan.h - lists of cases, filtered, sorted and paged by the database, and the responses that a search reads.
 * There is no search index, so erasure and retention have no copy of a response to clean up.
 * Owns:    nothing; a visited row is valid until the visitor returns.
 * Errors:  negative errno, also the visitor's, which ends the scan. Functions with ret_rows return their count. */
#pragma once

#include "store/cases.h"
#include "store/reporting.h"
#include "store/responses.h"

#define FILTER_UNSET "-" /* as a unit, territory or cause: the cases that have none */

enum {
        FEW_OWNERS_BYTES = 256 /* of their JSON array: about one team, whose cases an index finds */
};

typedef enum StateFilter {
        STATE_FILTER_ANY,
        STATE_FILTER_OPEN, /* not closed */
        STATE_FILTER_WAITING,
        STATE_FILTER_OVERDUE,
        STATE_FILTER_CONTACTED,
        STATE_FILTER_CLOSED,
        STATE_FILTER_UNRESOLVED,
        STATE_FILTER_MAX,
} StateFilter;

/* A member that is zero or absent does not filter. A new one needs a line in conditions_put(), and is fast if its column is
 * in the index case_list. */
typedef struct CaseFilter {
        StateFilter state;
        WallTime now; /* for STATE_FILTER_OVERDUE and STATE_FILTER_UNRESOLVED */
        Text owner, unit, department, customer, cause;
        Text source; /* with a leading "!": any other */
        Text territory[2];    /* as it was written, and as territories.csv spells it */
        unsigned severities;  /* a bit for each Severity */
        WallTime from, until; /* of the first response; half-open */
        int64_t before;       /* only lower case numbers */
        int64_t number;
        int64_t account; /* its key */
        Text numbers; /* a JSON array */
        struct {
                Text owners; /* a JSON array */
                Text territory[2];
                bool hides_drills, hides_silent; /* silent: shadow and control cases */
        } visible;

        /* Waiting cases, critical ones first, by deadline and severity; then other open ones by deadline, then closed ones; otherwise the newest first. */
        bool is_urgent_first;
        bool is_by_value;   /* instead: the highest first, then the lowest number */
        Text valued_owners; /* a JSON array: only their cases' values count in that order; absent: all */
        size_t skip, limit; /* limit 0: all */
} CaseFilter;

typedef struct CaseKey {
        int64_t number, urgency; /* the lowest urgency comes first, then the lowest number */
        CaseMode mode;
        Text owner;
        WallTime asked_at;
        Real value; /* only with is_by_value */
} CaseKey;

typedef struct AccountRow {
        Fact fact; /* only what revenue_case_of() reads. It must be the first member. */
        CaseState state;
        WallTime call_by;
        WallTime latest_at; /* of its newest response */
        Text customer;      /* this and has_tasks: only if the filter names an account */
        bool has_tasks;
} AccountRow;

typedef struct CaseFacets {
        Text owner, unit, territory;
} CaseFacets;

typedef struct OwnerLoad {
        Text owner;
        int64_t cases, live, waiting, overdue, unresolved;
} OwnerLoad;

typedef struct ResponseFields {
        int64_t number, case_number;
        WallTime submitted_at;
        Text fields; /* a JSON object */
} ResponseFields;

typedef int (*ScanVisitor)(const void *row, void *userdata);

int store_case_numbers(Store *store, const CaseFilter *filter, Arena *arena, int64_t **ret_rows) MUST_CHECK;
int store_cases(Store *store, const CaseFilter *filter, Arena *arena, Case **ret_rows) MUST_CHECK;

/* Visits each Case, the newest first, in pages. A visitor that returns more than 0 ends the scan. */
int store_cases_visit(Store *store, CaseFilter filter, ScanVisitor visit_case, void *userdata) MUST_CHECK;

/* These ignore skip and limit. */
int store_case_count(Store *store, const CaseFilter *filter, int64_t *ret) MUST_CHECK;
int store_case_exists(Store *store, const CaseFilter *filter) MUST_CHECK; /* 1 or 0 */
int store_selects_most(Store *store, const CaseFilter *filter) MUST_CHECK; /* 1: more than about half of all cases */
int store_owner_loads(Store *store, const CaseFilter *filter, Arena *arena, OwnerLoad **ret_rows) MUST_CHECK; /* by owner */
int store_scan_cases(Store *store, const CaseFilter *filter, ScanVisitor visit_key, void *userdata) MUST_CHECK; /* unsorted */
/* Visits an AccountRow for each case that has an account or is erased, by revenue group and then the oldest first. */
int store_scan_account_cases(Store *store, const CaseFilter *filter, ScanVisitor visit_case, void *userdata) MUST_CHECK;
/* The distinct values among the 5,000 most urgent open cases and the newest 5,000. */
int store_case_facets(Store *store, const CaseFilter *filter, Arena *arena, CaseFacets **ret_rows) MUST_CHECK;

/* case_number 0: the responses of all cases. since may be unset. */
int store_scan_responses(Store *store, int64_t case_number, WallTime since, ScanVisitor visit_key,
                         void *userdata) MUST_CHECK;
/* A fixed sample of one response in `step`. */
bool response_is_sampled(int64_t number, int64_t step);
int store_scan_sample(Store *store, int64_t step, WallTime since, ScanVisitor visit_key, void *userdata) MUST_CHECK;
int store_scan_listed(Store *store, ScanVisitor visit_key, void *userdata) MUST_CHECK; /* responses to be thanked for or reviewed */
/* For work queues, without drills, shadow and control cases. These read only the members that a queue needs. */
int store_work_of_owner(Store *store, Text owner, bool are_critical, int64_t limit, Arena *arena,
                        Case **ret_rows) MUST_CHECK; /* open ones by deadline, then contacted ones */
int store_work_with_follow_ups(Store *store, Arena *arena, Case **ret_rows) MUST_CHECK;      /* pending ones; any state */
int store_response_by_number(Store *store, int64_t number, Arena *arena, ResponseRow *ret) MUST_CHECK;

/* Cases that staff have reopened or amended since then, closed as other than recovered or partly, or in which they have
 * declined a commitment or left a reply to a recent closing unmarked; the latest first.
 * Only the members that a work queue needs are read. */
int store_cases_with_outcome_events(Store *store, WallTime since, Arena *arena, Case **ret_rows) MUST_CHECK;

/* For daily summaries, without drills, shadow and control cases. */
int store_scan_tasks(Store *store, ScanVisitor visit_case, void *userdata) MUST_CHECK; /* cases with pending follow-ups */
int store_overdue_of_owner(Store *store, Text owner, WallTime now, Arena *arena, Case **ret_rows) MUST_CHECK; /* or unresolved */

typedef struct MissedDeadline {
        WallTime window_ends_at;
        int64_t number;
        Text owner;
        Text notified_manager; /* one whom a step has reached since the deadline, or is about to; may be absent */
} MissedDeadline;
/* Open live cases past their deadline, by deadline and number. */
int store_missed_deadlines(Store *store, MissedDeadline after, WallTime now, size_t limit, Arena *arena, MissedDeadline **ret_rows) MUST_CHECK;
