#include "store/sync.h"

#include "case/delivery_key.h"
#include "store/internal.h"
#include "store/outbox.h"

STATEMENT(SQL_SYNCS, KEYED, "SELECT {delivery} FROM delivery WHERE case_number = ? AND epoch = 0 "
          "AND rung = " N_RUNG_OF_SYNC);

int store_syncs(Store *store, int64_t case_number, Arena *arena, Delivery **ret_rows)
{
        return rows_find(store->db, &SQL_SYNCS, VALUES(V_INTEGER(case_number)), arena, ret_rows);
}

STATEMENT(SQL_SYNC_RENEW, KEYED,
          "UPDATE delivery SET occurrence = ?, sequence = ?, due_at = ?, state = " N_DELIVERY_PENDING ", "
          "next_at = ?, detail = NULL WHERE number = ?");

int store_sync_requeue(Store *store, Delivery *row, int32_t sequence, WallTime now)
{
        const DeliveryState before = row->state;
        row->occurrence++;
        row->sequence = sequence;
        row->due_at = now;
        if (before != DELIVERY_PENDING)
                delivery_restart(row, now);
        const int r = statement_run(store->db, &SQL_SYNC_RENEW, NULL,
                                    VALUES(V_INTEGER(row->occurrence), V_INTEGER(sequence), V_TIME(now),
                                           V_TIME(row->next_at), V_INTEGER(row->row)));
        if (r < 0 || before == DELIVERY_PENDING)
                return r;
        counters_add_delivery(store, -1, before);
        counters_add_delivery(store, 1, DELIVERY_PENDING);
        return store_delivery_save(store, row);
}

int store_syncs_requeue(Store *store, int64_t case_number, WallTime now, Arena *arena)
{
        Delivery *rows = NULL;
        const int count = store_syncs(store, case_number, arena, &rows);
        if (count < 0)
                return count;
        for (int i = 0; i < count; i++) {
                const int r = store_sync_requeue(store, &rows[i], rows[i].sequence, now);
                if (r < 0)
                        return r;
        }
        return 0;
}

STATEMENT(SQL_SYNCS_FAILED, SCAN,
          "SELECT {delivery} FROM delivery WHERE state = " N_DELIVERY_FAILED " AND +rung = " N_RUNG_OF_SYNC
          " AND +epoch = 0 AND +case_number > 0 "
          "AND " ANY_OR("channel", "?1") " AND ended_at > ?2 ORDER BY ended_at DESC LIMIT ?3");

int store_syncs_failed(Store *store, Text channel, WallTime since, size_t limit, Arena *arena, Delivery **ret_rows)
{
        return rows_find(store->db, &SQL_SYNCS_FAILED, VALUES(V_TEXT(channel), V_INTEGER(since.us), V_LIMIT(limit)),
                         arena, ret_rows);
}

STATEMENT(SQL_CASES_TO_SYNC, SCAN,
          "SELECT {number} FROM cases AS c WHERE number > ?1 AND number <= ?2 AND (+state < ?3 OR EXISTS "
          "(SELECT 1 FROM delivery AS d WHERE d.case_number = c.number AND d.epoch = 0 AND d.rung = " N_RUNG_OF_SYNC " "
          "AND (d.sequence <> c.sequence OR +d.state <> " N_DELIVERY_ACCEPTED "))) ORDER BY number");

int store_cases_to_sync(Store *store, int64_t after, int64_t up_to, bool wants_all, Arena *arena, int64_t **ret_numbers)
{
        return rows_find(
                store->db, &SQL_CASES_TO_SYNC,
                VALUES(V_INTEGER(after), V_INTEGER(up_to), V_INTEGER(wants_all ? CASE_STATE_MAX : CASE_CLOSED)), arena,
                ret_numbers);
}
