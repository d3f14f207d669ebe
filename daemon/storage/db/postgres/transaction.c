/* Turns take turns: a writer locks the one row of `turn`, and has the store to itself until it commits.
 *
 * Each commit writes its ticket into its writer's row. Whoever has the lock again knows that their last transaction is
 * over, and reads there whether it was committed. The offsets would tell that of answers only, not of acts; a transaction's
 * own number may be given out again after a crash. */
#include "db/postgres.h"

#include <errno.h>
#include <poll.h>
#include <sys/random.h>

#include "base/clock.h"

enum {
        LOCK_TRIES_MAX = 12, /* each waits a sixth of pgsql_stall */
        DOUBT_US = 1000000,  /* so long a commit tries to find out what has become of it */
        DOUBT_PAUSE_MS = 50,
        READER_TRIES_MAX = 4, /* servers that a reader tries, before it pauses for DOUBT_US */
};

const char pgsql_turn_tables[] =
        "CREATE TABLE IF NOT EXISTS turn (one bigint PRIMARY KEY CHECK (one = 1), number bigint NOT NULL, "
        "last_event bigint NOT NULL, schema_version bigint NOT NULL, views_hash bigint NOT NULL) "
        "WITH (vacuum_truncate = off);"
        "CREATE TABLE IF NOT EXISTS turn_writer (writer bigint PRIMARY KEY, ticket bigint NOT NULL, "
        "at timestamptz NOT NULL) WITH (fillfactor = 50, vacuum_truncate = off);"
        "INSERT INTO turn SELECT 1, 0, 0, 0, 0 WHERE NOT EXISTS (SELECT FROM turn);";

/* Not in the statement that locks: that sees other tables, and the clock, as they were before it had to wait. */
static const char LOOK[] = "SELECT number, (extract(epoch FROM clock_timestamp()) * 1000000)::bigint, last_event, "
                           "(SELECT ticket FROM turn_writer WHERE writer = $1), "
                           "current_setting('synchronous_commit') = 'off' FROM turn";
enum {
        LOOK_NUMBER,
        LOOK_NOW,
        LOOK_LAST_EVENT,
        LOOK_TICKET,
        LOOK_IS_UNSAFE
};

static const char PASS[] =
        "WITH passed AS (UPDATE turn SET number = number + 1, last_event = greatest(last_event, $3)) "
        "INSERT INTO turn_writer VALUES ($1, $2, now()) "
        "ON CONFLICT (writer) DO UPDATE SET ticket = excluded.ticket, at = excluded.at";
static const char WRITERS_TRIM[] = "DELETE FROM turn_writer WHERE at < now() - interval '400 days'";

/* The server's own timeout does not run in the middle of a pipeline, nor while it cannot get rid of its answers. */
static const char CUT_OFF[] =
        "SELECT wait_event = 'SyncRep', CASE WHEN wait_event_type = 'Client' THEN pg_terminate_backend(pid) END "
        "FROM pg_stat_activity WHERE backend_xid = (SELECT xmax FROM turn) AND usename = current_user "
        "AND state_change < clock_timestamp() - $1 * interval '1 us'";

static const char AWAITS_STANDBY[] = "commits are waiting for PostgreSQL's synchronous standby (start it, or change "
                                     "synchronous_standby_names)";
static const char BEHIND[] = "the PostgreSQL server that handles queries does not have this instance's last commit";

void pgsql_turn_init(Pgsql *pg)
{
        pg->lock = (Query){ "TURN_LOCK", PGSQL_LOCK };
        pg->look = (Query){ "TURN_LOOK", LOOK };
        pg->pass = (Query){ "TURN_PASS", PASS };
        must(getrandom(&pg->writer, sizeof(pg->writer), 0) == sizeof(pg->writer));
}

