/* Opening, migrating, checkpointing and closing. */
#include "sqlite.h"

#include <errno.h>
#include <stdlib.h>

#include "base/beside.h"

/* Before the first access: a page size is for ever. Nobody ever trusts what the file says about itself. EXTRA is FULL
 * (an alert may leave only after its case is on the disk) and syncs the folder when the journal of a new file is
 * removed: one that came back after a power cut would undo all that was written since. An erased answer leaves no bytes
 * behind (secure_delete, and sqlite_wipe.c). */
static const char SETTINGS[] = "PRAGMA page_size = 8192;"
                               "PRAGMA cache_size = -8192;"
                               "PRAGMA synchronous = EXTRA;"
                               "PRAGMA foreign_keys = ON;"
                               "PRAGMA trusted_schema = OFF;"
                               "PRAGMA cell_size_check = ON;"
                               "PRAGMA mmap_size = 0;"
                               "PRAGMA temp_store = MEMORY;"
                               "PRAGMA secure_delete = ON;"
                               "PRAGMA journal_size_limit = 67108864;";
static const char READER_SETTINGS[] = "PRAGMA query_only = ON;"
                                      "PRAGMA cache_size = -2048;"
                                      "PRAGMA trusted_schema = OFF;"
                                      "PRAGMA cell_size_check = ON;"
                                      "PRAGMA mmap_size = 0;"
                                      "PRAGMA temp_store = MEMORY;"
                                      "PRAGMA busy_timeout = 1000;";

/* ---- words for an administrator --------------------------------------------------------------------------------- */

static int refuse_busy(const Opening *o)
{
        *o->message = arena_textf(o->arena,
                                  "could not take the store \"%s\": another process has it open. Stop the other "
                                  "closedloopd, or give this one a store of its own",
                                  o->path);
        return -EBUSY;
}

static int refuse_damaged(const Opening *o, const char *why)
{
        *o->message = arena_textf(o->arena, "cannot use the store \"%s\": %s. " STORE_WAY_OUT, o->path, why);
        return -EUCLEAN;
}

int store_refuse_newer(const Opening *o, long long version)
{
        *o->message = arena_textf(o->arena,
                                  "cannot use the store \"%s\": its schema has version %lld, this closedloopd knows "
                                  "versions up to %d. Install the newer closedloopd again, or restore a backup "
                                  "made before the upgrade",
                                  o->path, version, schema_version);
        return -EPROTO;
}

static int refuse_code(const Opening *o, int code)
{
        int error = store_failed(o->store, code);
        if (error == -EBUSY)
                return refuse_busy(o);
        if (error == -EUCLEAN)
                return refuse_damaged(o, o->store->error);
        return store_file_refuse(o, error, o->store->error);
}

/* ---- the connection --------------------------------------------------------------------------------------------- */

/* For the whole process, before the first connection. One thread at a time uses a connection, nobody asks for memory
 * statistics, and a path is a path, also if it begins with "file:".
 * With "unix-excl" the process takes the file for itself, once and until it ends: that keeps a second daemon, and a
 * stray sqlite3, out. Its own connections find each other in memory, without a call to the system. */
void store_library_configure(void)
{
        static bool is_configured;
        if (is_configured)
                return;
        is_configured = true;
        (void)sqlite3_shutdown(); /* nothing can be set while it runs: a test may have used it before */
        must(sqlite3_config(SQLITE_CONFIG_MULTITHREAD) == SQLITE_OK);
        must(sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 0) == SQLITE_OK);
        must(sqlite3_config(SQLITE_CONFIG_URI, 0) == SQLITE_OK);
        must(sqlite3_vfs_register(sqlite3_vfs_find("unix-excl"), 1) == SQLITE_OK);
}

int sql_ask(sqlite3 *db, const char *sql, Arena *arena, Text *ret)
{
        sqlite3_stmt *s = NULL;
        int code = sqlite3_prepare_v2(db, sql, -1, &s, NULL);
        if (code == SQLITE_OK)
                code = sqlite3_step(s);
        *ret = code == SQLITE_ROW ? arena_text(arena, text_from((const char *)sqlite3_column_text(s, 0))) : TEXT_NONE;
        (void)sqlite3_finalize(s);
        return code == SQLITE_ROW || code == SQLITE_DONE ? SQLITE_OK : code;
}

