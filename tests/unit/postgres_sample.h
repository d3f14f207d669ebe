/* postgres_sample.h - for tests that run under tests/system/harness/postgres.py: its database, seen past the store.
 * Owns:    one connection, until the program ends. */
#pragma once

#include <stdio.h>
#include <stdlib.h>

#include "db/postgres.h"
#include "store/internal.h"

/* NULL: this run is on SQLite. */
static inline const char *postgres_conninfo(void)
{
        static char patient[256];
        const char *given = getenv("CLOSEDLOOP_POSTGRESQL");
        if (given && !*patient)
                (void)snprintf(patient, sizeof(patient), "%s connect_timeout=60", given);
        return given ? patient : NULL;
}

/* The first value that the last statement finds, or 0. parameter: its $1, or NULL. */
static inline int64_t postgres_ask(const char *sql, const char *parameter)
{
        static PGconn *connection;
        if (!connection)
                connection = PQconnectdb(postgres_conninfo());
        CLEANUP(pgsql_result_freep)
        PGresult *result =
                parameter ? PQexecParams(connection, sql, 1, NULL, &parameter, NULL, NULL, 0) : PQexec(connection, sql);
        (void)fputs(PQerrorMessage(connection), stderr);
        must(PQresultStatus(result) == PGRES_COMMAND_OK || PQresultStatus(result) == PGRES_TUPLES_OK);
        return PQntuples(result) > 0 ? pgsql_integer(result, 0, 0) : 0;
}

#define FOR_EACH_TABLE(sql)                                                                                      \
        "DO $$ DECLARE t text; BEGIN FOR t IN SELECT tablename FROM pg_tables WHERE schemaname = 'public' LOOP " \
        "EXECUTE format('" sql "', t); END LOOP; END $$"

/* The rows of a new store are put back: that is much quicker than to make its tables again. Neither a slow machine nor the
 * moment of a vacuum shall change how a test goes. */
static inline void postgres_empty(void)
{
        pgsql_stall = SPAN_MINUTE;
        if (postgres_ask("SELECT to_regnamespace('fresh') IS NULL", NULL)) {
                CLEANUP(arena_freep) Arena *memory = arena_new(256);
                CLEANUP(store_freep) Store *first = NULL;
                Text why;
                if (store_open_shared(postgres_conninfo(), NULL, memory, &first, &why) < 0)
                        (void)fprintf(stderr, TEXT_F "\n", TEXT_ARG(why));
                must(first);
                (void)postgres_ask(
                        "CREATE SCHEMA fresh; " FOR_EACH_TABLE("CREATE TABLE fresh.%1$I AS TABLE %1$I; ALTER TABLE "
                                                               "%1$I SET (autovacuum_enabled = off)"),
                        NULL);
        }
        (void)postgres_ask(FOR_EACH_TABLE("DELETE FROM %1$I; INSERT INTO %1$I TABLE fresh.%1$I"), NULL);
}
