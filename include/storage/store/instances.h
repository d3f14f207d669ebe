/* instances.h - membership, leases and the change log of instances that share a database.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "store/connection.h"

typedef struct InstanceRow {
        int64_t id;   /* new at each start */
        int64_t seat; /* stable across restarts, and unique among running instances */
        Text name, version;
        Text config; /* A hash of its configuration. This and `state` are absent until it has reported them. */
        Text state;  /* JSON object */
        WallTime started_at, seen_at, expires_at;
        int64_t heard; /* the sequence of the last change log entry that it has applied */
} InstanceRow;
int store_instance_save(Store *store, const InstanceRow *row) MUST_CHECK;
int store_instance_remove(Store *store, int64_t id) MUST_CHECK;                     /* Also deletes its leases. */
/* Sorts by name. It also works outside a transaction. */
int store_instances(Store *store, Arena *arena, InstanceRow **ret_rows) MUST_CHECK;

/* The exclusive right of one instance to do some work. It ends when the instance's row is removed. */
typedef struct LeaseRow {
        Text name;
        int64_t instance;
} LeaseRow;
int store_lease_add(Store *store, const LeaseRow *row) MUST_CHECK;
int store_lease_remove(Store *store, Text name) MUST_CHECK;
int store_leases(Store *store, Arena *arena, LeaseRow **ret_rows) MUST_CHECK; /* also outside a transaction */

/* An entry of the change log: the changes of one transaction that affect what instances keep in memory. */
typedef struct NewsRow {
        int64_t sequence; /* one more than the last */
        int64_t instance;
        Text items; /* JSON */
} NewsRow;
int store_news_add(Store *store, const NewsRow *row) MUST_CHECK;
/* Lists the entries from the sequence `from` on, in order. It also works outside a transaction. */
int store_news(Store *store, int64_t from, size_t limit, Arena *arena, NewsRow **ret_rows) MUST_CHECK;
int store_news_trim(Store *store, int64_t before) MUST_CHECK;