static int ask_number(const Opening *o, const char *sql, int64_t *ret)
{
        Text text;
        int code = sql_ask(o->store->db, sql, o->arena, &text);
        if (code != SQLITE_OK)
                return refuse_code(o, code);
        must(text_integer(text, ret));
        return 0;
}

static int run_sql(const Opening *o, const char *sql)
{
        int code = sqlite3_exec(o->store->db, sql, NULL, NULL, NULL);
        return code == SQLITE_OK ? 0 : refuse_code(o, code);
}

static int log_note(void *userdata, sqlite3 *db UNUSED, const char *name UNUSED, int frames)
{
        Store *store = userdata;
        if (frames <= store->log_copied) /* it has begun anew */
                store->log_copied = 0;
        store->log_frames = frames - store->log_copied;
        changes_committed(store);
        return SQLITE_OK;
}

static int connection_open(const char *path, sqlite3 **db)
{
        store_library_configure();
        int code = sqlite3_open_v2(path, db, SQLITE_OPEN_READWRITE | SQLITE_OPEN_NOMUTEX | SQLITE_OPEN_EXRESCODE, NULL);
        (void)sqlite3_db_config(*db, SQLITE_DBCONFIG_DEFENSIVE, 1, NULL);
        (void)sqlite3_db_config(*db, SQLITE_DBCONFIG_DQS_DDL, 0, NULL);
        (void)sqlite3_db_config(*db, SQLITE_DBCONFIG_DQS_DML, 0, NULL);
        return code;
}

static int connect_file(const Opening *o)
{
        int code = connection_open(o->path, &o->store->db);
        int r = code == SQLITE_OK ? run_sql(o, SETTINGS) : refuse_code(o, code);
        if (r >= 0)
                r = run_sql(o, "PRAGMA journal_mode = WAL"); /* the first access: here it shows what the file is */
        if (r < 0)
                return r;
        changes_watch(o->store);
        (void)sqlite3_wal_hook(o->store->db, log_note, o->store);
        code = blanking_start(o->store);
        return code == SQLITE_OK ? 0 : refuse_code(o, code);
}

/* ---- the schema ------------------------------------------------------------------------------------------------- */

/* The columns that later statements add to this table, each behind a comma. */
static void put_later_columns(Buffer *b, Text table, Text later)
{
        const Text head = arena_join(b->arena, TEXT("ALTER TABLE "), table, TEXT(" ADD COLUMN"));
        for (Text sql; text_split(&later, ';', &sql);)
                if (text_starts(text_trim(sql), head))
                        buffer_putf(b, "," TEXT_F, TEXT_ARG(text_from_offset(text_trim(sql), head.len)));
}

/* For each column that is added SQLite reads all of the schema again, which is most of a first start. A new store's tables
 * have theirs from the beginning. */
static Text migrations_folded(Text all, Arena *arena)
{
        const Text create = TEXT("CREATE TABLE ");
        Buffer b = buffer_in(arena);
        for (Text sql; text_split(&all, ';', &sql);) {
                sql = arena_text(arena, text_trim(sql));
                if (sql.len == 0 || sql_is_about_old_rows(sql) || strstr(sql.data, " ADD COLUMN "))
                        continue;
                if (text_starts(sql, create)) {
                        const char *key = strstr(sql.data, ", PRIMARY KEY ("),
                                   *end = key ? key : strrchr(sql.data, ')');
                        buffer_put(&b, (Text){ sql.data, (size_t)(end - sql.data) });
                        put_later_columns(&b, (Text){ sql.data + create.len, strcspn(sql.data + create.len, " ") },
                                          all);
                        sql = text_from(end);
                }
                buffer_putf(&b, TEXT_F ";", TEXT_ARG(sql));
        }
        return buffer_text(&b);
}

static int migrate_from(const Opening *o, int64_t version)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1 << 16);
        Buffer b = buffer_in(arena);
        for (int64_t next = version; next < schema_version; next++)
                buffer_put(&b, sql_in(DIALECT_SQLITE, schema_migrations[next], arena));
        buffer_putf(&b, "PRAGMA user_version = %d; PRAGMA application_id = %d", schema_version, STORE_APPLICATION_ID);
        return run_sql(o, version == 0 ? migrations_folded(buffer_text(&b), arena).data : buffer_text(&b).data);
}

