/* The connection and its pipeline. Nothing is waited for without a deadline. */
#include "db/postgres.h"

#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>

#include "base/clock.h"
#include "base/encoding.h"
#include "base/notice.h"
#include "files/file.h"

enum {
        PASSWORD_BYTES_MAX = 65536,
        REQUESTS_MAX = 8192,        /* of one round trip */
        LOOK_UP_MS = 100,           /* who waits sees so soon that they are interrupted */
        PAUSE_LEAST_US = 25 * 1000, /* between attempts to connect */
        PAUSE_MOST_US = 800 * 1000,
        PATIENCE_MOST_US = 30 * 1000000, /* half the watchdog's */
};

Span pgsql_stall = { 3 * 1000000 };

/* $1: only for this transaction. */
#define SETTING(name, value) "set_config('" name "', '" value "', $1 = 1), "
#define SETTINGS_FIXED(X) PGSQL_PLANNING(X) X("extra_float_digits", "3") X("client_connection_check_interval", "1s")
static const char SETTINGS[] =
        "SELECT " SETTINGS_FIXED(SETTING) "set_config('idle_in_transaction_session_timeout', $2::text, $1 = 1), "
                                          "set_config('lock_timeout', ($2 / 6)::text, $1 = 1)";

/* ---- errors ------------------------------------------------------------------------------------------------------ */

static void PRINTF_LIKE(3, 4) fail(Pgsql *pg, int error, const char *format, ...)
{
        if (pg->error < 0)
                return;
        va_list args;
        va_start(args, format);
        (void)vsnprintf(pg->words, sizeof(pg->words), format, args);
        va_end(args);
        pg->error = error;
        pg->code[0] = '\0';
}

void pgsql_disconnect(Pgsql *pg)
{
        PQfinish(steal(pg->connection));
        pg->request_count = 0;
}

void pgsql_leave_server(Pgsql *pg)
{
        pgsql_disconnect(pg);
        pg->failed_attempts++;
}

/* Not in libpq's words, which may repeat all that the server has said of a row. */
static void connection_lost(Pgsql *pg)
{
        fail(pg, -ENOTCONN, "the connection to PostgreSQL was lost");
        pgsql_disconnect(pg);
}

/* What is not listed will pass: the server stops, is read-only, has no room, or somebody holds a lock. */
static int code_errno(const char *code)
{
        static const struct {
                const char *start;
                int error;
        } codes[] = { { "23505", -EEXIST }, { "21", -EINVAL },  { "22", -EINVAL },   { "23", -EINVAL },
                      { "2B", -ENOTSUP },   { "3F", -ENOTSUP }, { "42501", -EPERM }, { "42", -ENOTSUP },
                      { "54", -E2BIG },     { "P0", -EINVAL } };
        for (size_t i = 0; i < COUNT_OF(codes); i++)
                if (text_starts(text_from(code), text_from(codes[i].start)))
                        return codes[i].error;
        return -ENOTCONN;
}

/* Values are quoted in the details of an error, and in the first line of those of class 22 and of triggers. */
static void refusal_note(Pgsql *pg, const PGresult *result, const PgsqlRequest *request)
{
        const Query *query = request->query;
        const char *code = PQresultErrorField(result, PG_DIAG_SQLSTATE);
        const char *said = PQresultErrorField(result, PG_DIAG_MESSAGE_PRIMARY);
        if (!code || !said) {
                connection_lost(pg);
                return;
        }
        int error = code_errno(code);
        bool may_quote = strncmp(code, "22", 2) == 0 || code[0] == 'P', is_named = error != -ENOTCONN && query->name;
        if (request->counts_rows && strcmp(code, "22P02") == 0)
                fail(pg, -ESTALE, "a row was changed by another process (at %s)",
                     query->name ? query->name : "an unnamed statement");
        fail(pg, error, "PostgreSQL error: %s (%s%s%s)", may_quote ? "a value was rejected" : said, code,
             is_named ? " at " : "", is_named ? query->name : "");
        (void)snprintf(pg->code, sizeof(pg->code), "%s", code);
        if (strcmp(code, "25006") == 0) /* read-only; a pooler in front of it still tells libpq that it is not */
                pgsql_leave_server(pg);
        else if (error == -ENOTCONN && strcmp(code, "55P03") != 0) /* another host may be the one to write to now */
                pgsql_disconnect(pg);
}

/* ---- answers ----------------------------------------------------------------------------------------------------- */

Span pgsql_patience(const Db *db)
{
        if (!db->is_reader)
                return (Span){ 2 * pgsql_stall.us };
        return (Span){ MAX_OF((int64_t)PATIENCE_MOST_US, db->time_limit.us + SPAN_SECOND.us) };
}

