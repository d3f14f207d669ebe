#include "store/drills.h"
#include "store/internal.h"

STATEMENT(SQL_DRILL_ADD, KEYED, "INSERT INTO drill ({drill}) VALUES ({drill?})");

int store_drill_add(Store *store, DrillRow *row)
{
        return row_add(store->db, &SQL_DRILL_ADD, row);
}

STATEMENT(SQL_DRILL_SAVE, KEYED, "UPDATE drill SET {drill=} WHERE number = ?");

int store_drill_save(Store *store, const DrillRow *row)
{
        return statement_run(store->db, &SQL_DRILL_SAVE, row, VALUES(V_INTEGER(row->row)));
}

STATEMENT(SQL_DRILLS, SCAN, "SELECT {drill} FROM drill ORDER BY number DESC LIMIT ?");

int store_drills(Store *store, size_t limit, Arena *arena, DrillRow **ret_rows)
{
        return rows_find(store->db, &SQL_DRILLS, VALUES(V_LIMIT(limit)), arena, ret_rows);
}
