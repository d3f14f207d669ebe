/* db.h - one connection to SQLite or PostgreSQL, and its transactions. Knows nothing of the tables; only store/ uses it.
 * Errors:  negative errno as listed in store/connection.h, with the message in db->error.
 * Called:  by one thread at a time. */
#pragma once

#include <stdatomic.h>

#include "base/arena.h"
#include "base/instant.h"

typedef struct Driver Driver;
typedef struct Statement Statement;
typedef struct Table Table;

/* What makes the process leave; the files stay as they are from then on. */
typedef struct Failure {
        atomic_bool is_claimed; /* by who writes the rest of it */
        atomic_int error;       /* -EIO, -EUCLEAN; 0 */
        char words[256];
} Failure;

typedef struct Tickets {
        int64_t *items;
        size_t count, capacity;
} Tickets;

/* The state of a shared database when a transaction began; all zeros in SQLite. */
typedef struct DbSnapshot {
        int64_t number;    /* grows with each commit that writes */
        bool others_wrote; /* since this connection's last commit */
        WallTime now;      /* by the database's clock */
} DbSnapshot;

typedef struct Db {
        const Driver *driver;
        union { /* the driver's state */
                struct Sqlite *sqlite;
                struct Pgsql *pgsql;
        };
        const Table *tables;    /* that statements may name in braces; the last one has no name */
        struct Binding *bindings; /* for each statement, its table and which columns it writes */
        void *userdata;         /* for codecs */
        Arena *scratch;         /* reset whenever a row is bound */
        bool is_reader, is_shared, has_begun;
        Span time_limit;  /* see store_set_time_limit() */
        Failure *failure; /* shared between a writer and its readers */
        char error[256];

        /* Used only with a shared database. */
        DbSnapshot snapshot;
        struct Ahead *ahead;             /* NULL: this transaction has prefetched nothing */
        void (*asks_first)(void *asker); /* prefetches in the round trip of the next db_begin() */
        void *asker;
        const Statement *cache_load; /* db_begin() reloads this row into `cache` if other instances wrote */
        void *cache;
        int64_t sequence;            /* a counter that passes from writer to writer and never goes back */
        int64_t doubt;               /* the ticket of a commit whose result is unknown; 0: none */
        Tickets committed_after_all; /* those of such commits that succeeded */
} Db;

/* Not connected yet: see sqlite_connect() and pgsql_attach(). writer: NULL, or the connection that this one reads beside. */
Db *db_new(const Driver *driver, const Table *tables, const Db *writer);
Db *db_free(Db *db);

int db_begin(Db *db) MUST_CHECK;
int db_commit(Db *db) MUST_CHECK;
void db_rollback(Db *db); /* keeps db->error */
bool db_was_committed(const Db *db, int64_t ticket);

/* Sets db->error and returns error. */
int db_refuse(Db *db, int error, const char *format, ...) PRINTF_LIKE(3, 4);
/* Makes this error, with the present message, fatal: db_failure() returns it on every connection, and nothing is written. */
void db_leave(Db *db, int error);
int db_damaged(Db *db, const char *format, ...) PRINTF_LIKE(2, 3); /* both, with -EUCLEAN */
int db_failure(Db *db);
