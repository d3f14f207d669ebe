/* poll_item.h - builds the items of a polled page, and decides which of them must be written to Kafka. */
#pragma once

#include "config/config.h"
#include "platforms/poll_period.h"
#include "txn/session.h"

typedef struct PollItem {
        Text key, json; /* the key and the value of the item's Kafka record */
        WallTime submitted; /* the submission time; unset if the item has none */
        PollItemRow row;
        int64_t undated_item; /* row.item without `submitted` mixed in, which is how release 0.5.0 stored it */
        bool is_wanted;  /* Kafka needs the item: it is new or changed, and neither erased nor from before the cut-off */
        /* The row must be saved: Kafka has acknowledged the item, the item is left out as too old, or its row would
         * expire although the platform still lists it. */
        bool needs_save;
} PollItem;

/* Returns an array with one PollItem for each element of the JSON array. Does no I/O. */
PollItem *poll_items_make(const Config *config, const Source *source, const JsonValue *array, WallTime now, Arena *arena);

/* Compares the item with its stored row, and sets is_wanted and needs_save. It does not write to the database. The
 * session's cache of erasures must be current. Returns 0 or the store's error. */
int poll_item_compare_with_stored(Session *session, const Source *source, PollCutoff cutoff, WallTime now,
                                  PollItem *item) MUST_CHECK;
