/* sqlite.h - what the files that speak to SQLite share.
 * Errors:  as in backend.h, where nothing else is said. */
#pragma once

#include <sqlite3.h>

#include "table.h"

/* ---- sqlite_driver.c ---- */

extern const Driver sqlite_driver;
Cursor *sqlite_bind(sqlite3_stmt *s, const BoundValue *marks);
int sqlite_functions_add(Store *store); /* that statements call; gives SQLite's result code */
int store_prepare(Store *store) MUST_CHECK;
int sqlite_compile(Store *store, StatementId id) MUST_CHECK; /* unless it is */
/* The errno of a result code; keeps SQLite's words. */
int store_failed(Store *store, int code);
/* The whole write-ahead log goes into the file and both onto the disk. */
int log_to_file(Store *store) MUST_CHECK;

/* ---- sqlite_open.c ---- */

int sqlite_open_reader(const Store *store, Store *reader) MUST_CHECK;
/* The first thing that it finds; absent: nothing. Gives SQLite's result code. */
int sql_ask(sqlite3 *db, const char *sql, Arena *arena, Text *ret);

/* "CLup": tells our file from another program's. */
enum {
        STORE_APPLICATION_ID = 0x434c7570
};

/* ---- sqlite_log.c ---- */

void gathering_start(Store *store); /* once the log is open */
void gathering_drop(Store *store);  /* after a rollback */

/* ---- shelf.c ---- */

void changes_watch(Store *store);
void changes_committed(Store *store); /* when readers can see them */

/* ---- sqlite_wipe.c ---- */

int blanking_start(Store *store) MUST_CHECK; /* gives SQLite's result code */