static int look_take(Db *db, PGresult **ret_look, DbSnapshot *ret)
{
        Pgsql *pg = db->pgsql;
        int r = pgsql_read(db, &pg->look, VALUES(V_INTEGER((pg->origin ?: pg)->writer)), ret_look);
        if (r < 0)
                return r;
        if (PQntuples(*ret_look) != 1)
                return db_refuse(db, -ENOTSUP, "the row in table \"turn\" is missing");
        if (!db->is_reader && pgsql_integer(*ret_look, 0, LOOK_IS_UNSAFE)) {
                pgsql_disconnect(pg); /* what is set for a role counts from its next session on */
                return db_refuse(db, -ENOTSUP,
                                 "synchronous_commit is off, so PostgreSQL may forget a case whose alert has left. "
                                 "Turn it on: ALTER ROLE ... SET synchronous_commit = on");
        }
        ret->number = pgsql_integer(*ret_look, 0, LOOK_NUMBER);
        ret->now.us = pgsql_integer(*ret_look, 0, LOOK_NOW);
        ret->others_wrote = ret->number != pg->seen || pg->seen_on != pg->connections;
        return 0;
}

int pgsql_peek(Db *db, DbSnapshot *ret)
{
        CLEANUP(pgsql_result_freep) PGresult *look = NULL;
        return look_take(db, &look, ret);
}

/* What this process has in hand speaks of rows that are gone, and whose numbers will be given to others. */
static int ticket_check(Db *db, int64_t ticket)
{
        Pgsql *pg = db->pgsql;
        if (ticket < pg->ticket_committed) {
                (void)db_refuse(
                        db, -EIO,
                        "PostgreSQL has lost committed data: an asynchronous standby has taken over, or a backup "
                        "was restored. The missing responses are read from Kafka again at the next start");
                db_leave(db, -EIO);
                return -EIO;
        }
        if (ticket > pg->ticket_committed) {
                Tickets *found = &db->committed_after_all;
                found->items = arena_grow(pg->memory, found->items, found->count, &found->capacity, sizeof(int64_t));
                found->items[found->count++] = ticket;
                pg->ticket_committed = ticket;
        }
        return 0;
}

/* One round trip. The cached row is read too, in case others have changed it. */
static int turn_take(Db *db)
{
        Pgsql *pg = db->pgsql;
        const Driver *d = db->driver;
        CLEANUP(pgsql_result_freep) PGresult *look = NULL;
        pgsql_send(db, (PgsqlRequest){ &pg->lock }, NULL);
        if (db->asks_first)
                db->asks_first(db->asker);
        pgsql_sets_send(db);
        Cursor *cached = d->ask(db, db->cache_load, NULL, false);
        int r = look_take(db, &look, &db->snapshot);
        if (r >= 0)
                r = ticket_check(db, pgsql_integer(look, 0, LOOK_TICKET));
        if (r >= 0 && db->snapshot.others_wrote && (r = d->step(db, cached)) > 0) {
                r = row_read(db, cached, statement_table(db, db->cache_load), NULL, db->cache);
                db->sequence = pgsql_integer(look, 0, LOOK_LAST_EVENT);
        }
        d->done(db, cached);
        return r;
}

/* What a reader asks may take long; this does not, so a silent network shows soon.
 * -ESTALE: this server lacks the writer's last commit. A former primary keeps answering after a switchover. */
static int moment_take(Db *reader)
{
        Pgsql *pg = reader->pgsql;
        CLEANUP(pgsql_result_freep) PGresult *look = NULL;
        const int64_t committed = pg->origin->ticket_committed;
        pg->patience.us = 2 * pgsql_stall.us;
        const int r = look_take(reader, &look, &reader->snapshot);
        pg->patience = pgsql_patience(reader);
        return r >= 0 && pgsql_integer(look, 0, LOOK_TICKET) < committed ? -ESTALE : r;
}

static int reader_begin(Db *reader)
{
        Pgsql *pg = reader->pgsql;
        for (int i = 0; i < READER_TRIES_MAX; i++) {
                pgsql_start(reader, false);
                const int r = moment_take(reader);
                if (r < 0)
                        pgsql_rollback(reader);
                if (r != -ESTALE)
                        return r;
                pgsql_leave_server(pg);
        }
        /* Until then every query fails with these words, also outside a transaction. */
        pg->again_at.us = clock_mono().us + DOUBT_US;
        memcpy(pg->words, BEHIND, sizeof(BEHIND));
        return db_refuse(reader, -ENOTCONN, "%s", BEHIND);
}