/* It may be a statement that does take long: the next attempt has more time. */
static void patience_end(Pgsql *pg)
{
        fail(pg, -ENOTCONN, "PostgreSQL has not responded for %lld seconds", (long long)pg->patience.us / 1000000);
        pg->patience.us = MIN_OF(2 * pg->patience.us, PATIENCE_MOST_US);
        pgsql_disconnect(pg);
}

/* NULL: the end of a request's results, or of the connection. */
static PGresult *result_await(Pgsql *pg)
{
        int64_t silent_us = 0; /* not by the clock: it goes on while this process is stopped */
        while (pg->connection && PQisBusy(pg->connection)) {
                int unsent = PQflush(pg->connection); /* reads, too */
                if (!PQisBusy(pg->connection))
                        break;
                struct pollfd fd = { PQsocket(pg->connection), unsent > 0 ? POLLIN | POLLOUT : POLLIN };
                int ready = unsent < 0 ? 0 : poll(&fd, 1, LOOK_UP_MS);
                silent_us = ready > 0 ? 0 : silent_us + LOOK_UP_MS * INT64_C(1000);
                if (atomic_load(&pg->is_interrupted)) {
                        fail(pg, -ECANCELED, "interrupted");
                        pgsql_disconnect(pg);
                } else if (unsent < 0 || !PQconsumeInput(pg->connection)) {
                        connection_lost(pg);
                } else if (silent_us >= pg->patience.us) {
                        patience_end(pg);
                }
        }
        return pg->connection ? PQgetResult(pg->connection) : NULL;
}

static void answer_take(Pgsql *pg, const PgsqlRequest *request)
{
        CLEANUP(pgsql_result_freep) PGresult *result = result_await(pg);
        bool is_good = PQresultStatus(result) == PGRES_COMMAND_OK || PQresultStatus(result) == PGRES_TUPLES_OK;
        if (!is_good && request->only_prepares)
                request->query->prepared_on = 0;
        if (!is_good && pg->error == 0)
                refusal_note(pg, result, request);
        if (pg->error == 0 && request->ret_result)
                *request->ret_result = steal(result);
        PQclear(result_await(pg));
}

static void round_trip(Pgsql *pg)
{
        if (pg->request_count == 0)
                return;
        pg->round_trips++;
        if (!PQpipelineSync(pg->connection))
                connection_lost(pg);
        for (size_t i = 0; i < pg->request_count; i++)
                answer_take(pg, &pg->requests[i]);
        pg->request_count = 0;
        CLEANUP(pgsql_result_freep) PGresult *end = result_await(pg);
        if (PQresultStatus(end) != PGRES_PIPELINE_SYNC)
                connection_lost(pg);
}

void pgsql_flush(Pgsql *pg)
{
        if (pg->request_count > 0 && (!PQsendFlushRequest(pg->connection) || PQflush(pg->connection) < 0))
                connection_lost(pg);
}

int pgsql_wait(Db *db)
{
        Pgsql *pg = db->pgsql;
        round_trip(pg);
        int error = pg->error;
        if (!pg->is_open)
                pg->error = 0;
        return error < 0 ? db_refuse(db, error, "%s", pg->words) : 0;
}

/* ---- requests ---------------------------------------------------------------------------------------------------- */

void pgsql_queue(Pgsql *pg, PgsqlRequest request, const Parameters *p)
{
        static Query nameless; /* stands for those that are gone when their answer comes */
        if (pg->request_count + 2 > REQUESTS_MAX)
                round_trip(pg);
        if (pg->error < 0)
                return;
        Query *q = request.query;
        bool is_kept = q->name && !pg->is_pooled, is_sent = true;
        if (is_kept && q->prepared_on != pg->connections) {
                is_sent = PQsendPrepare(pg->connection, q->name, q->sql, p->count, p->types);
                pg->requests[pg->request_count++] = (PgsqlRequest){ q, .only_prepares = true };
                q->prepared_on = pg->connections;
        }
        if (is_sent)
                is_sent = is_kept ? PQsendQueryPrepared(pg->connection, q->name, p->count, p->values, p->lengths,
                                                        p->formats, request.is_binary)
                                  : PQsendQueryParams(pg->connection, q->sql, p->count, p->types, p->values, p->lengths,
                                                      p->formats, request.is_binary);
        request.query = q->name ? q : &nameless;
        pg->requests[pg->request_count++] = request;
        if (!is_sent)
                connection_lost(pg);
}

static void request_queue(Pgsql *pg, PgsqlRequest request, const BoundValue *marks)
{
        Parameters p;
        arena_reset(pg->scratch);
        pgsql_parameters(marks, pg->scratch, &p);
        pgsql_queue(pg, request, &p);
}