static int schema_check(const Opening *o, int64_t *ret_version)
{
        int64_t id, tables, version;
        int r = ask_number(o, "PRAGMA application_id", &id);
        if (r >= 0)
                r = ask_number(o, "SELECT count(*) FROM sqlite_schema", &tables);
        if (r >= 0)
                r = ask_number(o, "PRAGMA user_version", &version);
        if (r < 0)
                return r;
        if (id != STORE_APPLICATION_ID && (id != 0 || tables > 0 || version != 0))
                return refuse_damaged(o, "it is a database of another program");
        if (version > schema_version)
                return store_refuse_newer(o, version);
        *ret_version = version;
        return 0;
}

/* The views say what this program writes, so they always follow it: no migration is needed to change one. */
static int views_refresh(const Opening *o)
{
        int r = 0;
        for (const Table *t = store_tables; t->name && r >= 0; t++) {
                if (!t->view)
                        continue;
                Text sql = view_sql(t, o->arena), there;
                Text query = arena_textf(o->arena, "SELECT sql FROM sqlite_schema WHERE type = 'view' AND name = '%s'",
                                         t->view);
                int code = sql_ask(o->store->db, query.data, o->arena, &there);
                if (code != SQLITE_OK)
                        r = refuse_code(o, code);
                else if (!text_equal(there, sql))
                        r = run_sql(o, arena_textf(o->arena, "DROP VIEW IF EXISTS %s; %s", t->view, sql.data).data);
        }
        return r;
}

/* All or nothing: a store whose upgrade failed is as it was, and the program that wrote it can go on with it. */
static int schema_refresh(const Opening *o)
{
        int64_t version = 0;
        int r = run_sql(o, "BEGIN IMMEDIATE");
        if (r >= 0)
                r = schema_check(o, &version);
        if (r >= 0 && version < schema_version)
                r = migrate_from(o, version);
        if (r >= 0)
                r = views_refresh(o);
        if (r >= 0)
                r = run_sql(o, "COMMIT");
        if (r < 0 && !sqlite3_get_autocommit(o->store->db))
                (void)sqlite3_exec(o->store->db, "ROLLBACK", NULL, NULL, NULL);
        return r;
}

/* ---- open and close --------------------------------------------------------------------------------------------- */

/* What an unclean stop has left in the log may never have reached the disk, although it can be read: nothing is sent on
 * its word before it is written again, and synced. A full disk is the turns' matter. */
static int log_settle(const Opening *o)
{
        int r = log_to_file(o->store);
        return r == -ENOSPC || r >= 0 ? 0
               : r == -EUCLEAN        ? refuse_damaged(o, o->store->error)
                                      : store_file_refuse(o, r, o->store->error);
}

static int store_start(const Opening *o)
{
        int r = store_file_prepare(o);
        if (r >= 0)
                r = connect_file(o);
        if (r >= 0)
                r = schema_refresh(o);
        if (r >= 0)
                r = log_settle(o);
        if (r < 0)
                return r;
        gathering_start(o->store);
        r = store_prepare(o->store);
        if (r >= 0)
                r = figures_load(o->store);
        return r == -EIO ? store_file_refuse(o, r, o->store->error) : r < 0 ? refuse_damaged(o, o->store->error) : 0;
}

int store_open(const char *path, Arena *arena, Store **ret, Text *reterr_message)
{
        CLEANUP(store_freep) Store *store = store_new(&sqlite_driver, NULL);
        Opening o = { .path = path, .arena = arena, .message = reterr_message, .store = store };
        int r = store_start(&o);
        if (r < 0)
                return r;
        *ret = steal(store);
        return 0;
}

static int reader_pause(void *userdata UNUSED)
{
        give_way();
        return 0;
}

/* Not opened as read-only: SQLite would lock the file apart then, and let go of what the process holds. What it must
 * not do is bring the log into the file: in versions before 3.51.3 two who do so can lose what was committed. */
static int reader_open(const Store *store, sqlite3 **db)
{
        int code = connection_open(store_path(store), db);
        (void)sqlite3_db_config(*db, SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 1, NULL);
        if (code == SQLITE_OK)
                sqlite3_progress_handler(*db, 2000, reader_pause, NULL); /* steps of its machine: some 50 cases */
        return code == SQLITE_OK ? sqlite3_exec(*db, READER_SETTINGS, NULL, NULL, NULL) : code;
}

int sqlite_open_reader(const Store *store, Store *reader)
{
        int code = reader_open(store, &reader->db);
        if (code == SQLITE_OK)
                code = reader_open(store, &reader->copied);
        return code == SQLITE_OK ? store_prepare(reader) : store_failed(reader, code);
}
