/* sql_counter.c - counts what a program asks of SQLite. It is preloaded, so it works with any release.
 *
 * At exit it prints {"statements":N,"rows":N,"index_entries":N}: statements run, rows changed, and entries inserted
 * into indexes. SQLite has no interface for the last figure. It is derived from the calls of an internal function, which
 * Debian's library exports, and is left out where these calls cannot be intercepted. */
#include <dlfcn.h>
#include <sqlite3.h>
#include <stdbool.h>
#include <stdio.h>

int sqlite3BtreeInsert(void *cursor, const void *payload, int flags, int seek_result);

static __typeof__(sqlite3_step) *real_step;
static __typeof__(sqlite3BtreeInsert) *real_insert;
static _Atomic long long statements, rows, inserts;
static _Thread_local bool is_writing; /* a query inserts only into temporary b-trees */

__attribute__((constructor)) static void functions_find(void)
{
        real_step = dlsym(RTLD_NEXT, "sqlite3_step");
        real_insert = dlsym(RTLD_NEXT, "sqlite3BtreeInsert");
}

int sqlite3_step(sqlite3_stmt *statement)
{
        statements += !sqlite3_stmt_busy(statement);
        if (sqlite3_stmt_readonly(statement))
                return real_step(statement);
        sqlite3 *db = sqlite3_db_handle(statement);
        const long long before = sqlite3_total_changes64(db);
        is_writing = true;
        const int code = real_step(statement);
        is_writing = false;
        rows += sqlite3_total_changes64(db) - before;
        return code;
}

int sqlite3BtreeInsert(void *cursor, const void *payload, int flags, int seek_result)
{
        inserts += is_writing;
        return real_insert(cursor, payload, flags, seek_result);
}

__attribute__((destructor)) static void counts_print(void)
{
        if (statements == 0) /* another program that inherited LD_PRELOAD */
                return;
        printf("{\"statements\":%lld,\"rows\":%lld", statements, rows);
        if (inserts > 0)
                printf(",\"index_entries\":%lld", inserts - rows);
        puts("}");
}
