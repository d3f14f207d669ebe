/* instances.h - membership, leases and the change log of instances that share a database.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "store/connection.h"

typedef struct InstanceRow {
        int64_t id;   /* another one at each start */
        int64_t seat; /* the same after a restart, and never that of another process that runs */
        Text name, version;
        Text config; /* a hash of its configuration; absent, like the next: it has not said yet */
        Text state;  /* JSON object */
        WallTime started_at, seen_at, expires_at;
        int64_t heard; /* the news up to this one */
} InstanceRow;
int store_instance_save(Store *store, const InstanceRow *row) MUST_CHECK;
int store_instance_remove(Store *store, int64_t id) MUST_CHECK;                     /* with its leases */
int store_instances(Store *store, Arena *arena, InstanceRow **ret_rows) MUST_CHECK; /* by name; also outside a turn */

/* Work that only this instance may do, as long as it has its row. */
typedef struct LeaseRow {
        Text name;
        int64_t instance;
} LeaseRow;
int store_lease_add(Store *store, const LeaseRow *row) MUST_CHECK;
int store_lease_remove(Store *store, Text name) MUST_CHECK;
int store_leases(Store *store, Arena *arena, LeaseRow **ret_rows) MUST_CHECK; /* also outside a transaction */

/* What one transaction has changed of that which instances keep in memory. */
typedef struct NewsRow {
        int64_t sequence; /* one more than the last */
        int64_t instance;
        Text items; /* JSON */
} NewsRow;
int store_news_add(Store *store, const NewsRow *row) MUST_CHECK;
/* From that one on, in order. Also outside a transaction. */
int store_news(Store *store, int64_t from, size_t limit, Arena *arena, NewsRow **ret_rows) MUST_CHECK;
int store_news_trim(Store *store, int64_t before) MUST_CHECK;