/* A reader keeps nobody from their turn, and may think for longer. */
static void settings_queue(Db *db, bool is_local)
{
        Pgsql *pg = db->pgsql;
        const int64_t reader_us = MAX_OF(SPAN_MINUTE.us, is_local ? db->time_limit.us : 0);
        const int64_t idle_us = db->is_reader ? reader_us : pgsql_stall.us;
        request_queue(pg, (PgsqlRequest){ &pg->settings }, VALUES(V_INTEGER(is_local), V_INTEGER(idle_us / 1000)));
}

/* ---- the connection ---------------------------------------------------------------------------------------------- */

static void notice_drop(void *userdata UNUSED, const PGresult *notice UNUSED)
{
}

/* libpq has a line for each host, and guesses under it. */
static void connect_failed(Pgsql *pg)
{
        const Text head = TEXT("connection to server ");
        Buffer b = buffer_in(pg->scratch);
        Text rest = text_from(PQerrorMessage(pg->connection)), line;
        while (text_split(&rest, '\n', &line)) {
                if (line.len == 0 || line.data[0] == '\t')
                        continue;
                buffer_put(&b, b.len > 0 ? TEXT("; ") : TEXT(""));
                buffer_put(&b, text_starts(line, head) ? text_from_offset(line, head.len) : line);
        }
        fail(pg, -ENOTCONN, "could not connect to PostgreSQL: %s", buffer_text(&b).data);
}

/* The list of the connection string, begun further on with each attempt that has failed; NULL: as it is. libpq itself gives
 * up at a host that takes the connection and hangs up, as a proxy or a pooler does whose server is dead. */
static const char *list_rotated(const Pgsql *pg, const char *key)
{
        const char *list = NULL;
        PQconninfoOption *options = PQconninfoParse(pg->conninfo, NULL);
        for (const PQconninfoOption *o = options; o && o->keyword; o++)
                if (strcmp(o->keyword, key) == 0 && o->val && strchr(o->val, ','))
                        list = arena_text(pg->scratch, text_from(o->val)).data;
        PQconninfoFree(options);
        unsigned count = 1;
        for (const char *at = list; at && *at; at++)
                count += *at == ',';
        for (unsigned i = 0; list && i < pg->failed_attempts % count; i++) {
                const int bytes = (int)strcspn(list, ",");
                list = arena_textf(pg->scratch, "%s,%.*s", list + bytes + 1, bytes, list).data;
        }
        return list;
}

/* Managed services rotate passwords, or take a token that expires within minutes. While the file is missing or empty, the
 * password from startup is tried. */
static const char *password_current(const Pgsql *pg)
{
        Text value = TEXT_NONE;
        const int r = pg->password_file ? file_read(pg->scratch, pg->password_file, PASSWORD_BYTES_MAX, &value) : 0;
        if (r < 0)
                notice_debug("PostgreSQL: could not read the password file \"%s\": %s", pg->password_file,
                             strerror(-r));
        if (r >= 0 && value.len > 0) {
                value = arena_text(pg->scratch, text_decode_if_marked(pg->scratch, value));
                value.len = strcspn(value.data, "\r\n");
        }
        return r < 0 || value.len == 0 ? pg->password : arena_text(pg->scratch, value).data;
}

/* The one call that blocks: only so libpq goes on to the next host when one is silent. */
static PGconn *connection_make(const Pgsql *pg)
{
        const char *const options[][2] = {
                { "fallback_application_name", "closedloopd" },
                { "connect_timeout", "2" },
                { "keepalives_idle", "2" },
                { "keepalives_interval", "1" },
                { "keepalives_count", "3" },
                { "dbname", pg->conninfo }, /* may say otherwise than those above */
                { "host", list_rotated(pg, "host") },
                { "hostaddr", list_rotated(pg, "hostaddr") },
                { "port", list_rotated(pg, "port") },
                { "password", password_current(pg) },
                { "target_session_attrs", "read-write" },
                { "client_encoding", "UTF8" },
        };
        const char *keys[COUNT_OF(options) + 1] = { 0 }, *values[COUNT_OF(options) + 1] = { 0 };
        for (size_t i = 0; i < COUNT_OF(options); i++) {
                keys[i] = options[i][0];
                values[i] = options[i][1];
        }
        return PQconnectdbParams(keys, values, 1);
}

/* A pooler greets with a process number of its own making. */
static void session_begin(Db *db)
{
        Pgsql *pg = db->pgsql;
        CLEANUP(pgsql_result_freep) PGresult *process = NULL;
        (void)PQsetNoticeReceiver(pg->connection, notice_drop, NULL);
        request_queue(pg, (PgsqlRequest){ &(Query){ .sql = "SELECT pg_backend_pid()" }, &process }, NULL);
        round_trip(pg);
        pg->is_pooled = pg->error == 0 && pgsql_integer(process, 0, 0) != PQbackendPID(pg->connection);
        if (!pg->is_pooled)
                settings_queue(db, false);
        round_trip(pg);
}

