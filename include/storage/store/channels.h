/* channels.h - channel health and dead addresses, kept across restarts.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "store/connection.h"

/* How a channel does, or the host that several lead to: what has to survive a restart. One that works has no row. */
typedef struct ChannelRow {
        Text name;
        WallTime failing_since;
        WallTime again_at; /* it is not tried before */
        Text detail;
} ChannelRow;
int store_channel_save(Store *store, const ChannelRow *row) MUST_CHECK;
int store_channel_forget(Store *store, Text name) MUST_CHECK;
int store_channels(Store *store, Arena *arena, ChannelRow **ret_rows) MUST_CHECK;

/* A person's address on a channel is no more (HTTP 404, 410), until somebody wants it tried again: that of one
 * recipient, recipient absent: all of the channel's; channel absent, too: all there are. */
int store_address_lose(Store *store, Text channel, Text recipient, WallTime now, Text reason) MUST_CHECK;
int store_addresses_try(Store *store, Text channel, Text recipient) MUST_CHECK;
typedef struct LostAddress {
        Text channel, recipient;
} LostAddress;
int store_addresses_lost(Store *store, Arena *arena, LostAddress **ret_rows) MUST_CHECK;
