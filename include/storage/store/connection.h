/* connection.h - opens the store (SQLite or PostgreSQL) and runs its transactions. Each entity has its own header in
 * this folder; the conventions below apply to all of them. Rows are plain structs whose texts live in the caller's
 * arena.
 * Owns:    one connection.
 * Errors:  negative errno. After an error the transaction is lost: call store_rollback() and drop the batch.
 *          -ESTALE    another instance has moved this offset
 *          -ENOSPC    the disk is full; reading still works
 *          -EIO       the disk has failed; exit, and do not retry
 *          -EUCLEAN   the file is damaged
 *          -EBUSY     the database is locked by another process
 *          -EPROTO    a newer version has written the database
 *          -EPERM     the file belongs to another user, or other users can access it
 *          -ENOTSUP   its folder is on a network file system
 *          -ENXIO     the file was removed or replaced; only reading and a backup still work
 *          -ENOTCONN  PostgreSQL is unreachable or read-only; retry later
 *          Where a function names -ENOENT or -EEXIST, it is an ordinary result: the row is missing or exists
 *          already, nothing has changed, and the transaction continues.
 *          With PostgreSQL, the error of a write may come from a later call, at the latest from the commit.
 *          store_error() has the message, which never contains customer data.
 * Called:  by one thread at a time, and only the writer thread writes. Unless a function says otherwise, call it
 *          between store_begin() and store_commit().
 * Adding:  store_X_add(row) returns 1 if it has added the row, and sets row->row to the new number if that was 0. It
 *          returns 0, and changes nothing, if a row with the same key exists.
 * Lists:   a function with an Arena and ret_rows puts the rows into the arena, and returns their count.
 * Sources: schema/sqlite_open.c, schema/postgres_open.c, connection.c. */
#pragma once

#include "base/arena.h"
#include "base/instant.h"

typedef struct Store Store;

/* Opens a SQLite store, or ":memory:" for tests. Creates the file (mode 0600) if necessary, runs the migrations, and
 * locks the store for this process. On failure, *reterr_message tells the administrator what is wrong and what to
 * do; it lives in the arena. */
int store_open(const char *path, Arena *arena, Store **ret, Text *reterr_message) MUST_CHECK;
/* Opens a PostgreSQL store, which other instances may share. `password` may be NULL. Returns -ENOTSUP if the
 * server's settings are unsuitable. */
int store_open_shared(const char *conninfo, const char *password, Arena *arena, Store **ret, Text *reterr_message) MUST_CHECK;
/* The credentials for store_open_postgres(), which is store_open_shared() with a password that may be rotated. */
typedef struct StoreLogin {
        const char *conninfo, *password;
        const char *password_file; /* read on each connect, and preferred to `password`; NULL: none */
} StoreLogin;
int store_open_postgres(const StoreLogin *login, Arena *arena, Store **ret, Text *reterr_message) MUST_CHECK;
Store *store_free(Store *store); /* checkpoints and closes */
DEFINE_CLEANUP(Store, store_free)

/* Checks PostgreSQL without writing. Returns 1 if it is ready, or 0 if a start will create or upgrade the tables. */
int store_look_shared(const char *conninfo, const char *password, Arena *arena, Text *ret_message) MUST_CHECK;

/* Opens a read-only connection for another thread. Each of its transactions sees a snapshot as of store_begin().
 * This does not work for a store in memory. On failure, store_error(store) has the message. Free the reader before
 * the store. */
int store_open_reader(Store *store, Store **ret) MUST_CHECK;
/* Announces that the caller will interrupt the reader's transactions after this time, so that the connection's own
 * timeouts do not end them sooner. It applies from the next store_begin(). SPAN_ZERO: the caller sets no limit. */
void store_set_time_limit(Store *reader, Span limit);
/* Makes the reader's transaction end soon with -ECANCELED. Any thread may call it. */
void store_interrupt(Store *reader);

const char *store_error(const Store *store);
const char *store_path(const Store *store); /* "" in memory */
Text store_library(Arena *arena);           /* Returns the library's name and version: "SQLite 3.40.1". */
/* The advice to append to an error message for -EUCLEAN. */
#define STORE_WAY_OUT "The file was left unchanged. Restore the last backup with closedloopd --restore BACKUP"
/* Returns -EIO or -EUCLEAN once any call on any connection has had that error, even if its caller ignored it;
 * otherwise 0. Nothing is written after such an error, and the process must exit. store_error() has the message. */
int store_failure(Store *store);

/* The most rows that a list for display returns, even if its limit is 0. */
enum {
        STORE_LIST_MAX = 10000
};

/* A part of a long list, counted from its newest row. */
typedef struct Page {
        size_t skip, limit; /* limit 0: all */
} Page;
#define PAGE_ALL ((Page){ 0, 0 })

int store_begin(Store *store) MUST_CHECK;
int store_commit(Store *store) MUST_CHECK;
void store_rollback(Store *store);
/* Commits if r >= 0. Rolls back if r or the commit is an error, which may be that of store_begin(). Returns the
 * error, or 0. */
int store_end(Store *store, int r) MUST_CHECK;

/* Returns a ticket if the last commit reported an error but may have succeeded, and otherwise 0. After the next
 * successful store_begin(), store_was_committed() knows the result for that ticket. */
int64_t store_doubt(const Store *store);
bool store_was_committed(const Store *store, int64_t ticket);

/* Returns whether other instances may write too, as with PostgreSQL. Write transactions never overlap. */
bool store_is_shared(const Store *store);

/* The state of a shared database when a transaction began. It is all zeros with SQLite. */
typedef struct StoreTurn {
        int64_t number;    /* Increases with each commit that writes, by any instance. */
        bool others_wrote; /* Another instance has written since this connection's last commit, or the connection was lost. */
        WallTime now;      /* by the database's clock */
} StoreTurn;
StoreTurn store_turn(const Store *store); /* after store_begin() */
/* Like store_turn(), but outside a transaction. It takes no lock and writes nothing. */
int store_peek(Store *store, StoreTurn *ret) MUST_CHECK;

/* Checks for the watchdog that the database responds, and updates the count of overdue cases. Call it outside a
 * transaction. */
int store_probe(Store *store, WallTime now) MUST_CHECK;
/* Checkpoints SQLite's WAL if it is large enough. Call it when idle, outside a transaction. */
int store_checkpoint(Store *store) MUST_CHECK;

/* Starts or ends the prefetch phase, which saves round trips to PostgreSQL and changes no result. While is_asking,
 * the usual look-ups of a case, its responses and its deliveries are only sent, and return meaningless results.
 * Repeated later, they do not wait. */
void store_ask_ahead(Store *store, bool is_asking);
/* Sets a callback that the next store_begin() runs, perhaps more than once. What it prefetches shares the round trip
 * of BEGIN. */
void store_prefetch_at_begin(Store *store, void (*ask)(void *userdata), void *userdata);
