#include "store/quotations.h"

#include "store/internal.h"

STATEMENT(SQL_QUOTATION_ADD, KEYED,
          "INSERT INTO quotation (case_number, channel, sequence) VALUES (?, ?, ?) ON CONFLICT DO NOTHING");

int store_quotation_add(Store *store, int64_t case_number, Text channel, int32_t sequence)
{
        return statement_run(store->db, &SQL_QUOTATION_ADD, NULL,
                             VALUES(V_INTEGER(case_number), V_TEXT(channel), V_INTEGER(sequence)));
}

STATEMENT(SQL_QUOTATIONS, KEYED,
          "SELECT {number} FROM (SELECT sequence AS number FROM quotation WHERE case_number = ? AND channel = ?) AS q");

int store_quotations(Store *store, int64_t case_number, Text channel, Arena *arena, int64_t **ret_sequences)
{
        return rows_find(store->db, &SQL_QUOTATIONS, VALUES(V_INTEGER(case_number), V_TEXT(channel)), arena,
                         ret_sequences);
}
