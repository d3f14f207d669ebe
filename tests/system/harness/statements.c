/* statements.c - prints the settings under which PostgreSQL plans, and then a line for each statement of the store: its name,
 * who runs it, and its texts for SQLite and PostgreSQL, with tabs between them; and one for what it becomes for a set. */
#include <stdio.h>
#include <stdlib.h>

#include "db/postgres.h"
#include "store/internal.h"

#define SET(name, value) "SET " name " = '" value "'; "

static void set_print(Store *store, const Statement *id, Text of_sqlite)
{
        long marks = 0;
        for (const char *at = store->db->pgsql->statements[id->index].bare; (at = strchr(at, '$')) != NULL; at++)
                marks = MAX_OF(marks, strtol(at + 1, NULL, 10));
        const Query *q = marks > 0 ? pgsql_set_query(store->db->pgsql, id, (int)marks, false) : NULL;
        if (q)
                printf("%s\tKEYED\t%s\t%s\n", q->name, of_sqlite.data, q->sql);
}

int main(void)
{
        CLEANUP(store_freep) Store *store = store_new(&pgsql_driver, NULL);
        pgsql_attach(store->db, "", NULL);
        puts(PGSQL_PLANNING(SET));
        for (size_t i = 0; i < statement_count; i++) {
                const Statement *s = statements[i];
                const Text sql = statement_expand(store->db, s, DIALECT_SQLITE, store->db->scratch);
                printf("%s\t%s\t%s\t%s\n", s->name, s->plan == PLAN_KEYED ? "KEYED" : "SCAN", sql.data,
                       store->db->pgsql->statements[i].query.sql);
                if (s->row_key.count > 0 || (s->plan == PLAN_KEYED && text_starts(sql, TEXT("SELECT "))))
                        set_print(store, s, sql);
        }
        return 0;
}
