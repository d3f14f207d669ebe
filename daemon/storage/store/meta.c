#include "store/meta.h"
#include "store/internal.h"

#include <errno.h>

STATEMENT(SQL_META_GET, KEYED, "SELECT value AS {text} FROM meta WHERE key = ?");

int store_meta_get(Store *store, const char *key, Arena *arena, Text *ret)
{
        int r = row_find(store->db, &SQL_META_GET, VALUES(V_TEXT(text_from(key))), arena, ret);
        if (r == -ENOENT)
                *ret = TEXT_NONE;
        return r == -ENOENT ? 0 : r;
}

STATEMENT(SQL_META_LENGTH, KEYED, "SELECT length(value) FROM meta WHERE key = ?");

int store_meta_length(Store *store, const char *key, int64_t *ret)
{
        return number_find(store->db, &SQL_META_LENGTH, VALUES(V_TEXT(text_from(key))), 0, ret);
}

int store_meta_integer(Store *store, const char *key, Arena *arena, int64_t *ret)
{
        Text stored = TEXT_NONE;
        const int r = store_meta_get(store, key, arena, &stored);
        return r < 0 ? r : stored.data && text_integer(stored, ret);
}

STATEMENT(SQL_META_SET, KEYED,
          "INSERT INTO meta (key, value) VALUES (?, ?) ON CONFLICT (key) DO UPDATE SET value = excluded.value");
STATEMENT(SQL_META_TAKE, KEYED, "DELETE FROM meta WHERE key = ?");

int store_meta_set(Store *store, const char *key, Text value)
{
        if (!value.data)
                return statement_run(store->db, &SQL_META_TAKE, NULL, VALUES(V_TEXT(text_from(key))));
        return statement_run(store->db, &SQL_META_SET, NULL, VALUES(V_TEXT(text_from(key)), V_TEXT(value)));
}
