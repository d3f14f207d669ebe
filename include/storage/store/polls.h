/* polls.h - what is on its way from survey platforms to Kafka: how far each polled source has been fetched, which items
 * Kafka already has, and the webhooks that wait for it. Only the last may name a customer.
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

/* ---- survey webhooks that have been accepted, and wait to be written to Kafka ---- */

typedef struct StoredWebhook {
        int64_t row; /* ascends in the order of arrival; a deleted row's number may be used again */
        Text topic;
        WallTime received_at;
        Text key, value; /* of the Kafka record */
        int64_t bytes;   /* of the value; set by the store */
} StoredWebhook;

/* What waits for one topic. */
typedef struct WebhookBacklog {
        Text topic;
        int64_t count, bytes;
        WallTime since;
} WebhookBacklog;

int store_webhook_add(Store *store, StoredWebhook *row) MUST_CHECK;
/* Deletes the row, if it is still there. */
int store_webhook_remove(Store *store, const StoredWebhook *row) MUST_CHECK;
/* These two list rows in their order. If the rows are large, they return fewer than `limit`, but at least one. */
int store_webhooks_of_topic(Store *store, Text topic, size_t limit, Arena *arena, StoredWebhook **ret_rows) MUST_CHECK;
int store_webhooks_after(Store *store, int64_t row, size_t limit, Arena *arena, StoredWebhook **ret_rows) MUST_CHECK;
/* Lists the topics for which webhooks wait, by name. */
int store_webhook_backlogs(Store *store, Arena *arena, WebhookBacklog **ret_rows) MUST_CHECK;
