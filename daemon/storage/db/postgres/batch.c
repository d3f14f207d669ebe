/* A turn runs the same few statements for each of its answers. PostgreSQL takes three times as long to begin and end a
 * statement as to write a row, so they are gathered, and sent as one whose marks are arrays. That changes their order only
 * where it cannot matter: between different tables, and between different rows of one. */
#include "db/postgres.h"

#include <endian.h>

enum {
        SET_ROWS_MAX = 256, /* then the server has something to do meanwhile */
        SETS_BYTES_MAX = 4 << 20,
        KEY_BITS = 1 << 16,
};

typedef struct ArrayHead { /* as array_send() of PostgreSQL writes it, the highest byte first */
        uint32_t dimensions, has_nulls, type, count, first;
} ArrayHead;

struct Set {
        const Statement *statement;
        int rows, marks;
        Oid types[MARKS_MAX];
        Buffer arrays[MARKS_MAX];
        uint8_t keys[KEY_BITS / 8]; /* of the rows that it writes, and perhaps of others */
        PGresult **ret_result;      /* of one that reads */
};

/* ---- texts ------------------------------------------------------------------------------------------------------- */

/* "$3" becomes "s.m3". */
static void put_over_set(Buffer *b, const char *sql, const char *end)
{
        for (; sql < end; sql++)
                buffer_put(b, *sql == '$' && char_is_digit(sql[1]) ? TEXT("s.m") : (Text){ sql, 1 });
}

static void put_set(Buffer *b, int marks)
{
        buffer_put_literal(b, " FROM (SELECT ");
        for (int i = 1; i <= marks; i++)
                buffer_putf(b, "unnest($%d) AS m%d, ", i, i);
        buffer_put_literal(b, "generate_series(0, cardinality($1) - 1) AS i) AS s");
}

/* A plan is for ever, and may be made while a table is empty: OFFSET leaves it no way but to look up row after row.
 * So what is found also comes in the order of the set, which row_of_place() relies on. */
static void put_statement(Buffer *b, const char *sql, int marks)
{
        const char *end = sql + strlen(sql), *values = strstr(sql, " VALUES ("), *where = strstr(sql, " WHERE ");
        if (text_starts(text_from(sql), TEXT("SELECT "))) {
                buffer_put_literal(b, "SELECT found.*, s.i");
                put_set(b, marks);
                buffer_put_literal(b, ", LATERAL (SELECT * FROM (");
                put_over_set(b, sql, end);
                buffer_put_literal(b, ") AS each_one OFFSET 0) AS found");
        } else if (values) {
                const char *close = strchr(values, ')');
                buffer_putf(b, "%.*s SELECT ", (int)(values - sql), sql);
                put_over_set(b, strchr(values, '(') + 1, close);
                put_set(b, marks);
                buffer_put(b, text_from(close + 1));
        } else {
                const Text table = { sql + strlen("UPDATE "), strcspn(sql + strlen("UPDATE "), " ") };
                put_over_set(b, sql, where);
                put_set(b, marks);
                buffer_putf(b, ", LATERAL (SELECT ctid AS place FROM " TEXT_F, TEXT_ARG(table));
                put_over_set(b, where, end);
                buffer_putf(b, " OFFSET 0) AS found WHERE " TEXT_F ".ctid = found.place", TEXT_ARG(table));
        }
}

/* A write that misses a row fails at the server, so that COMMIT can follow without a look at its answer. */
Query *pgsql_set_query(Pgsql *pg, const Statement *statement, int marks, bool is_one)
{
        PgsqlStatement *s = &pg->statements[statement->index];
        Query *q = is_one ? &s->of_one : &s->of_set;
        if (q->sql)
                return q;
        Buffer b = buffer_in(pg->memory);
        buffer_put(&b, s->writes ? TEXT("WITH written AS (") : TEXT_NONE);
        if (is_one)
                buffer_putf(&b, s->writes ? "%s" : "SELECT *, 0 FROM (%s) AS found", s->bare);
        else
                put_statement(&b, s->bare, marks);
        if (s->writes)
                buffer_putf(&b,
                            " RETURNING 1) SELECT (CASE WHEN count(*) = %s THEN '0' "
                            "ELSE 'a row was changed by another instance' END)::int FROM written",
                            is_one ? "1" : "cardinality($1)");
        q->sql = buffer_text(&b).data;
        q->name = arena_textf(pg->memory, "%s_%s", s->query.name, is_one ? "ONE" : "SET").data;
        return q;
}

/* ---- sending ----------------------------------------------------------------------------------------------------- */

