#include "store/polls.h"

#include "store/internal.h"
#include "store/meta.h"

STATEMENT(SQL_POLL, KEYED, "SELECT {poll} FROM poll WHERE topic = ?");

int store_poll_load(Store *store, Text topic, Arena *arena, PollRow *ret)
{
        return row_find(store->db, &SQL_POLL, VALUES(V_TEXT(topic)), arena, ret);
}

STATEMENT(SQL_POLL_SAVE, KEYED,
          "INSERT INTO poll ({poll}) VALUES ({poll?}) ON CONFLICT (topic) DO UPDATE SET "
          "query_hash = excluded.query_hash, cursor_at = excluded.cursor_at, polled_at = excluded.polled_at, "
          "retry_at = excluded.retry_at, failing_since = excluded.failing_since, error = excluded.error, "
          "restore = excluded.restore, produced = excluded.produced");

int store_poll_save(Store *store, const PollRow *row)
{
        return statement_run(store->db, &SQL_POLL_SAVE, row, NULL);
}

STATEMENT(SQL_POLLS, SCAN, "SELECT {poll} FROM poll");

int store_polls(Store *store, Arena *arena, PollRow **ret_rows)
{
        return rows_find(store->db, &SQL_POLLS, NULL, arena, ret_rows);
}

static const char *recheck_key(Text topic, Arena *arena)
{
        return arena_join(arena, TEXT("poll_recheck "), topic).data;
}

int store_poll_recheck_budget_load(Store *store, Text topic, int64_t *ret_requests)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(512);
        *ret_requests = 0;
        return store_meta_integer(store, recheck_key(topic, arena), arena, ret_requests);
}

int store_poll_recheck_budget_save(Store *store, Text topic, int64_t requests)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(512);
        return store_meta_set(store, recheck_key(topic, arena),
                              requests > 0 ? arena_textf(arena, "%lld", (long long)requests) : TEXT_NONE);
}

STATEMENT(SQL_POLL_ITEM, KEYED, "SELECT {poll_item} FROM poll_item WHERE item = ?");

int store_poll_item_load(Store *store, int64_t item, Arena *arena, PollItemRow *ret)
{
        return row_find(store->db, &SQL_POLL_ITEM, VALUES(V_INTEGER(item)), arena, ret);
}

STATEMENT(SQL_POLL_ITEM_SAVE, KEYED,
          "INSERT INTO poll_item ({poll_item}) VALUES ({poll_item?}) ON CONFLICT (item) DO UPDATE SET "
          "digest = excluded.digest, seen_at = excluded.seen_at");

int store_poll_item_save(Store *store, const PollItemRow *row)
{
        return statement_run(store->db, &SQL_POLL_ITEM_SAVE, row, NULL);
}

STATEMENT(SQL_POLL_ITEMS_EXPIRE, KEYED,
          "DELETE FROM poll_item WHERE item" AMONG(
                  "SELECT item FROM poll_item WHERE seen_at < ? ORDER BY seen_at LIMIT ?"));

int store_poll_items_expire(Store *store, WallTime seen_before, size_t limit)
{
        return statement_run(store->db, &SQL_POLL_ITEMS_EXPIRE, NULL, VALUES(V_TIME(seen_before), V_INTEGER(limit)));
}

/* ---- stored webhooks --------------------------------------------------------------------------------------------- */

STATEMENT(SQL_WEBHOOK_ADD, KEYED, "INSERT INTO stored_webhook ({stored_webhook}) VALUES ({stored_webhook?})");

int store_webhook_add(Store *store, StoredWebhook *row)
{
        row->bytes = (int64_t)row->value.len;
        return row_add(store->db, &SQL_WEBHOOK_ADD, row);
}

/* The time tells the row from a later one with the same number. */
STATEMENT(SQL_WEBHOOK_REMOVE, KEYED, "DELETE FROM stored_webhook WHERE number = ? AND received_at = ?");

int store_webhook_remove(Store *store, const StoredWebhook *row)
{
        return statement_run(store->db, &SQL_WEBHOOK_REMOVE, NULL,
                             VALUES(V_INTEGER(row->row), V_TIME(row->received_at)));
}

STATEMENT(SQL_WEBHOOKS_OF_TOPIC, SCAN, "SELECT {stored_webhook} FROM stored_webhook WHERE topic = ? ORDER BY number LIMIT ?");

int store_webhooks_of_topic(Store *store, Text topic, size_t limit, Arena *arena, StoredWebhook **ret_rows)
{
        return rows_find(store->db, &SQL_WEBHOOKS_OF_TOPIC, VALUES(V_TEXT(topic), V_LIMIT(limit)), arena, ret_rows);
}

STATEMENT(SQL_WEBHOOKS_AFTER, KEYED, "SELECT {stored_webhook} FROM stored_webhook WHERE number > ? ORDER BY number LIMIT ?");

int store_webhooks_after(Store *store, int64_t row, size_t limit, Arena *arena, StoredWebhook **ret_rows)
{
        return rows_find(store->db, &SQL_WEBHOOKS_AFTER, VALUES(V_INTEGER(row), V_LIMIT(limit)), arena, ret_rows);
}

ROW_TYPE(WEBHOOK_BACKLOG, "webhook_backlog", WebhookBacklog, { OF(WebhookBacklog, topic) },
         { AS("count(*)", WebhookBacklog, count) }, { AS(TYPED("sum(bytes)", "bigint"), WebhookBacklog, bytes) },
         { AS("min(received_at)", WebhookBacklog, since) });
STATEMENT(SQL_WEBHOOK_BACKLOGS, SCAN, "SELECT {webhook_backlog} FROM stored_webhook GROUP BY topic ORDER BY topic",
          .rows = &WEBHOOK_BACKLOG);

int store_webhook_backlogs(Store *store, Arena *arena, WebhookBacklog **ret_rows)
{
        return rows_find(store->db, &SQL_WEBHOOK_BACKLOGS, NULL, arena, ret_rows);
}
