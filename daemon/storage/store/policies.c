#include "store/policies.h"
#include "store/internal.h"

#include <errno.h>

int store_policy_keep(Store *store, const Policy *policy, WallTime now)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        Text kept;
        int r = store_policy_text(store, policy->name, policy->version, arena, &kept);
        if (r == -ENOENT)
                return policy_add(store, policy, now);
        if (r >= 0 && !text_equal(kept, policy->text))
                return db_refuse(store->db, -EEXIST,
                                 "policy \"" TEXT_F "\" version %d is stored with different "
                                 "content",
                                 TEXT_ARG(policy->name), policy->version);
        return r;
}

STATEMENT(SQL_POLICY_TEXT, KEYED, "SELECT {text} FROM policy WHERE name = ? AND version = ?");

int store_policy_text(Store *store, Text name, int version, Arena *arena, Text *ret)
{
        return row_find(store->db, &SQL_POLICY_TEXT, VALUES(V_TEXT(name), V_INTEGER(version)), arena, ret);
}

STATEMENT(SQL_POLICY_TEXTS, SCAN, "SELECT {policy} FROM policy ORDER BY name, version");

int store_policies(Store *store, Arena *arena, Policy **ret_rows)
{
        return rows_find(store->db, &SQL_POLICY_TEXTS, NULL, arena, ret_rows);
}
