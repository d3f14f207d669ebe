#include "store/erasure_journal.h"

#include "store/customer_log.h"
#include "store/internal.h"

STATEMENT(SQL_JOURNAL, SCAN,
          "SELECT {text} FROM (" JOURNAL_KEYS " UNION ALL " JOURNAL_ERASURES " UNION ALL " JOURNAL_ADDRESSES
          ") AS journal ORDER BY 1 DESC");

int store_erasure_journal(Store *store, Arena *arena, Text *ret)
{
        Text *lines;
        const int count = rows_find(store->db, &SQL_JOURNAL, NULL, arena, &lines);
        if (count < 0)
                return count;
        Buffer b = buffer_in(arena);
        for (int i = 0; i < count; i++)
                buffer_putf(&b, TEXT_F "\n", TEXT_ARG(lines[i]));
        *ret = buffer_text(&b);
        return 0;
}

STATEMENT(SQL_CUSTOMERS_BESIDE, SCAN,
          "SELECT {text} FROM (SELECT customer AS text FROM promoter UNION SELECT customer FROM silence UNION "
          "SELECT customer FROM review UNION "
          "SELECT " MEMBER("fields", "customer") " FROM response WHERE case_number = 0) AS ids WHERE text IS NOT NULL");

int store_customers_in_caseless_data(Store *store, Arena *arena, Text **ret_rows)
{
        return rows_find(store->db, &SQL_CUSTOMERS_BESIDE, NULL, arena, ret_rows);
}