static void set_send(Db *db, Set *set)
{
        const bool writes = !set->ret_result, is_one = set->rows == 1;
        Parameters p = { .count = set->marks };
        for (int i = 0; i < set->marks; i++) {
                const Buffer *array = &set->arrays[i];
                const size_t skipped = is_one ? sizeof(ArrayHead) + sizeof(uint32_t) : 0;
                const ArrayHead head = { htobe32(1), htobe32(1), htobe32(set->types[i]), htobe32((uint32_t)set->rows),
                                         htobe32(1) };
                memcpy(array->data, &head, sizeof(head));
                p.types[i] = is_one ? set->types[i] : pgsql_array_type(set->types[i]);
                p.values[i] = is_one && array->data[sizeof(head)] == (char)0xff ? NULL : array->data + skipped;
                p.lengths[i] = (int)(array->len - skipped);
                p.formats[i] = 1;
        }
        pgsql_queue(db->pgsql,
                    (PgsqlRequest){ pgsql_set_query(db->pgsql, set->statement, set->marks, is_one), set->ret_result,
                                    .counts_rows = writes },
                    &p);
}

void pgsql_sets_drop(Pgsql *pg)
{
        pg->set_count = 0;
        arena_reset(pg->set_memory);
}

void pgsql_sets_send(Db *db)
{
        Pgsql *pg = db->pgsql;
        for (size_t i = 0; i < pg->set_count; i++)
                set_send(db, pg->sets[i]);
        pgsql_sets_drop(pg);
}

static bool order_matters(const Pgsql *pg, const Statement *a, const Statement *b)
{
        const PgsqlStatement *x = &pg->statements[a->index], *y = &pg->statements[b->index];
        return (x->writes & y->touches) != 0 || (y->writes & x->touches) != 0;
}

void pgsql_sets_precede(Db *db, const Statement *statement)
{
        const Pgsql *pg = db->pgsql;
        for (size_t i = 0; i < pg->set_count; i++)
                if (order_matters(pg, pg->sets[i]->statement, statement))
                        pgsql_sets_send(db);
}

/* ---- gathering --------------------------------------------------------------------------------------------------- */

static size_t key_of(const Statement *statement, const BoundValue *marks, int count)
{
        uint64_t key = 0;
        for (int i = 0; i < statement->row_key.count; i++) {
                const BoundValue *v = &marks[(statement->row_key.first + count) % count + i];
                key = key * 31 + (v->kind == BOUND_TEXT ? text_hash(v->text) : (uint64_t)v->integer);
        }
        return key % KEY_BITS;
}

/* The last one of that statement, unless this row has to come behind it, or behind a later one. */
static Set *set_find(const Pgsql *pg, const Statement *statement, size_t key, bool writes)
{
        for (size_t i = pg->set_count; i-- > 0;) {
                Set *set = pg->sets[i];
                const bool is_other_row = writes && !set->ret_result && !(set->keys[key / 8] >> key % 8 & 1);
                if (order_matters(pg, set->statement, statement) && !is_other_row)
                        return NULL;
                if (set->statement == statement)
                        return set;
        }
        return NULL;
}

static Set *set_new(Pgsql *pg, const Statement *statement, int marks)
{
        Set *set = pg->sets[pg->set_count++] = arena_new_of(pg->set_memory, Set);
        set->statement = statement;
        set->marks = marks;
        for (int i = 0; i < marks; i++) {
                set->arrays[i] = buffer_in(pg->set_memory);
                buffer_put(&set->arrays[i], (Text){ (const char *)&(ArrayHead){ 0 }, sizeof(ArrayHead) });
        }
        return set;
}

int pgsql_set_add(Db *db, const Statement *statement, const BoundValue *marks, PGresult ***result)
{
        Pgsql *pg = db->pgsql;
        int count = 0;
        while (marks[count].kind != BOUND_END)
                count++;
        const size_t key = key_of(statement, marks, count);
        Set *set = set_find(pg, statement, key, !result);
        if ((set ? set->rows == SET_ROWS_MAX : pg->set_count == SETS_MAX) ||
            arena_bytes(pg->set_memory) > SETS_BYTES_MAX) {
                pgsql_sets_send(db);
                set = NULL;
        }
        if (!set)
                set = set_new(pg, statement, count);
        if (result && !set->ret_result)
                set->ret_result = *result;
        else if (result)
                *result = set->ret_result;
        Parameters p;
        arena_reset(pg->scratch);
        pgsql_parameters(marks, pg->scratch, &p);
        must(count == set->marks);
        for (int i = 0; i < count; i++) {
                const uint32_t len = htobe32(p.values[i] ? (uint32_t)p.lengths[i] : UINT32_MAX);
                set->types[i] = p.types[i];
                buffer_put(&set->arrays[i], (Text){ (const char *)&len, sizeof(len) });
                buffer_put(&set->arrays[i], (Text){ p.values[i], (size_t)p.lengths[i] });
        }
        set->keys[key / 8] |= (uint8_t)(1U << key % 8);
        return set->rows++;
}
