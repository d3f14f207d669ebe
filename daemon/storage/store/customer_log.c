#include "store/customer_log.h"

#include "store/internal.h"

STATEMENT(SQL_ADD, KEYED, "INSERT INTO customer_log ({customer_log}) VALUES ({customer_log?})");

int store_customer_log_add(Store *store, const CustomerLogRow *row)
{
        return statement_run(store->db, &SQL_ADD, row, NULL);
}

STATEMENT(SQL_REMOVE, KEYED, "DELETE FROM customer_log WHERE address = ? AND kind = ?");

int store_customer_log_remove(Store *store, Text address, CustomerLogKind kind)
{
        return statement_run(store->db, &SQL_REMOVE, NULL, VALUES(V_TEXT(address), V_INTEGER(kind)));
}

STATEMENT(SQL_OF_ADDRESS, KEYED, "SELECT {customer_log} FROM customer_log WHERE address = ?");

int store_customer_log_of_address(Store *store, Text address, Arena *arena, CustomerLogRow **ret_rows)
{
        return rows_find(store->db, &SQL_OF_ADDRESS, VALUES(V_TEXT(address)), arena, ret_rows);
}

STATEMENT(SQL_OF_CASE, KEYED, "SELECT {customer_log} FROM customer_log WHERE case_number = ?");

int store_customer_log_of_case(Store *store, int64_t case_number, Arena *arena, CustomerLogRow **ret_rows)
{
        return rows_find(store->db, &SQL_OF_CASE, VALUES(V_INTEGER(case_number)), arena, ret_rows);
}

STATEMENT(SQL_COUNT, KEYED, "SELECT count(*) FROM customer_log WHERE delivery > 0 AND at > ?");

int store_customer_messages_count(Store *store, WallTime since, int64_t *ret)
{
        return number_find(store->db, &SQL_COUNT, VALUES(V_TIME(since)), 0, ret);
}

STATEMENT(SQL_SUCCEEDED, KEYED,
          "SELECT 1 FROM customer_log WHERE delivery > 0 AND at > ?1 "
          "AND (SELECT ended_at FROM delivery WHERE delivery.number = customer_log.delivery "
          "AND state = " N_DELIVERY_ACCEPTED ") <= ?2 LIMIT 1");

int store_customer_message_succeeded(Store *store, WallTime since, WallTime until)
{
        int64_t found;
        const int r = number_find(store->db, &SQL_SUCCEEDED, VALUES(V_TIME(since), V_TIME(until)), 0, &found);
        return r < 0 ? r : found > 0;
}

STATEMENT(SQL_ERASE_MESSAGES, KEYED, "DELETE FROM customer_log WHERE case_number = ? "
          "AND kind < " N_CUSTOMER_LOG_UNSUBSCRIBED);
STATEMENT(SQL_ERASE, KEYED, "UPDATE customer_log SET case_number = 0 WHERE case_number = ?");

int store_customer_log_erase(Store *store, int64_t case_number)
{
        const int r = statement_run(store->db, &SQL_ERASE_MESSAGES, NULL, VALUES(V_INTEGER(case_number)));
        return r < 0 ? r : statement_run(store->db, &SQL_ERASE, NULL, VALUES(V_INTEGER(case_number)));
}

STATEMENT(SQL_ERASE_TEXTS, KEYED, "UPDATE customer_log SET text = NULL WHERE case_number = ? AND +at < ?");

int store_customer_log_erase_texts(Store *store, int64_t case_number, WallTime before)
{
        return statement_run(store->db, &SQL_ERASE_TEXTS, NULL, VALUES(V_INTEGER(case_number), V_TIME(before)));
}

STATEMENT(SQL_ASKED, KEYED, "UPDATE cases SET customer_asked_at = ? WHERE number = ? AND customer_asked_at IS NULL");

int store_customer_asked_at_set_once(Store *store, int64_t case_number, WallTime at)
{
        return statement_run(store->db, &SQL_ASKED, NULL, VALUES(V_TIME(at), V_INTEGER(case_number)));
}
