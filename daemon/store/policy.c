/* Policies, channels that are no more, and meta. */
#include "backend.h"

#include <errno.h>

/* ---- policies --------------------------------------------------------------------------------------------------- */

int store_policy_keep(Store *store, const Policy *policy, WallTime now)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        Text kept;
        int r = store_policy_text(store, policy->name, policy->version, arena, &kept);
        if (r == -ENOENT)
                return policy_add(store, policy, now);
        if (r >= 0 && !text_equal(kept, policy->text))
                return store_refuse(store, -EEXIST, "policy \"" TEXT_F "\" version %d is kept with another text",
                                    TEXT_ARG(policy->name), policy->version);
        return r;
}

int store_policy_text(Store *store, Text name, int version, Arena *arena, Text *ret)
{
        return row_find(store, STATEMENT_POLICY_TEXT, VALUES(V_TEXT(name), V_INTEGER(version)), arena, ret);
}

int store_policies(Store *store, Arena *arena, Policy **ret_rows)
{
        return rows_find(store, STATEMENT_POLICY_TEXTS, NULL, arena, ret_rows);
}

/* ---- channels --------------------------------------------------------------------------------------------------- */

int store_channel_save(Store *store, const ChannelRow *row)
{
        return statement_run(store, STATEMENT_CHANNEL_SAVE, row, NULL);
}

int store_channel_forget(Store *store, Text name)
{
        return statement_run(store, STATEMENT_CHANNEL_FORGET, NULL, VALUES(V_TEXT(name)));
}

int store_channels(Store *store, Arena *arena, ChannelRow **ret_rows)
{
        return rows_find(store, STATEMENT_CHANNELS, NULL, arena, ret_rows);
}

int store_address_lose(Store *store, Text channel, Text recipient, WallTime now, Text reason)
{
        return statement_run(store, STATEMENT_ADDRESS_LOSE, NULL,
                             VALUES(V_TEXT(channel), V_TEXT(recipient), V_TIME(now), V_TEXT(reason)));
}

int store_addresses_try(Store *store, Text channel, Text recipient)
{
        return statement_run(store, STATEMENT_ADDRESSES_TRY, NULL, VALUES(V_TEXT(channel), V_TEXT(recipient)));
}

int store_addresses_lost(Store *store, Arena *arena, LostAddress **ret_rows)
{
        return rows_find(store, STATEMENT_ADDRESSES_LOST, NULL, arena, ret_rows);
}

/* ---- meta ------------------------------------------------------------------------------------------------------- */

int store_meta_get(Store *store, const char *key, Arena *arena, Text *ret)
{
        int r = row_find(store, STATEMENT_META_GET, VALUES(V_TEXT(text_from(key))), arena, ret);
        if (r == -ENOENT)
                *ret = TEXT_NONE;
        return r == -ENOENT ? 0 : r;
}

int store_meta_set(Store *store, const char *key, Text value)
{
        if (!value.data)
                return statement_run(store, STATEMENT_META_TAKE, NULL, VALUES(V_TEXT(text_from(key))));
        return statement_run(store, STATEMENT_META_SET, NULL, VALUES(V_TEXT(text_from(key)), V_TEXT(value)));
}
