/* Opening and migrating. Where there is nothing to migrate, no right to do so is needed. */
#include "db/postgres.h"
#include "store/schema.h"

#include <errno.h>

enum { MIGRATION_TRIES_MAX = 12 };

#define MAY_MIGRATE                                                                                        \
        "coalesce((SELECT pg_has_role(relowner, 'USAGE') FROM pg_class WHERE oid = to_regclass('turn')), " \
        "has_schema_privilege(current_schema, 'CREATE'))"

/* What a superuser made in their own name would lack the owner's default privileges. */
#define AS_THE_OWNER                                                            \
        "SELECT set_config('search_path', quote_ident(current_schema), true), " \
        "set_config('role', pg_get_userbyid(relowner), true) FROM pg_class WHERE oid = to_regclass('turn')"

static int64_t views_hash(Arena *arena)
{
        return (int64_t)text_hash(pgsql_views(arena));
}

/* 1: tables and views are those of this program. */
static int schema_look(const Opening *o, int64_t *ret_version)
{
        CLEANUP(pgsql_result_freep) PGresult *row = NULL;
        int r = pgsql_read(o->store->db, &(Query){ .sql = "SELECT max(schema_version), max(views_hash) FROM turn" },
                           NULL, &row);
        if (r < 0)
                return r;
        *ret_version = pgsql_integer(row, 0, 0);
        if (*ret_version > schema_version)
                return store_refuse_newer(o, *ret_version);
        return *ret_version == schema_version && pgsql_integer(row, 0, 1) == views_hash(o->arena);
}

/* A pipeline takes one statement at a time. */
static void script_say(const Opening *o, Text script)
{
        pgsql_say(o->store->db,
                  arena_textf(o->arena, "DO $script$ BEGIN " TEXT_F " END $script$", TEXT_ARG(script)).data, NULL,
                  NULL);
}

/* Releases with different schemas never run together, because the older one rejects stored values that it does not know.
 * Fails like an unreachable database, so that the daemon waits and tries again. */
static int older_instances_check(const Opening *o)
{
        static const char SQL[] = "SELECT name, version FROM instance "
                                  "WHERE expires_at > extract(epoch FROM now()) * 1000000 ORDER BY name";
        CLEANUP(pgsql_result_freep) PGresult *running = NULL;
        const int r = pgsql_read(o->store->db, &(Query){ .sql = SQL }, NULL, &running);
        if (r < 0 || PQntuples(running) == 0)
                return MIN_OF(r, 0);
        return db_refuse(o->store->db, -ENOTCONN,
                         "instance \"%s\" still runs release %s, which cannot share the database with this release. "
                         "Stop all older instances first",
                         PQgetvalue(running, 0, 0), PQgetvalue(running, 0, 1));
}

/* All or nothing, and as a turn. The advisory lock is for those who start together, when there is no row to lock yet. */
static int migrate(const Opening *o)
{
        Store *store = o->store;
        int64_t version = 0;
        pgsql_start(store->db, true);
        pgsql_say(store->db, PGSQL_NO_TIMEOUTS, NULL, NULL);
        pgsql_say(store->db, "SELECT pg_advisory_xact_lock(hashtext('closedloopd ' || current_schema()))", NULL, NULL);
        script_say(o, text_from(pgsql_turn_tables));
        pgsql_say(store->db, PGSQL_LOCK, NULL, NULL);
        int r = schema_look(o, &version);
        if (r == 0 && version > 0 && version < schema_version)
                r = older_instances_check(o);
        if (r != 0)
                return r;
        store->db->pgsql->patience = SPAN_HOUR; /* an index of a large table */
        script_say(o, pgsql_views_drop(o->arena));
        pgsql_say(store->db, AS_THE_OWNER, NULL, NULL);
        /* autovacuum gives a table up only to somebody who has waited for deadlock_timeout, a second */
        pgsql_say(store->db, "SET LOCAL lock_timeout = '2s'", NULL, NULL);
        while (version < schema_version)
                script_say(o, pgsql_migration((int)++version, o->arena));
        script_say(o, pgsql_views(o->arena));
        pgsql_say(store->db, "UPDATE turn SET number = number + 1, schema_version = $1, views_hash = $2",
                  VALUES(V_INTEGER(version), V_INTEGER(views_hash(o->arena))), NULL);
        pgsql_say(store->db, "COMMIT", NULL, NULL);
        r = pgsql_wait(store->db);
        store->db->pgsql->patience = pgsql_patience(store->db);
        return r;
}

