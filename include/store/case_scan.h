/* case_scan.h - streams the columns that case lists filter and sort by. There is no search index, so erasure and
 * retention have no copy to clean up.
 * Owns:    nothing; a visited row is valid until the visitor returns. Rows come in no particular order.
 * Errors:  negative errno, also the visitor's, which ends the scan.
 * Called:  on a reader connection. */
#pragma once

#include "store/cases.h"
#include "store/responses.h"

typedef struct CaseKey {
        int64_t number;
        int32_t sequence;
        CaseState state;
        CaseMode mode;
        Severity severity;
        bool is_drill;
        Text owner, unit, territory;
        WallTime asked_at, window_ends_at;
} CaseKey;

typedef struct CaseScan {
        bool skips_closed;
        Text customer, department; /* absent: any */
} CaseScan;

typedef struct ResponseFields {
        int64_t number, case_number;
        WallTime submitted_at;
        Text fields; /* a JSON object */
} ResponseFields;

typedef struct OwnerLoad {
        Text owner;
        int64_t cases; /* live and not closed */
} OwnerLoad;

typedef int (*ScanVisitor)(const void *row, void *userdata);

int store_scan_cases(Store *store, const CaseScan *scan, ScanVisitor visit_key, void *userdata) MUST_CHECK;
/* case_number 0: the responses of all cases. since may be unset. */
int store_scan_responses(Store *store, int64_t case_number, WallTime since, ScanVisitor visit_key,
                         void *userdata) MUST_CHECK;
/* Visits each Case that has a pending follow-up. */
int store_scan_follow_ups(Store *store, ScanVisitor visit_case, void *userdata) MUST_CHECK;
int store_response_by_number(Store *store, int64_t number, Arena *arena, ResponseRow *ret) MUST_CHECK;
int store_owner_loads(Store *store, Arena *arena, OwnerLoad **ret_rows) MUST_CHECK; /* returns their count */
