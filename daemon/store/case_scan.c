#include "store/case_scan.h"

#include "store/internal.h"

ROW_TYPE(CASE_KEY, "case_key", CaseKey, { OF(CaseKey, number) }, { OF(CaseKey, sequence) }, { OF(CaseKey, state) },
         { OF(CaseKey, mode) }, { OF(CaseKey, severity) }, { OF(CaseKey, is_drill) }, { OF(CaseKey, owner) },
         { AS("coalesce(unit, rep_unit)", CaseKey, unit) }, { OF(CaseKey, territory) }, { OF(CaseKey, asked_at) },
         { OF(CaseKey, window_ends_at) });
ROW_TYPE(RESPONSE_FIELDS, "response_fields", ResponseFields, { OF(ResponseFields, number) },
         { OF(ResponseFields, case_number) }, { OF(ResponseFields, submitted_at) }, { OF(ResponseFields, fields) });
ROW_TYPE(OWNER_LOAD, "owner_load", OwnerLoad, { OF(OwnerLoad, owner) }, { AS("count(*)", OwnerLoad, cases) });

#define CASE_KEYS "SELECT {case_key} FROM cases WHERE " ANY_OR("customer", "?1") " AND " ANY_OR("department", "?2")
STATEMENT(SQL_SCAN_CASES, SCAN, CASE_KEYS, .rows = &CASE_KEY);
STATEMENT(SQL_SCAN_OPEN_CASES, SCAN, CASE_KEYS " AND state < 3", .rows = &CASE_KEY);

int store_scan_cases(Store *store, const CaseScan *scan, ScanVisitor visit_key, void *userdata)
{
        return rows_visit(store->db, scan->skips_closed ? &SQL_SCAN_OPEN_CASES : &SQL_SCAN_CASES,
                          VALUES(V_TEXT(scan->customer), V_TEXT(scan->department)), visit_key, userdata);
}

#define SELECT_FIELDS "SELECT {response_fields} FROM response WHERE submitted_at >= ?1"
STATEMENT(SQL_SCAN_RESPONSES, SCAN, SELECT_FIELDS, .rows = &RESPONSE_FIELDS);
STATEMENT(SQL_SCAN_CASE_RESPONSES, KEYED, SELECT_FIELDS " AND case_number = ?2", .rows = &RESPONSE_FIELDS);

int store_scan_responses(Store *store, int64_t case_number, WallTime since, ScanVisitor visit_key, void *userdata)
{
        const int64_t first = wall_is_set(since) ? since.us : INT64_MIN;
        if (case_number == 0)
                return rows_visit(store->db, &SQL_SCAN_RESPONSES, VALUES(V_INTEGER(first)), visit_key, userdata);
        return rows_visit(store->db, &SQL_SCAN_CASE_RESPONSES, VALUES(V_INTEGER(first), V_INTEGER(case_number)),
                          visit_key, userdata);
}

STATEMENT(SQL_SCAN_FOLLOW_UPS, SCAN, "SELECT {cases} FROM cases WHERE due_at > 0 AND follow_ups IS NOT NULL");

int store_scan_follow_ups(Store *store, ScanVisitor visit_case, void *userdata)
{
        return rows_visit(store->db, &SQL_SCAN_FOLLOW_UPS, NULL, visit_case, userdata);
}

STATEMENT(SQL_RESPONSE_BY_NUMBER, KEYED, "SELECT {response} FROM response WHERE number = ?");

int store_response_by_number(Store *store, int64_t number, Arena *arena, ResponseRow *ret)
{
        return row_find(store->db, &SQL_RESPONSE_BY_NUMBER, VALUES(V_INTEGER(number)), arena, ret);
}

STATEMENT(SQL_OWNER_LOADS, SCAN, "SELECT {owner_load} FROM cases WHERE state < 3 AND mode = 0 GROUP BY owner", .rows = &OWNER_LOAD);

int store_owner_loads(Store *store, Arena *arena, OwnerLoad **ret_rows)
{
        return rows_find(store->db, &SQL_OWNER_LOADS, NULL, arena, ret_rows);
}
