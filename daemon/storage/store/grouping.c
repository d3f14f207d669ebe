#include "store/grouping.h"
#include "store/internal.h"

STATEMENT(SQL_GATE_LOAD, KEYED, "SELECT {gate} FROM gate WHERE recipient = ? AND channel = ? AND kind = ?",
          PREFETCH("gate", { { COLUMN_TEXT } }, .recurs = true));

int store_gate_load(Store *store, Arena *arena, GateRow *gate)
{
        GateRow *found;
        int count =
                rows_find(store->db, &SQL_GATE_LOAD,
                          VALUES(V_TEXT(gate->recipient), V_TEXT(gate->channel), V_INTEGER(gate->kind)), arena, &found);
        if (count > 0)
                *gate = *found;
        return MIN_OF(count, 0);
}

STATEMENT(SQL_GATE_SAVE, KEYED,
          "INSERT INTO gate ({gate}) VALUES ({gate?}) ON CONFLICT (recipient, channel, kind) "
          "DO UPDATE SET passed_at = excluded.passed_at, list = excluded.list");

int store_gate_save(Store *store, const GateRow *gate)
{
        return statement_run(store->db, &SQL_GATE_SAVE, gate, NULL);
}

STATEMENT(SQL_PASSED_ADD, KEYED,
          "INSERT INTO passed (recipient, at, occurrence) "
          "VALUES (?1, ?2, (SELECT count(*) FROM passed WHERE recipient = ?1 AND at = ?2))");
STATEMENT(SQL_PASSED_TRIM, KEYED, "DELETE FROM passed WHERE recipient = ? AND at NOT BETWEEN ? AND ?");

int store_passed_add(Store *store, Text recipient, WallTime now, WallTime kept_from)
{
        int r = statement_run(store->db, &SQL_PASSED_TRIM, NULL,
                              VALUES(V_TEXT(recipient), V_TIME(kept_from), V_TIME(now)));
        return r < 0 ? r : statement_run(store->db, &SQL_PASSED_ADD, NULL, VALUES(V_TEXT(recipient), V_TIME(now)));
}

STATEMENT(SQL_PASSED_AT, KEYED,
          "SELECT at FROM passed WHERE recipient = ? AND at <= ? ORDER BY at DESC LIMIT 1 OFFSET ?",
          PREFETCH("passed", { { COLUMN_TEXT } }, .recurs = true));

int store_passed_at(Store *store, Text recipient, WallTime now, int back, WallTime *ret)
{
        return number_find(store->db, &SQL_PASSED_AT, VALUES(V_TEXT(recipient), V_TIME(now), V_INTEGER(back - 1)),
                           WALL_NONE.us, &ret->us);
}

/* ---- lists and their entries ------------------------------------------------------------------------------------ */

STATEMENT(SQL_LIST, KEYED,
          "SELECT {delivery} FROM delivery WHERE case_number = 0 AND epoch = " N_EPOCH_OF_LISTS
          " AND rung = " N_RUNG_PLAIN " AND occurrence = ? "
          "ORDER BY " NOT_BY("number"), PREFETCH("delivery", { BY_MEMBER(Delivery, occurrence) }, .recurs = true));

int store_list(Store *store, int64_t list, Arena *arena, Delivery **ret_rows)
{
        return rows_find(store->db, &SQL_LIST, VALUES(V_INTEGER(list)), arena, ret_rows);
}

STATEMENT(SQL_LISTS_REQUEUE, KEYED,
          "UPDATE delivery SET next_at = ?1 WHERE number" AMONG("SELECT number FROM delivery WHERE " IS_PENDING
          " AND channel = ?2 AND next_at < ?1 "
          "AND first_tried_at IS NULL AND note = ?3 ORDER BY next_at LIMIT 2000"));

int store_lists_requeue(Store *store, const Delivery *list, WallTime now)
{
        return statement_run(store->db, &SQL_LISTS_REQUEUE, NULL,
                             VALUES(V_INTEGER(now.us), V_TEXT(list->channel), V_TEXT(list->note)));
}