/* 1: there is nothing to migrate; 0: there is, and this role may. */
static int schema_check(const Opening *o)
{
        CLEANUP(pgsql_result_freep) PGresult *is_there = NULL;
        int64_t version;
        int r = pgsql_read(o->store->db, &(Query){ .sql = "SELECT to_regclass('turn') IS NOT NULL, " MAY_MIGRATE },
                           NULL, &is_there);
        if (r >= 0 && pgsql_integer(is_there, 0, 0))
                r = schema_look(o, &version);
        if (r != 0 || pgsql_integer(is_there, 0, 1))
                return r;
        return db_refuse(o->store->db, -EPERM,
                         "its tables must be created or upgraded, but this role lacks permission. Run this as their "
                         "owner: "
                         "closedloopctl migrate-store --tables --postgresql \"... user=OWNER\"");
}

static int schema_refresh(const Opening *o)
{
        int r = schema_check(o);
        if (r != 0)
                return r;
        for (int i = 0; i < MIGRATION_TRIES_MAX; i++) {
                r = migrate(o);
                pgsql_end(o->store->db);
                if (r >= 0 || !pgsql_make_way(o->store->db))
                        return r;
        }
        return db_refuse(o->store->db, -ENOTCONN, "another PostgreSQL session holds a lock that the schema upgrade "
                                                  "needs");
}

/* libpq would quote what it cannot read, which may be half of a password. */
static int conninfo_check(Store *store, const char *conninfo)
{
        PQconninfoOption *options = PQconninfoParse(conninfo, NULL);
        if (!options)
                return db_refuse(store->db, -ENOTSUP, "the connection string is invalid");
        PQconninfoFree(options);
        return 0;
}

int store_open_postgres(const StoreLogin *login, Arena *arena, Store **ret, Text *reterr_message)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(1 << 16);
        CLEANUP(store_freep) Store *store = store_new(&pgsql_driver, NULL);
        Text newer = TEXT_NONE;
        pgsql_attach(store->db, login->conninfo, login->password);
        store->db->pgsql->password_file = arena_text(store->db->pgsql->memory, text_from(login->password_file)).data;
        int r = conninfo_check(store, login->conninfo);
        if (r >= 0)
                r = schema_refresh(&(Opening){ "PostgreSQL", scratch, &newer, store });
        if (r >= 0)
                r = pgsql_peek(store->db, &store->db->snapshot);
        if (r >= 0)
                r = counters_load(store);
        if (r >= 0)
                r = store_backfill(store);
        if (r < 0) {
                *reterr_message =
                        newer.data ? arena_text(arena, newer)
                                   : arena_textf(arena, "%s the database: %s",
                                                 r == -ENOTCONN ? "could not open" : "cannot use", store->db->error);
                return r;
        }
        *ret = steal(store);
        return 0;
}

int store_open_shared(const char *conninfo, const char *password, Arena *arena, Store **ret, Text *reterr_message)
{
        return store_open_postgres(&(StoreLogin){ conninfo, password }, arena, ret, reterr_message);
}

int store_look_shared(const char *conninfo, const char *password, Arena *arena, Text *ret_message)
{
        CLEANUP(store_freep) Store *store = store_new(&pgsql_driver, NULL);
        Text newer = TEXT_NONE;
        pgsql_attach(store->db, conninfo, password);
        int r = conninfo_check(store, conninfo);
        if (r >= 0)
                r = schema_check(&(Opening){ "PostgreSQL", arena, &newer, store });
        int error = r > 0 ? pgsql_peek(store->db, &store->db->snapshot) : r;
        *ret_message = newer.data ? newer : arena_text(arena, text_from(store->db->error));
        return error < 0 ? error : r;
}
