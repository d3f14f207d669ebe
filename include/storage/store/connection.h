/* connection.h - opens the store (SQLite or PostgreSQL) and runs its transactions. Each entity has its own header in this
 * folder; the conventions below apply to all of them. Rows are plain structs whose texts live in the caller's arena.
 * Owns:    one connection.
 * Errors:  negative errno. After any error the transaction is gone: call store_rollback() and drop the batch.
 *          -ESTALE  another instance has moved this offset      -ENOSPC  disk full (reading still works)
 *          -EIO     the disk failed: leave, do not try again    -EUCLEAN the file is damaged
 *          -EBUSY   another instance has this store             -EPROTO  written by a newer version
 *          -EPERM   it is somebody else's or open to others     -ENOTSUP its folder is on a network file system
 *          -ENXIO   its file was removed or replaced: only reading and a backup are of use
 *          -ENOTCONN the database is away or read-only: try again
 *          -ENOENT and -EEXIST where a function says so are answers: nothing changed, the transaction goes on.
 *          Where the store is shared, the error of a write may come from a later call, at the latest from the commit.
 *          store_error() has the words, without anything a customer wrote.
 * Called:  by one thread at a time, a store that writes from the turn's. Every call between store_begin() and
 *          store_commit(), but for the ones that say otherwise.
 * Adding:  store_X_add(row) gives 1 when the row is there now, with its number in row->row, where 0 stood: the store
 *          hands out the numbers. 0: one with the same key was there already, and nothing changed.
 * Lists:   a function that has Arena and ret_rows gives the number of rows, which it puts into the arena. */
#pragma once

#include "base/arena.h"
#include "base/instant.h"

typedef struct Store Store;

/* ":memory:" for tests. Creates the file (mode 0600) and its folder's entry, migrates in order, takes the store for
 * this process alone. On failure *reterr_message says what an administrator should know and do; it lives in arena. */
int store_open(const char *path, Arena *arena, Store **ret, Text *reterr_message) MUST_CHECK;
/* The same in PostgreSQL, beside other instances. password: NULL for none. -ENOTSUP: its settings will not do. */
int store_open_shared(const char *conninfo, const char *password, Arena *arena, Store **ret, Text *reterr_message) MUST_CHECK;
/* The same with a password that may be rotated. */
typedef struct StoreLogin {
        const char *conninfo, *password;
        const char *password_file; /* read on each connect, and preferred to `password`; NULL: none */
} StoreLogin;
int store_open_postgres(const StoreLogin *login, Arena *arena, Store **ret, Text *reterr_message) MUST_CHECK;
Store *store_free(Store *store); /* checkpoints and closes */
DEFINE_CLEANUP(Store, store_free)

/* Checks PostgreSQL without writing. 1: it can be used; 0: a start will create or upgrade the tables. */
int store_look_shared(const char *conninfo, const char *password, Arena *arena, Text *ret_message) MUST_CHECK;

/* Another connection to the same store, for a thread that only reads: what was committed when its store_begin() came,
 * until its store_commit(), however much is written meanwhile. Not for one in memory. On failure the words are
 * store_error(store). To be freed before the store. */
int store_open_reader(Store *store, Store **ret) MUST_CHECK;
/* From the next store_begin() on, the caller interrupts the reader after this time, so the connection's own timeouts must
 * not end a transaction sooner. SPAN_ZERO: nobody does. */
void store_set_time_limit(Store *reader, Span limit);
/* From any thread: its transaction ends soon, with -ECANCELED. */
void store_interrupt(Store *reader);

const char *store_error(const Store *store);
const char *store_path(const Store *store); /* "" in memory */
Text store_library(Arena *arena);           /* what it is made with: "SQLite 3.40.1" */
/* What belongs behind the words about -EUCLEAN. */
#define STORE_WAY_OUT "The file is kept as it is; restore the last backup: closedloopd --restore BACKUP"
/* -EIO or -EUCLEAN once any call has met it, over whichever connection, also one whose caller went on: the process has to
 * leave, and until then nothing is written any more. store_error() has the words then. Otherwise 0. */
int store_failure(Store *store);

/* The most rows of a list for a person, also where its limit is 0. */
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
/* Commits what went well, and rolls back what ended with an error r, also that of store_begin(). Gives the error. */
int store_end(Store *store, int r) MUST_CHECK;

/* A ticket, if the last transaction's commit has failed and may have been made all the same; else 0. Whether it was is known
 * from the next store_begin() on that succeeds. */
int64_t store_doubt(const Store *store);
bool store_was_committed(const Store *store, int64_t ticket);

/* May other instances write to it? They take turns: from store_begin() to its end a writer has the store to itself. */
bool store_is_shared(const Store *store);

/* All zeros where the store is not shared. */
typedef struct StoreTurn {
        int64_t number;    /* grows with each commit that has written, whoever makes it */
        bool others_wrote; /* since the last commit of this connection; also if that was lost meanwhile */
        WallTime now;      /* by the database's clock */
} StoreTurn;
StoreTurn store_turn(const Store *store); /* after store_begin() */
/* The same outside transactions: waits for nobody and writes nothing. */
int store_peek(Store *store, StoreTurn *ret) MUST_CHECK;

/* Outside transactions. A trivial read for the watchdog, which also counts what has become overdue; a checkpoint when
 * there is nothing else to do. */
int store_probe(Store *store, WallTime now) MUST_CHECK;
int store_checkpoint(Store *store) MUST_CHECK;

/* Saves a turn on a shared store round trips, and changes nothing of what it finds. While is_asking, the usual look-ups of a
 * case, its answers and its deliveries are only sent on their way, and what they give means nothing; made again later, they
 * need not wait. */
void store_ask_ahead(Store *store, bool is_asking);
/* The next store_begin() calls this, perhaps more than once: what it asks ahead needs no round trip of its own. */
void store_ask_first(Store *store, void (*ask)(void *userdata), void *userdata);