ROW_TYPE(LIST_COUNTS, "list_counts", ListCounts, { AS("count(*)", ListCounts, entries) },
         { AS("count(*) FILTER (WHERE " IS_PENDING ")", ListCounts, pending) },
         /* With a plain constant, PostgreSQL would scan all pending deliveries. */
         { AS("(SELECT due_at FROM delivery WHERE list > 0 AND list = ?1 AND state = " EITHER(
                      N_DELIVERY_PENDING, "(SELECT " N_DELIVERY_PENDING ")") " ORDER BY number LIMIT 1)",
              ListCounts, since) });
STATEMENT(SQL_LIST_COUNTS, KEYED, "SELECT {list_counts} FROM delivery WHERE list > 0 AND list = ?1",
          .rows = &LIST_COUNTS);

int store_list_counts(Store *store, int64_t list, ListCounts *ret)
{
        return row_find(store->db, &SQL_LIST_COUNTS, VALUES(V_INTEGER(list)), store->db->scratch, ret);
}

ROW_TYPE(ENTRY_CASE, "entry_case", int64_t, { .name = "case_number", .kind = COLUMN_INTEGER });
STATEMENT(SQL_LIST_CASES, KEYED,
          "SELECT {entry_case} FROM delivery WHERE list > 0 AND list = ? AND +" IS_PENDING " AND case_number <> 0 "
          "GROUP BY +case_number, case_number ORDER BY min(rank), min(number) LIMIT ?", .rows = &ENTRY_CASE);

int store_list_cases(Store *store, int64_t list, Arena *arena, int64_t **ret_rows)
{
        return rows_find(store->db, &SQL_LIST_CASES, VALUES(V_INTEGER(list), V_INTEGER(STORE_LIST_MAX)), arena,
                         ret_rows);
}

STATEMENT(SQL_ENTRIES, KEYED,
          "SELECT {delivery} FROM delivery WHERE list > 0 AND list = ? "
          "AND (" IS_PENDING " OR (" IS_OFF("?") " AND state <> " N_DELIVERY_DROPPED ")) ORDER BY rank, number" PAGED);

int store_entries(Store *store, int64_t list, bool only_pending, Page page, Arena *arena, Delivery **ret_rows)
{
        return rows_find(store->db, &SQL_ENTRIES,
                         VALUES(V_INTEGER(list), V_INTEGER(only_pending), V_LIMIT(page.limit), V_INTEGER(page.skip)),
                         arena, ret_rows);
}

ROW_TYPE(ENTRY_KIND, "entry_kind", Delivery, { OF(Delivery, case_number) }, { OF(Delivery, rung) },
         { OF(Delivery, message), .end = MESSAGE_MAX });
STATEMENT(SQL_SCAN_ENTRIES, KEYED,
          "SELECT {entry_kind} FROM delivery WHERE list > 0 AND list = ? AND +" IS_PENDING
          " ORDER BY " NOT_BY("case_number") ", " NOT_BY("number"), .rows = &ENTRY_KIND);

int store_scan_entries(Store *store, int64_t list, ScanVisitor visit_delivery, void *userdata)
{
        return rows_visit(store->db, &SQL_SCAN_ENTRIES, VALUES(V_INTEGER(list)), visit_delivery, userdata);
}

STATEMENT(SQL_ENTRIES_OF_CASE, KEYED,
          "SELECT {delivery} FROM delivery WHERE case_number = ? AND +" IS_PENDING " AND list <> 0",
          PREFETCH("delivery", { BY_MEMBER(Delivery, case_number) }));

int store_entries_of_case(Store *store, int64_t case_number, int64_t beside, Arena *arena, Delivery **ret_rows)
{
        const BoundValue *marks = VALUES(V_INTEGER(case_number));
        if (prefetch_finds_no_other_row(store->db, &SQL_ENTRIES_OF_CASE, marks, beside))
                return 0;
        return rows_find(store->db, &SQL_ENTRIES_OF_CASE, marks, arena, ret_rows);
}

