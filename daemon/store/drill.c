#include "backend.h"

int store_drill_add(Store *store, DrillRow *row)
{
        return row_add(store, STATEMENT_DRILL_ADD, row);
}

int store_drill_save(Store *store, const DrillRow *row)
{
        return statement_run(store, STATEMENT_DRILL_SAVE, row, VALUES(V_INTEGER(row->row)));
}

int store_drills(Store *store, size_t limit, Arena *arena, DrillRow **ret_rows)
{
        return rows_find(store, STATEMENT_DRILLS, VALUES(V_LIMIT(limit)), arena, ret_rows);
}
