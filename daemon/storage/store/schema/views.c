/* The views for analysts: what others build on (the tables below are ours to change). tables.c has their columns with
 * the meaning of each, from which come the view itself, with the meanings as comments in its text, and the
 * documentation. SQLite 3.40 counts JSON functions as unsafe in views for programs that set trusted_schema = OFF: we do,
 * and read no view; the sqlite3 shell and the usual drivers do not. */
#include "store/schema.h"

static const char *shown_name(const Column *c)
{
        return c->shown ? c->shown : c->name;
}

/* ---- the view's text -------------------------------------------------------------------------------------------- */

/* What stands in another table is looked up there. */
static Text expression_of(const Table *t, const Column *c, Arena *arena)
{
        if (c->codec == &name_codec)
                return arena_textf(arena, "(SELECT text FROM name WHERE name.number = %s.%s)", t->name, c->name);
        return text_from(c->sql ? c->sql : c->name);
}

/* Not by real numbers: they would round the last millisecond. */
static void put_time(Buffer *b, Dialect dialect, Text us)
{
        if (dialect == DIALECT_PGSQL) /* until the year 10000, like the other */
                buffer_putf(b,
                            "CASE WHEN " TEXT_F " < 253402300800000000 THEN to_char(timestamp 'epoch' + (" TEXT_F
                            ") / 1000 * interval '1 ms', 'YYYY-MM-DD\"T\"HH24:MI:SS.MS\"Z\"') END",
                            TEXT_ARG(us), TEXT_ARG(us));
        else
                buffer_putf(b,
                            "strftime('%%Y-%%m-%%dT%%H:%%M:%%S', (" TEXT_F ") / 1000000, 'unixepoch') || "
                            "printf('.%%03dZ', (" TEXT_F ") / 1000 %% 1000)",
                            TEXT_ARG(us), TEXT_ARG(us));
}

static void put_words(Buffer *b, const Column *c, Text number)
{
        buffer_putf(b, "CASE " TEXT_F, TEXT_ARG(number));
        for (int i = 0; i < c->end; i++) {
                must(!strchr(c->word_of(i), '\''));
                buffer_putf(b, " WHEN %d THEN '%s'", i, c->word_of(i));
        }
        buffer_put_literal(b, " END");
}

static bool is_time(const Column *c)
{
        return c->is_time || c->kind == COLUMN_TIME;
}

static void put_column(Buffer *b, Dialect dialect, const Table *t, const Column *c, const char *comma)
{
        Text expression = expression_of(t, c, b->arena);
        buffer_putf(b, "%s  ", comma);
        if (is_time(c))
                put_time(b, dialect, expression);
        else if (c->word_of)
                put_words(b, c, expression);
        else
                buffer_put(b, expression);
        buffer_putf(b, " AS \"%s\" -- %s\n", shown_name(c), c->meaning);
        if (is_time(c))
                buffer_putf(b, ", " TEXT_F " AS \"%s_us\"\n", TEXT_ARG(expression), shown_name(c));
}

static Text view_in(Dialect dialect, const Table *t, Arena *arena)
{
        const char *comma = " ";
        Buffer b = buffer_in(arena);
        buffer_putf(&b, "CREATE VIEW %s AS SELECT -- %s\n", t->view, t->meaning);
        for (const Column *c = t->columns; c < t->columns + t->count; c++) {
                if (!c->meaning)
                        continue;
                put_column(&b, dialect, t, c, comma);
                comma = ",";
        }
        buffer_putf(&b, "FROM %s", t->name);
        if (t->where)
                buffer_putf(&b, " WHERE %s", t->where);
        return sql_in(dialect, buffer_text(&b).data, arena);
}

Text view_sql(const Table *t, Arena *arena)
{
        return view_in(DIALECT_SQLITE, t, arena);
}

Text pgsql_views_drop(Arena *arena)
{
        Buffer b = buffer_in(arena);
        for (const Table *t = store_tables; t->name; t++)
                if (t->view)
                        buffer_putf(&b, "DROP VIEW IF EXISTS %s;\n", t->view);
        return buffer_text(&b);
}

/* PostgreSQL does not keep a view's text; \d+ in psql shows these comments. */
Text pgsql_views(Arena *arena)
{
        Buffer b = buffer_in(arena);
        for (const Table *t = store_tables; t->name; t++)
                if (t->view)
                        buffer_putf(&b, "%s;\nCOMMENT ON VIEW %s IS $$%s$$;\n", view_in(DIALECT_PGSQL, t, arena).data,
                                    t->view, t->meaning);
        StoreViewColumn c;
        for (size_t i = 0; store_view_column(i, &c); i++)
                buffer_putf(&b, "COMMENT ON COLUMN %s.\"%s\" IS $$%s$$;\n", c.view, c.column, c.meaning);
        /* docs/roles.sql cannot say this: default privileges do not tell a view from a table */
        for (const Table *t = store_tables; t->name; t++)
                if (t->view)
                        buffer_putf(&b,
                                    "DO $$ BEGIN IF current_user = 'closedloop_owner' AND "
                                    "to_regrole('closedloop_analyst') IS NOT NULL "
                                    "THEN GRANT SELECT ON %s TO closedloop_analyst; END IF; END $$;\n",
                                    t->view);
        return buffer_text(&b);
}

/* ---- for the documentation -------------------------------------------------------------------------------------- */

bool store_view_column(size_t index, StoreViewColumn *ret)
{
        for (const Table *t = store_tables; t->name; t++)
                for (const Column *c = t->columns; t->view && c < t->columns + t->count; c++)
                        if (c->meaning && index-- == 0) {
                                *ret = (StoreViewColumn){ t->view, t->meaning, shown_name(c), c->meaning, is_time(c) };
                                return true;
                        }
        return false;
}
