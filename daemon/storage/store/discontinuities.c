#include "store/discontinuities.h"
#include "store/internal.h"
#include "store/meta.h"

#include <errno.h>

_Static_assert(DISCONTINUITY_RESTORE == 0 && DISCONTINUITY_TOPIC == 1 && DISCONTINUITY_CLUSTER == 2, "stored");

static const char HAS_ERASURES_KEY[] = "restore_has_erasures";

STATEMENT(SQL_DISCONTINUITY_ADD, KEYED, "INSERT INTO discontinuity ({discontinuity}) VALUES ({discontinuity?})");

int store_discontinuity_add(Store *store, Discontinuity *row)
{
        int r = row_add(store->db, &SQL_DISCONTINUITY_ADD, row);
        if (r >= 0 && row->kind == DISCONTINUITY_RESTORE)
                r = store_meta_set(store, HAS_ERASURES_KEY, row->has_erasures ? TEXT("1") : TEXT_NONE);
        return MIN_OF(r, 0);
}

STATEMENT(SQL_DISCONTINUITIES, KEYED, "SELECT {discontinuity} FROM discontinuity WHERE number > ? ORDER BY number");

int store_discontinuities(Store *store, int64_t after, Arena *arena, Discontinuity **ret_rows)
{
        return rows_find(store->db, &SQL_DISCONTINUITIES, VALUES(V_INTEGER(after)), arena, ret_rows);
}

STATEMENT(SQL_LAST_RESTORE, SCAN,
          "SELECT {discontinuity} FROM discontinuity WHERE kind = " N_DISCONTINUITY_RESTORE " AND at <= ? "
          "ORDER BY number DESC LIMIT 1");

int store_last_restore(Store *store, WallTime until, Discontinuity *ret)
{
        *ret = (Discontinuity){ 0 };
        Text flag = TEXT_NONE;
        int r = row_find(store->db, &SQL_LAST_RESTORE, VALUES(V_INTEGER(until.us)), store->db->scratch, ret);
        if (r >= 0)
                r = store_meta_get(store, HAS_ERASURES_KEY, store->db->scratch, &flag);
        ret->has_erasures = flag.data != NULL;
        return r == -ENOENT ? 0 : r;
}

int store_discontinuity_missing_since(Store *store, const Discontinuity *row, Span max_age, WallTime *ret)
{
        *ret = wall_is_set(row->since) ? row->since : wall_sub(row->at, max_age);
        if (wall_is_set(row->since) || row->kind != DISCONTINUITY_RESTORE)
                return 0;
        CLEANUP(arena_freep) Arena *arena = arena_new(512);
        WallTime former_at = WALL_NEVER;
        const int r = store_meta_integer(store, STORE_FORMER_EVENT_KEY, arena, &former_at.us);
        *ret = wall_earlier(*ret, former_at);
        return MIN_OF(r, 0);
}
