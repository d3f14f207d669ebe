#include "store/quotations.h"

#include "store/internal.h"

STATEMENT(SQL_QUOTATION_ADD, KEYED, "INSERT INTO quotation ({quotation}) VALUES ({quotation?}) ON CONFLICT DO NOTHING");

int store_quotation_add(Store *store, const Quotation *row)
{
        return statement_run(store->db, &SQL_QUOTATION_ADD, row, NULL);
}

STATEMENT(SQL_QUOTATIONS, KEYED, "SELECT {quotation} FROM quotation WHERE case_number = ? AND channel = ?");

int store_quotations(Store *store, int64_t case_number, Text channel, Arena *arena, Quotation **ret_rows)
{
        return rows_find(store->db, &SQL_QUOTATIONS, VALUES(V_INTEGER(case_number), V_TEXT(channel)), arena, ret_rows);
}
