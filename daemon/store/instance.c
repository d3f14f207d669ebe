#include "backend.h"

int store_instance_save(Store *store, const InstanceRow *row)
{
        return statement_run(store, STATEMENT_INSTANCE_SAVE, row, NULL);
}

int store_instance_remove(Store *store, int64_t id)
{
        int r = statement_run(store, STATEMENT_LEASES_END, NULL, VALUES(V_INTEGER(id)));
        return r < 0 ? r : statement_run(store, STATEMENT_INSTANCE_REMOVE, NULL, VALUES(V_INTEGER(id)));
}

int store_instances(Store *store, Arena *arena, InstanceRow **ret_rows)
{
        return rows_find(store, STATEMENT_INSTANCES, NULL, arena, ret_rows);
}

int store_lease_add(Store *store, const LeaseRow *row)
{
        return statement_run(store, STATEMENT_LEASE_ADD, row, NULL);
}

int store_lease_remove(Store *store, Text name)
{
        return statement_run(store, STATEMENT_LEASE_REMOVE, NULL, VALUES(V_TEXT(name)));
}

int store_leases(Store *store, Arena *arena, LeaseRow **ret_rows)
{
        return rows_find(store, STATEMENT_LEASES, NULL, arena, ret_rows);
}

int store_news_add(Store *store, const NewsRow *row)
{
        return statement_run(store, STATEMENT_NEWS_ADD, row, NULL);
}

int store_news(Store *store, int64_t from, size_t limit, Arena *arena, NewsRow **ret_rows)
{
        return rows_find(store, STATEMENT_NEWS, VALUES(V_INTEGER(from), V_INTEGER(limit)), arena, ret_rows);
}

int store_news_trim(Store *store, int64_t before)
{
        return statement_run(store, STATEMENT_NEWS_TRIM, NULL, VALUES(V_INTEGER(before)));
}
