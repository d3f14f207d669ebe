/* statements.c - prints the settings under which PostgreSQL plans, and then a line for each statement of the store: its name,
 * who runs it, and its texts for SQLite and PostgreSQL, with tabs between them; and one for what it becomes for a set. */
#include <stdio.h>
#include <stdlib.h>

#include "../../daemon/store/pgsql.h"

#define SET(name, value) "SET " name " = '" value "'; "
#define KIND(id, kind, sql) #kind,

static void set_print(Store *store, StatementId id, Text of_sqlite)
{
        long marks = 0;
        for (const char *at = store->pgsql->statements[id].bare; (at = strchr(at, '$')) != NULL; at++)
                marks = MAX_OF(marks, strtol(at + 1, NULL, 10));
        const Query *q = marks > 0 ? pgsql_set_query(store->pgsql, id, (int)marks, false) : NULL;
        if (q)
                printf("%s\tTURN\t%s\t%s\n", q->name, of_sqlite.data, q->sql);
}

int main(void)
{
        static const char *const kinds[] = { STORE_STATEMENTS(KIND) };
        CLEANUP(store_freep) Store *store = store_new(&pgsql_driver, NULL);
        pgsql_attach(store, "", NULL);
        puts(PGSQL_PLANNING(SET));
        for (int i = STATEMENT_ROLLBACK + 1; i < STATEMENT_MAX; i++) {
                const Query *q = &store->pgsql->statements[i].query;
                Text both = table_statement(store->scratch, statement_texts[i], &store->tables[i], &store->binds[i]);
                printf("%s\t%s\t%s\t%s\n", q->name, kinds[i], sql_in(DIALECT_SQLITE, both.data, store->scratch).data,
                       q->sql);
                if (pgsql_set_writes((StatementId)i) || (kinds[i][0] == 'T' && text_starts(both, TEXT("SELECT "))))
                        set_print(store, (StatementId)i, sql_in(DIALECT_SQLITE, both.data, store->scratch));
        }
        return 0;
}