bool pgsql_make_way(Db *db)
{
        Pgsql *pg = db->pgsql;
        CLEANUP(pgsql_result_freep) PGresult *holder = NULL;
        if (strcmp(pg->code, "55P03") != 0)
                return false;
        pg->code[0] = '\0';
        const int r = pgsql_read(db, &(Query){ .sql = CUT_OFF }, VALUES(V_INTEGER(pgsql_stall.us)), &holder);
        pg->awaits_standby = PQntuples(holder) > 0 && pgsql_integer(holder, 0, 0);
        if (pg->awaits_standby)
                (void)db_refuse(db, -ENOTCONN, "%s", AWAITS_STANDBY);
        return r != -ENOTCONN && !pg->awaits_standby;
}

void pgsql_rollback(Db *db)
{
        pgsql_sets_drop(db->pgsql);
        pgsql_end(db);
}

int pgsql_begin(Db *db)
{
        if (db->is_reader)
                return reader_begin(db);
        db->doubt = 0;
        db->pgsql->awaits_standby = false;
        for (int i = 0; i < LOCK_TRIES_MAX; i++) {
                pgsql_start(db, true);
                int r = turn_take(db);
                if (r >= 0)
                        return 0;
                pgsql_rollback(db);
                ahead_end(db);
                if (!pgsql_make_way(db))
                        return r;
        }
        return db_refuse(db, -ENOTCONN,
                         "another PostgreSQL session holds a lock on table \"turn\"; pg_stat_activity shows what it "
                         "is waiting for");
}

/* The answer to COMMIT did not come. */
static int doubt_resolve(Db *db, int64_t ticket)
{
        const MonoTime since = clock_mono();
        int r;
        while ((r = pgsql_begin(db)) == -ENOTCONN && mono_since(clock_mono(), since).us < DOUBT_US)
                (void)poll(NULL, 0, DOUBT_PAUSE_MS);
        pgsql_end(db);
        if (r >= 0)
                return db_was_committed(db, ticket) ? 0 : db_refuse(db, -ENOTCONN, "PostgreSQL did not commit the "
                                                                                   "transaction");
        db->doubt = ticket;
        return r == -EIO ? r
                         : db_refuse(db, -ENOTCONN, "%s: it is not known yet whether this was recorded",
                                     db->pgsql->awaits_standby ? AWAITS_STANDBY
                                                               : "the connection to PostgreSQL was lost during the "
                                                                 "commit");
}

static int written_commit(Db *db)
{
        Pgsql *pg = db->pgsql;
        const int64_t ticket = ++pg->tickets;
        CLEANUP(pgsql_result_freep) PGresult *passed = NULL;
        if (pg->ticket_committed == 0)
                pgsql_say(db, WRITERS_TRIM, NULL, NULL);
        pgsql_send(db, (PgsqlRequest){ &pg->pass, &passed },
                   VALUES(V_INTEGER(pg->writer), V_INTEGER(ticket), V_INTEGER(db->sequence)));
        int r = pg->error < 0 ? pgsql_wait(db) : 0;
        if (r < 0)
                return r;
        pgsql_say(db, "COMMIT", NULL, NULL);
        r = pgsql_wait(db);
        if (r < 0 && !passed && pg->code[0] &&
            strncmp(pg->code, "08", 2) != 0) /* refused before, and not by a pooler */
                return r;
        pgsql_end(db);
        if (r < 0)
                return doubt_resolve(db, ticket);
        pg->ticket_committed = ticket;
        pg->patience = pgsql_patience(db);
        return 0;
}

/* A turn that has written nothing is no news to the others, and waits for no disk. */
int pgsql_commit(Db *db)
{
        Pgsql *pg = db->pgsql;
        const int64_t number = db->snapshot.number + pg->has_written, connection = pg->connections;
        pgsql_sets_send(db);
        int r = pg->has_written ? written_commit(db) : pgsql_wait(db);
        pgsql_end(db);
        if (r >= 0) {
                pg->seen = number;
                pg->seen_on = connection;
        }
        return r;
}
