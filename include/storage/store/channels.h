/* channels.h - channel health and dead addresses, kept across restarts.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "store/connection.h"

/* The failure state of a channel, or of a host that several channels use. A channel that works has no row. */
typedef struct ChannelRow {
        Text name;
        WallTime failing_since;
        WallTime again_at; /* the earliest time for the next attempt */
        Text detail;
} ChannelRow;
int store_channel_save(Store *store, const ChannelRow *row) MUST_CHECK;
int store_channel_forget(Store *store, Text name) MUST_CHECK;
int store_channels(Store *store, Arena *arena, ChannelRow **ret_rows) MUST_CHECK;

/* Records that a person's address on a channel no longer exists (HTTP 404 or 410). */
int store_address_lose(Store *store, Text channel, Text recipient, WallTime now, Text reason) MUST_CHECK;
/* Deletes such records, so that the addresses are tried again. An absent channel or recipient matches any. */
int store_addresses_try(Store *store, Text channel, Text recipient) MUST_CHECK;
typedef struct LostAddress {
        Text channel, recipient;
        WallTime disabled_at;
} LostAddress;
int store_addresses_lost(Store *store, Arena *arena, LostAddress **ret_rows) MUST_CHECK;
