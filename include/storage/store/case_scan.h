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
        FEW_OWNERS_BYTES = 256 /* A JSON array of owners below this size is about one team, whose cases an index finds. */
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

/* The stored territories that belong to a row of territories.csv. See query/territory_filter.h. */
typedef struct TerritorySet {
        Text values;    /* a JSON array */
        bool is_narrow; /* They are a small part of all stored territories. */
        /* If a territory has belonged to the row only at times, `changes` divides time into periods, in ascending order.
         * `dated_values` is then a JSON array of "PERIOD:TERRITORY", with periods counted from 0. */
        const WallTime *changes;
        size_t change_count;
        Text dated_values;
} TerritorySet;

/* A member that is zero or absent does not filter. A new one needs a line in conditions_put(), and is fast if its column is
 * in the index case_list. */
typedef struct CaseFilter {
        StateFilter state;
        WallTime now; /* for STATE_FILTER_OVERDUE and STATE_FILTER_UNRESOLVED */
        Text owner, unit, department, customer, cause;
        Text source; /* A leading "!" selects all other sources. */
        Text territory[2];    /* as it was written, and as territories.csv spells it */
        const TerritorySet *territories; /* If set, it is compared instead of `territory`, which names it. */
        unsigned severities;  /* a bit for each Severity */
        WallTime from, until; /* A half-open range for the time of the first response. */
        int64_t before;       /* only lower case numbers */
        int64_t number;
        int64_t account; /* the account's key */
        Text numbers; /* a JSON array */
        struct {
                Text owners; /* a JSON array */
                Text territory[2];
                bool hides_drills, hides_silent; /* silent: shadow and control cases */
        } visible;

        /* Sorts by urgency: cases that wait for a call (critical ones first, then by deadline and severity), then
         * the other unclosed ones by deadline, then closed ones. The default order is newest first. */
        bool is_urgent_first;
        bool is_by_value;   /* Sorts by value instead, highest first, and then by number. */
        Text valued_owners; /* A JSON array of the owners whose cases' values count in that order; absent: all. */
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
        WallTime call_by;   /* unset unless the case waits for a call */
        WallTime latest_at; /* the submission time of the case's newest response; unset if it has only one */
        /* `customer`, `has_tasks` and fact.territory are set only if the filter has an account or a visible territory. */
        Text customer;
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
int store_case_exists(Store *store, const CaseFilter *filter) MUST_CHECK; /* Returns 1 or 0. */
/* Returns 1 if the filter selects more than about half of all cases, else 0. */
int store_filter_selects_most_cases(Store *store, const CaseFilter *filter) MUST_CHECK;
/* Counts each owner's cases, sorted by owner. */
int store_owner_loads(Store *store, const CaseFilter *filter, Arena *arena, OwnerLoad **ret_rows) MUST_CHECK;
/* Visits a CaseKey for each case, in no order. */
int store_scan_cases(Store *store, const CaseFilter *filter, ScanVisitor visit_key, void *userdata) MUST_CHECK;
/* Visits an AccountRow for each case that has an account or is erased, by revenue group and then the oldest first.
 * The filter's account, or else its visible owners and territory, select whole groups, so the visitor must check the
 * reader's access to each case. */
int store_scan_account_cases(Store *store, const CaseFilter *filter, ScanVisitor visit_case, void *userdata) MUST_CHECK;
/* Lists the distinct owners, units and territories among the 5,000 most urgent open cases and the newest 5,000. */
int store_case_facets(Store *store, const CaseFilter *filter, Arena *arena, CaseFacets **ret_rows) MUST_CHECK;
/* Visits a CaseFacets, of which only the territory is set, for each distinct territory of all cases. */
int store_scan_territories(Store *store, ScanVisitor visit_facets, void *userdata) MUST_CHECK;

/* Visits a ResponseFields for each response of the case, or of all cases if case_number is 0. `since` may be unset. */
int store_scan_responses(Store *store, int64_t case_number, WallTime since, ScanVisitor visit_key,
                         void *userdata) MUST_CHECK;
/* The same for the cases in a JSON array of numbers. */
int store_scan_responses_of_cases(Store *store, Text numbers, ScanVisitor visit_key, void *userdata) MUST_CHECK;
/* These select the same fixed sample, of about one response in `step`. */
bool response_is_sampled(int64_t number, int64_t step);
int store_scan_sample(Store *store, int64_t step, WallTime since, ScanVisitor visit_key, void *userdata) MUST_CHECK;
/* Visits the responses on the lists of promoters and of reviews. */
int store_scan_promoters_and_reviews(Store *store, ScanVisitor visit_key, void *userdata) MUST_CHECK;
/* The next two functions serve work queues. They leave out drills, shadow and control cases, and read only the
 * members that a queue needs.
 * Lists the owner's critical or other cases: open ones by deadline, then contacted ones. */
int store_work_queue_of_owner(Store *store, Text owner, bool are_critical, int64_t limit, Arena *arena,
                              Case **ret_rows) MUST_CHECK;
/* Lists the cases, in any state, that have pending follow-ups. */
int store_work_with_follow_ups(Store *store, Arena *arena, Case **ret_rows) MUST_CHECK;
int store_response_by_number(Store *store, int64_t number, Arena *arena, ResponseRow *ret) MUST_CHECK;

/* Lists, latest first, the cases whose outcome deserves a look because of an event since then: staff have reopened
 * or amended the case, closed it as other than recovered or partly, declined a commitment, or left a reply to its
 * closing unmarked. Only the members that a work queue needs are read. */
int store_cases_with_outcomes_to_check(Store *store, WallTime since, Arena *arena, Case **ret_rows) MUST_CHECK;

/* The next two functions serve daily summaries, and leave out drills, shadow and control cases.
 * Visits the cases with pending follow-ups. */
int store_scan_live_cases_with_follow_ups(Store *store, ScanVisitor visit_case, void *userdata) MUST_CHECK;
/* Visits the owner's cases that are past their response or resolution deadline. */
int store_scan_overdue_of_owner(Store *store, Text owner, WallTime now, ScanVisitor visit_case, void *userdata) MUST_CHECK;

typedef struct MissedDeadline {
        WallTime window_ends_at;
        int64_t number;
        Text owner;
        Text notified_manager; /* A manager who was notified after the deadline, or is about to be; may be absent. */
} MissedDeadline;
/* Lists the open live cases past their deadline, by deadline and number, starting behind `after`. */
int store_missed_deadlines(Store *store, MissedDeadline after, WallTime now, size_t limit, Arena *arena,
                           MissedDeadline **ret_rows) MUST_CHECK;
