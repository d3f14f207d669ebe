/* schema.h - private to the store and its tests: migrations, views, and the checks made while a store is opened.
 * Sources: schema/backfill.c, schema/views.c, schema/postgres_ddl.c, file/access.c. */
#pragma once

#include "store/internal.h"

/* The migrations, oldest first; the schema's version is how many have been applied. */
extern const char *const schema_migrations[];
extern const int schema_version;

/* Completes the migrations, in transactions of its own. It continues after an interruption, and several instances may run
 * it at once. */
int store_backfill(Store *store) MUST_CHECK;

/* Returns the CREATE VIEW statement for a table that has a view. */
Text view_sql(const Table *t, Arena *arena);
/* These return the SQL that drops the views before migrations, and that creates them afterwards. */
Text pgsql_views_drop(Arena *arena);
Text pgsql_views(Arena *arena);

/* A column of a view. store_view_column() gives the one at `index`, or returns false after the last. */
typedef struct StoreViewColumn {
        const char *view, *view_meaning;
        const char *column, *meaning;
        bool is_time; /* there is a second column, NAME_us, in microseconds since 1970 */
} StoreViewColumn;
bool store_view_column(size_t index, StoreViewColumn *ret);

/* Translates schema_migrations[version - 1] to PostgreSQL statements. They use no sequences: write transactions
 * never overlap, so the next row's number is max(number) + 1, as in SQLite. */
Text pgsql_migration(int version, Arena *arena);

/* "CLup": tells our SQLite file from another program's. */
enum {
        STORE_APPLICATION_ID = 0x434c7570
};

/* The context for opening or inspecting a store. An explanation for the administrator goes to *message. */
typedef struct Opening {
        const char *path;
        Arena *arena;
        Text *message;
        Store *store; /* NULL if the store is only inspected */
} Opening;

/* Sets the message for a schema that is newer than this program, and returns the error. */
int store_refuse_newer(const Opening *o, long long version);
/* Creates the file, or checks the owner, permissions and file system of an existing one. */
int store_file_prepare(const Opening *o) MUST_CHECK;
int store_file_refuse(const Opening *o, int error, const char *why);
/* Syncs the folder that contains `path`, so that a new name survives a power cut. */
int store_folder_sync(const char *path) MUST_CHECK;
/* Points to statfs(2), unless a test replaces it. */
struct statfs;
extern int (*store_statfs)(const char *path, struct statfs *ret);
