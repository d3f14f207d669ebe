/* polls.h - how far each polled source has been fetched, and which items Kafka already has. Nothing here names a customer.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "store/connection.h"

typedef struct PollRow {
        Text topic;         /* the key, so that a renamed source continues */
        int64_t query_hash; /* see SourcePoll */
        WallTime cursor;    /* Kafka has all that the platform listed before this time */
        WallTime created_at;
        WallTime polled_at; /* the start of the last complete poll; unset: none yet */
        WallTime retry_at;  /* the earliest next request, from a Retry-After header */
        WallTime failing_since;
        Text error;       /* absent once a poll is complete */
        int64_t restore;  /* the number of the last Discontinuity that the cursor allows for */
        int64_t produced; /* items, in total */
} PollRow;

typedef struct PollItemRow {
        int64_t item;   /* hash of the topic, and the response's ID and time */
        int64_t digest; /* A hash of the item's content. Its bits are inverted if the item was skipped as too old. */
        WallTime seen_at;
} PollItemRow;

int store_poll_load(Store *store, Text topic, Arena *arena, PollRow *ret) MUST_CHECK; /* -ENOENT */
int store_poll_save(Store *store, const PollRow *row) MUST_CHECK;
int store_polls(Store *store, Arena *arena, PollRow **ret_rows) MUST_CHECK;

/* These load and save how many requests the daily recheck may still make; 0 means that none is due. */
int store_poll_recheck_budget_load(Store *store, Text topic, int64_t *ret_requests) MUST_CHECK;
int store_poll_recheck_budget_save(Store *store, Text topic, int64_t requests) MUST_CHECK;

int store_poll_item_load(Store *store, int64_t item, Arena *arena, PollItemRow *ret) MUST_CHECK; /* -ENOENT */
int store_poll_item_save(Store *store, const PollItemRow *row) MUST_CHECK;
int store_poll_items_expire(Store *store, WallTime seen_before, size_t limit) MUST_CHECK;
