/* postgres.h - what the files that speak to PostgreSQL share.
 * Statements are queued, and travel together when an answer is needed (libpq's pipeline mode). The first error of a
 * transaction is given to everybody who waits, until pgsql_end(). A connection is made whenever there is none.
 * Errors:  as in db.h. */
#pragma once

#include <libpq-fe.h>

#include "db/prefetch.h"

/* Prepared when it is first sent on a connection; not behind a pooler, where no session is ours. */
typedef struct Query {
        const char *name; /* NULL: it is sent once */
        const char *sql;
        int64_t prepared_on; /* which connection */
} Query;

typedef struct PgsqlRequest {
        Query *query;
        PGresult **ret_result; /* has to be there until pgsql_wait(); NULL: nobody wants it */
        bool counts_rows;      /* see pgsql_set_query(); if it misses one: -ESTALE */
        bool only_prepares;
        bool is_binary; /* its result, whose numbers are all of 8 bytes */
} PgsqlRequest;

typedef struct PgsqlStatement {
        Query query;
        uint64_t touches, writes; /* tables, a bit for the hash of each name */
        const char *bare;         /* its text, where it hands out no number */
        Query of_one, of_set;     /* see pgsql_set_query() */
} PgsqlStatement;

typedef struct Set Set;
enum {
        SETS_MAX = 32
};

typedef struct Pgsql {
        Arena *memory, *scratch;
        const char *conninfo, *password;
        const char *password_file; /* read on each connect; NULL: none */
        PGconn *connection;
        int64_t connections, round_trips; /* so far */
        bool is_pooled;
        unsigned failed_attempts; /* to connect, ever */
        MonoTime again_at; /* no connection is tried before */
        Span pause, patience;
        atomic_bool is_interrupted;
        PgsqlRequest *requests; /* whose answers have not been read */
        size_t request_count;
        bool is_open; /* a transaction, though its connection may be gone */
        int error;    /* with these words, and PostgreSQL's code if it gave one */
        char words[256], code[6];
        PgsqlStatement statements[STATEMENTS_MAX];
        Query settings;
        int walks; /* cursors that are open at the server */
        /* batch.c */
        Arena *set_memory;
        Set *sets[SETS_MAX]; /* that are not sent yet, in their order */
        size_t set_count;
        /* transaction.c */
        Query lock, look, pass;
        bool has_written;
        int64_t seen, seen_on; /* the turn of the last commit, and its connection */
        int64_t writer;        /* random */
        int64_t tickets;
        _Atomic int64_t ticket_committed; /* readers compare it with what their server has */
        const struct Pgsql *origin;       /* a reader's writer */
        bool awaits_standby;              /* the holder of the lock does, as pgsql_make_way() found */
} Pgsql;

static inline void pgsql_result_freep(PGresult **result)
{
        PQclear(*result);
}

/* Who has the turn and says nothing for so long is cut off; twice as long an answer is waited for. Tests put their own. */
extern Span pgsql_stall;

/* ---- value.c ---- */

typedef struct Parameters {
        int count;
        Oid types[MARKS_MAX];
        const char *values[MARKS_MAX];
        int lengths[MARKS_MAX], formats[MARKS_MAX];
        uint64_t numbers[MARKS_MAX];
} Parameters;
void pgsql_parameters(const BoundValue *marks, Arena *arena, Parameters *ret);
Oid pgsql_array_type(Oid of);

/* Any bytes as a text that PostgreSQL takes, and back; nearly always the text itself. */
Text pgsql_escape(Text text, Arena *arena);
Text pgsql_unescape(Text text, Arena *arena);

/* As a Driver gives them. */
int64_t pgsql_integer(const PGresult *result, int row, int column);
Real pgsql_real(const PGresult *result, int row, int column);
Text pgsql_text(const PGresult *result, int row, int column, Arena *arena);

/* ---- connection.c ---- */

void pgsql_new(Db *db, const char *conninfo, const char *password);
void pgsql_free(Db *db);
void pgsql_disconnect(Pgsql *pg);
void pgsql_leave_server(Pgsql *pg); /* disconnects; the next attempt starts with the next host */
void pgsql_send(Db *db, PgsqlRequest request, const BoundValue *marks);
void pgsql_queue(Pgsql *pg, PgsqlRequest request, const Parameters *p); /* likewise, within a transaction */
void pgsql_say(Db *db, const char *sql, const BoundValue *marks, PGresult **ret_result); /* one statement */
void pgsql_flush(Pgsql *pg); /* the server begins with what was sent, though nobody waits yet */
int pgsql_wait(Db *db) MUST_CHECK; /* for all that was sent */
/* Both, for what only reads. */
int pgsql_read(Db *db, Query *query, const BoundValue *marks, PGresult **ret) MUST_CHECK;
void pgsql_start(Db *db, bool writes); /* a transaction; nothing is waited for */
void pgsql_end(Db *db);                /* rolls back what is left of it */
Span pgsql_patience(const Db *db);     /* the usual one */

/* ---- batch.c ---- */

/* Gathers a write that has a row_key (result NULL), or a look-up. Gives its place in its set, which is the last column of the rows that it
 * finds. *result: where these are to go; if the set has a place for that already, it becomes that. */
int pgsql_set_add(Db *db, const Statement *statement, const BoundValue *marks, PGresult ***result);
void pgsql_sets_send(Db *db);
void pgsql_sets_precede(Db *db, const Statement *statement); /* the same, if this statement has to come after any of them */
void pgsql_sets_drop(Pgsql *pg);
Query *pgsql_set_query(Pgsql *pg, const Statement *statement, int marks, bool is_one);

/* ---- transaction.c ---- */

#define PGSQL_LOCK "SELECT 1 FROM turn FOR UPDATE"
/* For a transaction whose duration depends on the size of the database. The second setting is new in PostgreSQL 17. */
#define PGSQL_NO_TIMEOUTS                                                                          \
        "SELECT set_config(name, '0', true) FROM pg_settings WHERE name IN ('statement_timeout', " \
        "'transaction_timeout')"
extern const char pgsql_turn_tables[];
void pgsql_turn_init(Pgsql *pg);
int pgsql_begin(Db *db) MUST_CHECK;
int pgsql_commit(Db *db) MUST_CHECK;
void pgsql_rollback(Db *db);
int pgsql_peek(Db *db, DbSnapshot *ret) MUST_CHECK;
/* After pgsql_end(): was it only that a lock could not be had in time? If its holder has stalled, that is cut off. */
bool pgsql_make_way(Db *db);

/* ---- driver.c ---- */

extern const Driver pgsql_driver;
void pgsql_attach(Db *db, const char *conninfo, const char *password); /* connects later */
