/* sqlite.h - the SQLite driver, for the parts of the store that migrate, copy or check the file.
 * Errors:  as in db.h, unless a function returns SQLite's result code. */
#pragma once

#include <sqlite3.h>

#include "db/statement.h"

typedef struct Sqlite {
        sqlite3 *handle;
        sqlite3 *copied; /* a reader's second connection, which holds the snapshot of a backup */
        sqlite3_stmt *statements[STATEMENTS_MAX];
        BoundValue *bound[STATEMENTS_MAX]; /* what each statement's parameters were last set to; NULL before its first run */
        int uncompiled; /* the error, if the last statement could not be compiled */
        int log_copied; /* WAL frames at the last checkpoint */
        int log_frames; /* WAL frames written since then */
        atomic_bool is_interrupted; /* Stays set until the transaction ends, whereas SQLite's own flag ends with the statement. */
        struct Blanking *blanking;
} Sqlite;

extern const Driver sqlite_driver;

/* connection.c */
void sqlite_library_configure(void);                     /* Sets SQLite's global options. Call it before the first connection. */
int sqlite_connect(Db *db, const char *path) MUST_CHECK; /* returns SQLite's result code */
int sqlite_open_reader(const Db *db, Db *reader) MUST_CHECK;
/* Runs a query and stores the first column of its first row in *ret, or an absent Text if there is no row. Returns
 * SQLite's result code. */
int sql_ask(sqlite3 *handle, const char *sql, Arena *arena, Text *ret);

/* driver.c */
const char *sqlite_path(const Db *db); /* "" in memory */
int sqlite_failed(Db *db, int code);   /* converts a result code to an errno, and keeps SQLite's message */
int sqlite_prepare(Db *db) MUST_CHECK; /* Checks that all registered statements compile. Call it once the schema is up to date. */
int sqlite_compile(Db *db, const Statement *statement) MUST_CHECK;
Cursor *sqlite_bind(sqlite3_stmt *s, const BoundValue *marks);
/* The size of the WAL file; 0 if there is none, or on failure. */
int64_t sqlite_wal_bytes(sqlite3 *handle);
int log_to_file(Db *db) MUST_CHECK;       /* Checkpoints the WAL now. */
int sqlite_checkpoint(Db *db) MUST_CHECK; /* Checkpoints if the WAL has reached about 8 MB. Call it when idle. */
int sqlite_log_limit(Db *db) MUST_CHECK;  /* Checkpoints if the WAL has reached its limit. Call it after a commit. */

/* wipe.c */
int blanking_start(Db *db) MUST_CHECK; /* Prepares for sqlite_wipe(). Returns SQLite's result code. */
int sqlite_wipe(Db *db) MUST_CHECK;    /* removes erased data from the WAL */