static void connect_again(Db *db)
{
        Pgsql *pg = db->pgsql;
        if (clock_mono().us < pg->again_at.us) {
                pg->error = -ENOTCONN; /* in the words of the last attempt */
                return;
        }
        arena_reset(pg->scratch);
        pg->connection = connection_make(pg);
        pg->connections++;
        if (PQstatus(pg->connection) != CONNECTION_OK || PQsetnonblocking(pg->connection, 1) != 0 ||
            !PQenterPipelineMode(pg->connection))
                connect_failed(pg);
        else if (PQserverVersion(pg->connection) < 140000 ||
                 !text_is(text_from(PQparameterStatus(pg->connection, "server_encoding")), "UTF8"))
                fail(pg, -ENOTSUP, "PostgreSQL 14 or newer and a database with UTF8 encoding are required");
        else
                session_begin(db);
        notice_debug("PostgreSQL: connection attempt %lld to %s:%s as %s: %s", (long long)pg->connections,
                     PQhost(pg->connection) ?: "", PQport(pg->connection) ?: "", PQuser(pg->connection) ?: "",
                     pg->error < 0   ? pg->words
                     : pg->is_pooled ? "connected through a pooler"
                                     : "connected");
        pg->failed_attempts += pg->error < 0;
        pg->pause.us = pg->error == 0 ? 0 : MIN_OF(2 * pg->pause.us + PAUSE_LEAST_US, PAUSE_MOST_US);
        pg->again_at.us = clock_mono().us + pg->pause.us;
        if (pg->error < 0)
                pgsql_disconnect(pg);
}

/* Between transactions. One that the server has closed meanwhile is no reason to fail. */
static void connection_need(Db *db)
{
        Pgsql *pg = db->pgsql;
        struct pollfd fd = { PQsocket(pg->connection), POLLRDHUP };
        if (pg->connection && poll(&fd, 1, 0) > 0)
                pgsql_disconnect(pg);
        if (!pg->connection)
                connect_again(db);
}

void pgsql_send(Db *db, PgsqlRequest request, const BoundValue *marks)
{
        Pgsql *pg = db->pgsql;
        if (!pg->is_open && pg->request_count == 0 && pg->error == 0) {
                connection_need(db);
                if (pg->is_pooled)
                        settings_queue(db, true);
        }
        request_queue(pg, request, marks);
}

void pgsql_say(Db *db, const char *sql, const BoundValue *marks, PGresult **ret_result)
{
        pgsql_send(db, (PgsqlRequest){ &(Query){ .sql = sql }, ret_result }, marks);
}

int pgsql_read(Db *db, Query *query, const BoundValue *marks, PGresult **ret)
{
        pgsql_send(db, (PgsqlRequest){ query, ret }, marks);
        return pgsql_wait(db);
}

void pgsql_start(Db *db, bool writes)
{
        Pgsql *pg = db->pgsql;
        must(!pg->is_open && pg->request_count == 0);
        atomic_store(&pg->is_interrupted, false);
        connection_need(db);
        pg->is_open = true;
        pg->has_written = false;
        pgsql_say(db,
                  writes ? "BEGIN ISOLATION LEVEL READ COMMITTED" : "BEGIN ISOLATION LEVEL REPEATABLE READ, READ ONLY",
                  NULL, NULL);
        if (pg->is_pooled || db->time_limit.us > SPAN_MINUTE.us)
                settings_queue(db, true);
}

void pgsql_end(Db *db)
{
        Pgsql *pg = db->pgsql;
        round_trip(pg);
        pg->error = 0;
        if (pg->connection && PQtransactionStatus(pg->connection) != PQTRANS_IDLE)
                request_queue(pg, (PgsqlRequest){ &(Query){ .sql = "ROLLBACK" } }, NULL);
        round_trip(pg);
        if (pg->error < 0)
                pgsql_disconnect(pg);
        pg->error = 0;
        pg->is_open = false;
}

void pgsql_new(Db *db, const char *conninfo, const char *password)
{
        Arena *memory = arena_new(1 << 16);
        Pgsql *pg = db->pgsql = arena_new_of(memory, Pgsql);
        pg->memory = memory;
        pg->scratch = arena_new(1024);
        pg->set_memory = arena_new(1 << 18);
        pg->conninfo = arena_text(memory, text_from(conninfo)).data;
        pg->password = arena_text(memory, text_from(password)).data;
        pg->patience = pgsql_patience(db);
        pg->requests = arena_array(memory, PgsqlRequest, REQUESTS_MAX);
        pg->settings = (Query){ "SETTINGS", SETTINGS };
}

void pgsql_free(Db *db)
{
        Pgsql *pg = db->pgsql;
        pgsql_disconnect(pg);
        (void)arena_free(pg->scratch);
        (void)arena_free(pg->set_memory);
        (void)arena_free(pg->memory);
}
