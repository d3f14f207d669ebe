/* statements.c - prints the settings under which PostgreSQL plans, and then a line for each statement of the store: its name,
 * who runs it, and its texts for SQLite and PostgreSQL, with tabs between them. */
#include <stdio.h>

#include "../../daemon/store/pgsql.h"

#define SET(name, value) "SET " name " = '" value "'; "
#define KIND(id, kind, sql) #kind,

int main(void)
{
        static const char *const kinds[] = { STORE_STATEMENTS(KIND) };
        CLEANUP(store_freep) Store *store = store_new(&pgsql_driver, NULL);
        pgsql_attach(store, "", NULL);
        puts(PGSQL_PLANNING(SET));
        for (int i = STATEMENT_ROLLBACK + 1; i < STATEMENT_MAX; i++) {
                const Query *q = &store->pgsql->queries[i];
                Text both = table_statement(store->scratch, statement_texts[i], &store->tables[i], &store->binds[i]);
                printf("%s\t%s\t%s\t%s\n", q->name, kinds[i], sql_in(DIALECT_SQLITE, both.data, store->scratch).data,
                       q->sql);
        }
        return 0;
}
