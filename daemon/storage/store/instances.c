#include "store/instances.h"
#include "store/internal.h"

STATEMENT(SQL_INSTANCE_SAVE, KEYED,
          "INSERT INTO instance ({instance}) VALUES ({instance?}) ON CONFLICT (id) DO UPDATE SET "
          "config = excluded.config, state = excluded.state, seen_at = excluded.seen_at, "
          "expires_at = excluded.expires_at, heard = excluded.heard");

int store_instance_save(Store *store, const InstanceRow *row)
{
        return statement_run(store->db, &SQL_INSTANCE_SAVE, row, NULL);
}

STATEMENT(SQL_INSTANCE_REMOVE, KEYED, "DELETE FROM instance WHERE id = ?");
STATEMENT(SQL_LEASES_END, SCAN, "DELETE FROM lease WHERE instance = ?");

int store_instance_remove(Store *store, int64_t id)
{
        int r = statement_run(store->db, &SQL_LEASES_END, NULL, VALUES(V_INTEGER(id)));
        return r < 0 ? r : statement_run(store->db, &SQL_INSTANCE_REMOVE, NULL, VALUES(V_INTEGER(id)));
}

STATEMENT(SQL_INSTANCES, SCAN, "SELECT {instance} FROM instance ORDER BY name, started_at");

int store_instances(Store *store, Arena *arena, InstanceRow **ret_rows)
{
        return rows_find(store->db, &SQL_INSTANCES, NULL, arena, ret_rows);
}

STATEMENT(SQL_LEASE_ADD, KEYED, "INSERT INTO lease ({lease}) VALUES ({lease?})");

int store_lease_add(Store *store, const LeaseRow *row)
{
        return statement_run(store->db, &SQL_LEASE_ADD, row, NULL);
}

STATEMENT(SQL_LEASE_REMOVE, KEYED, "DELETE FROM lease WHERE name = ?");

int store_lease_remove(Store *store, Text name)
{
        return statement_run(store->db, &SQL_LEASE_REMOVE, NULL, VALUES(V_TEXT(name)));
}

STATEMENT(SQL_LEASES, SCAN, "SELECT {lease} FROM lease ORDER BY name");

int store_leases(Store *store, Arena *arena, LeaseRow **ret_rows)
{
        return rows_find(store->db, &SQL_LEASES, NULL, arena, ret_rows);
}

STATEMENT(SQL_NEWS_ADD, KEYED, "INSERT INTO news ({news}) VALUES ({news?})");

int store_news_add(Store *store, const NewsRow *row)
{
        return statement_run(store->db, &SQL_NEWS_ADD, row, NULL);
}

STATEMENT(SQL_NEWS, KEYED, "SELECT {news} FROM news WHERE sequence >= ? ORDER BY sequence LIMIT ?", PREFETCH("news"));

int store_news(Store *store, int64_t from, size_t limit, Arena *arena, NewsRow **ret_rows)
{
        return rows_find(store->db, &SQL_NEWS, VALUES(V_INTEGER(from), V_INTEGER(limit)), arena, ret_rows);
}

STATEMENT(SQL_NEWS_TRIM, KEYED, "DELETE FROM news WHERE sequence < ?");

int store_news_trim(Store *store, int64_t before)
{
        return statement_run(store->db, &SQL_NEWS_TRIM, NULL, VALUES(V_INTEGER(before)));
}
