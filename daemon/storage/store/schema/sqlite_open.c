/* Opens a SQLite store and migrates its schema. */
#include "db/sqlite.h"
#include "store/schema.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/clock.h"
#include "base/notice.h"

/* ---- words for an administrator --------------------------------------------------------------------------------- */

static int refuse_busy(const Opening *o)
{
        *o->message = arena_textf(o->arena,
                                  "could not lock the database \"%s\": another process has it open. Stop the other "
                                  "closedloopd, or give this one its own database",
                                  o->path);
        return -EBUSY;
}

static int refuse_damaged(const Opening *o, const char *why)
{
        *o->message = arena_textf(o->arena, "cannot use the database \"%s\": %s. " STORE_WAY_OUT, o->path, why);
        return -EUCLEAN;
}

static int refuse_code(const Opening *o, int code)
{
        int error = sqlite_failed(o->store->db, code);
        if (error == -EBUSY)
                return refuse_busy(o);
        if (error == -EUCLEAN)
                return refuse_damaged(o, o->store->db->error);
        return store_file_refuse(o, error, o->store->db->error);
}

/* ---- the connection --------------------------------------------------------------------------------------------- */

static int ask_number(const Opening *o, const char *sql, int64_t *ret)
{
        Text text;
        int code = sql_ask(o->store->db->sqlite->handle, sql, o->arena, &text);
        if (code != SQLITE_OK)
                return refuse_code(o, code);
        must(text_integer(text, ret));
        return 0;
}

static int run_sql(const Opening *o, const char *sql)
{
        int code = sqlite3_exec(o->store->db->sqlite->handle, sql, NULL, NULL, NULL);
        return code == SQLITE_OK ? 0 : refuse_code(o, code);
}

static int connect_file(const Opening *o)
{
        const int code = sqlite_connect(o->store->db, o->path);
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
                return refuse_damaged(o, "it belongs to another program");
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
                int code = sql_ask(o->store->db->sqlite->handle, query.data, o->arena, &there);
                if (code != SQLITE_OK)
                        r = refuse_code(o, code);
                else if (!text_equal(there, sql))
                        r = run_sql(o, arena_textf(o->arena, "DROP VIEW IF EXISTS %s; %s", t->view, sql.data).data);
        }
        return r;
}

/* The copy expires by its modification time. That is never earlier than the database's, in case the clock is behind. */
static void backup_set_time(const Opening *o, int fd)
{
        struct stat database;
        struct timespec made_at = { .tv_sec = clock_wall().us / SPAN_SECOND.us };
        if (stat(o->path, &database) == 0)
                made_at.tv_sec = MAX_OF(made_at.tv_sec, database.st_mtim.tv_sec);
        (void)futimens(fd, (struct timespec[]){ made_at, made_at });
}

/* The previous release cannot open a migrated store, so this copy is the way back. */
static int backup_before_upgrade(const Opening *o, int64_t version)
{
        const char *file = arena_textf(o->arena, "%s.schema-%lld.bak", o->path, (long long)version).data;
        const char *part = arena_textf(o->arena, "%s.part", file).data, *why = NULL;
        (void)unlink(part);
        const int fd = open(part, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
        int r = fd < 0 ? -errno : 0;
        if (fd >= 0) {
                char *sql = sqlite3_mprintf("VACUUM INTO %Q", part);
                const int code = sql ? sqlite3_exec(o->store->db->sqlite->handle, sql, NULL, NULL, NULL) : SQLITE_NOMEM;
                sqlite3_free(sql);
                if (code != SQLITE_OK) {
                        r = sqlite_failed(o->store->db, code);
                        why = store_error(o->store);
                } else {
                        backup_set_time(o, fd);
                        r = fsync(fd) < 0 || rename(part, file) < 0 ? -errno : store_folder_sync(file);
                }
                (void)close(fd);
        }
        if (r >= 0) {
                notice_log(NOTICE_STORE_BACKED_UP, ABOUT_NOTHING, "\"%s\"", file);
                return 0;
        }
        (void)unlink(part);
        *o->message = arena_textf(o->arena,
                                  "could not back up the database to \"%s\" before upgrading its schema: %s. "
                                  "The database is unchanged; the backup needs as much free space as the database",
                                  file, why ? why : strerror(-r));
        return r;
}

/* All or nothing: a store whose upgrade failed is as it was, and the program that wrote it can go on with it. */
static int schema_refresh(const Opening *o)
{
        int64_t version = 0;
        int r = schema_check(o, &version);
        if (r >= 0 && version > 0 && version < schema_version)
                r = backup_before_upgrade(o, version);
        if (r >= 0)
                r = run_sql(o, "BEGIN IMMEDIATE");
        if (r >= 0 && version < schema_version)
                r = migrate_from(o, version);
        if (r >= 0)
                r = views_refresh(o);
        if (r >= 0)
                r = run_sql(o, "COMMIT");
        if (r < 0 && !sqlite3_get_autocommit(o->store->db->sqlite->handle))
                (void)sqlite3_exec(o->store->db->sqlite->handle, "ROLLBACK", NULL, NULL, NULL);
        return r;
}

/* ---- open and close --------------------------------------------------------------------------------------------- */

/* What an unclean stop has left in the log may never have reached the disk, although it can be read: nothing is sent on
 * its word before it is written again, and synced. A full disk is the turns' matter. */
static int log_settle(const Opening *o)
{
        int r = log_to_file(o->store->db);
        return r == -ENOSPC || r >= 0 ? 0
               : r == -EUCLEAN        ? refuse_damaged(o, o->store->db->error)
                                      : store_file_refuse(o, r, o->store->db->error);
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
        r = sqlite_prepare(o->store->db);
        if (r >= 0)
                r = counters_load(o->store);
        if (r >= 0)
                r = store_backfill(o->store);
        const bool is_of_machine = r == -EIO || r == -ENOSPC || r == -ENOMEM;
        return is_of_machine ? store_file_refuse(o, r, o->store->db->error)
               : r < 0   ? refuse_damaged(o, o->store->db->error)
                         : 0;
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
