/* db.h - manages one connection to SQLite or PostgreSQL, and its transactions. It knows nothing of the tables, and
 * only store/ uses it.
 * Errors:  negative errno as listed in store/connection.h, with the message in db->error.
 * Called:  by one thread at a time. */
#pragma once

#include <stdatomic.h>

#include "base/arena.h"
#include "base/instant.h"

typedef struct Driver Driver;
typedef struct Statement Statement;
typedef struct Table Table;

/* A fatal error. Once it is set, nothing more is written, and the process must exit. */
typedef struct Failure {
        atomic_bool is_claimed; /* A thread has begun to fill in the other members. */
        atomic_int error;       /* -EIO or -EUCLEAN; 0 if there is no fatal error */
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
        const Table *tables;    /* The tables that statements may name in braces. The last entry has no name. */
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
        int64_t doubt;               /* The ticket of a commit whose result is unknown, or 0. */
        Tickets committed_after_all; /* The tickets of such commits that turned out to have succeeded. */
} Db;

/* Creates an unconnected Db: see sqlite_connect() and pgsql_attach(). For a read-only connection, `writer` is the
 * connection whose Failure it shares; otherwise it is NULL. */
Db *db_new(const Driver *driver, const Table *tables, const Db *writer);
Db *db_free(Db *db);

int db_begin(Db *db) MUST_CHECK;
int db_commit(Db *db) MUST_CHECK;
void db_rollback(Db *db); /* keeps db->error */
/* Returns whether the commit with this ticket, whose result was unknown, has succeeded. */
bool db_was_committed(const Db *db, int64_t ticket);

/* Sets db->error and returns error. */
int db_refuse(Db *db, int error, const char *format, ...) PRINTF_LIKE(3, 4);
/* Makes this error and the current message fatal: db_check_fatal_error() then returns it on every connection, and nothing is
 * written. */
void db_leave(Db *db, int error);
/* Records a fatal -EUCLEAN with this message, and returns -EUCLEAN. */
int db_damaged(Db *db, const char *format, ...) PRINTF_LIKE(2, 3);
/* Returns the fatal error and copies its message to db->error, or returns 0 if there is none. */
int db_check_fatal_error(Db *db);
