#include "store/channels.h"
#include "store/internal.h"

STATEMENT(SQL_CHANNEL_SAVE, KEYED,
          "INSERT INTO channel_state ({channel_state}) VALUES ({channel_state?}) ON CONFLICT (name) DO UPDATE "
          "SET failing_since = excluded.failing_since, again_at = excluded.again_at, "
          "detail = excluded.detail");

int store_channel_save(Store *store, const ChannelRow *row)
{
        return statement_run(store->db, &SQL_CHANNEL_SAVE, row, NULL);
}

STATEMENT(SQL_CHANNEL_FORGET, KEYED, "DELETE FROM channel_state WHERE name = ?");

int store_channel_forget(Store *store, Text name)
{
        return statement_run(store->db, &SQL_CHANNEL_FORGET, NULL, VALUES(V_TEXT(name)));
}

STATEMENT(SQL_CHANNELS, SCAN, "SELECT {channel_state} FROM channel_state ORDER BY name");

int store_channels(Store *store, Arena *arena, ChannelRow **ret_rows)
{
        return rows_find(store->db, &SQL_CHANNELS, NULL, arena, ret_rows);
}

STATEMENT(SQL_ADDRESS_LOSE, KEYED,
          "INSERT INTO address_lost (channel, recipient, disabled_at, reason) VALUES (?, ?, ?, ?) "
          "ON CONFLICT DO NOTHING");

int store_address_lose(Store *store, Text channel, Text recipient, WallTime now, Text reason)
{
        return statement_run(store->db, &SQL_ADDRESS_LOSE, NULL,
                             VALUES(V_TEXT(channel), V_TEXT(recipient), V_TIME(now), V_TEXT(reason)));
}

STATEMENT(SQL_ADDRESSES_TRY, SCAN,
          "DELETE FROM address_lost WHERE " ANY_OR("channel", "?1") " AND " ANY_OR("recipient", "?2"));

int store_addresses_try(Store *store, Text channel, Text recipient)
{
        return statement_run(store->db, &SQL_ADDRESSES_TRY, NULL, VALUES(V_TEXT(channel), V_TEXT(recipient)));
}

STATEMENT(SQL_ADDRESSES_LOST, SCAN, "SELECT {address_lost} FROM address_lost ORDER BY channel, recipient");

int store_addresses_lost(Store *store, Arena *arena, LostAddress **ret_rows)
{
        return rows_find(store->db, &SQL_ADDRESSES_LOST, NULL, arena, ret_rows);
}