STATEMENT(SQL_SWEEP_SAVE, KEYED,
          "INSERT INTO sweep ({sweep}) VALUES ({sweep?}) "
          "ON CONFLICT (list, state) DO UPDATE SET after_entry = excluded.after_entry");

int store_sweep_save(Store *store, const SweepRow *sweep)
{
        return statement_run(store->db, &SQL_SWEEP_SAVE, sweep, NULL);
}

STATEMENT(SQL_SWEEP_NEXT, KEYED, "SELECT {sweep} FROM sweep WHERE list > 0 ORDER BY list LIMIT 1");

int store_sweep_next(Store *store, SweepRow *ret)
{
        return row_find(store->db, &SQL_SWEEP_NEXT, NULL, store->db->scratch, ret);
}

STATEMENT(SQL_SWEEP_ENTRIES, KEYED,
          "SELECT {delivery} FROM delivery WHERE list > 0 AND list = ? AND state = ? AND number > ? "
          "ORDER BY number LIMIT ?");

int store_sweep_entries(Store *store, const SweepRow *sweep, size_t limit, Arena *arena, Delivery **ret_rows)
{
        int count = rows_find(
                store->db, &SQL_SWEEP_ENTRIES,
                VALUES(V_INTEGER(sweep->list), V_INTEGER(sweep->state), V_INTEGER(sweep->after), V_INTEGER(limit)),
                arena, ret_rows);
        for (int i = 0; i < count && sweep->state == DELIVERY_PENDING; i++)
                prefetch_assume_result(store->db, &SQL_DELIVERY_STATE, VALUES(V_INTEGER((*ret_rows)[i].row)));
        return count;
}

STATEMENT(SQL_SWEEP_END, KEYED, "DELETE FROM sweep WHERE list = ? AND state = ?");

int store_sweep_end(Store *store, const SweepRow *sweep)
{
        return statement_run(store->db, &SQL_SWEEP_END, NULL, VALUES(V_INTEGER(sweep->list), V_INTEGER(sweep->state)));
}

STATEMENT(SQL_ESCALATIONS, KEYED,
          "SELECT {delivery} FROM delivery WHERE recipient = ? AND due_at >= ? AND +state = " N_DELIVERY_ACCEPTED " "
          "AND " IS_ABOUT_MISSED_DEADLINE " AND rung >= 0 AND why > " N_RECIPIENT_MANAGER " "
          "ORDER BY due_at DESC LIMIT ?");

STATEMENT(SQL_RECENT_ESCALATIONS, KEYED,
          "SELECT {delivery} FROM delivery WHERE recipient = ? AND due_at >= ? AND " IS_ABOUT_MISSED_DEADLINE " "
          "AND rung >= 0 AND why <> " N_RECIPIENT_OWNER " "
          "AND ((+state = " N_DELIVERY_PENDING " AND next_at <= ?) OR (+state = " N_DELIVERY_ACCEPTED " AND ended_at BETWEEN ? AND ?)) "
          "ORDER BY due_at DESC LIMIT ?");

int store_recent_escalations(Store *store, const RecentEscalations *which, Arena *arena, Delivery **ret_rows)
{
        return rows_find(store->db, &SQL_RECENT_ESCALATIONS,
                         VALUES(V_TEXT(which->recipient), V_TIME(which->due_since), V_TIME(which->now),
                                V_TIME(which->accepted_since), V_TIME(which->now), V_INTEGER(which->limit)),
                         arena, ret_rows);
}

int store_escalations_beyond_manager(Store *store, Text recipient, WallTime since, size_t limit, Arena *arena,
                                     Delivery **ret_rows)
{
        return rows_find(store->db, &SQL_ESCALATIONS, VALUES(V_TEXT(recipient), V_TIME(since), V_INTEGER(limit)), arena,
                         ret_rows);
}
