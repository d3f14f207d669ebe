#include "db/row.h"

#include <errno.h>

/* ---- statements ------------------------------------------------------------------------------------------------- */

static const Table *table_named(const Table *t, Text name)
{
        while (t->name && !text_is(name, t->name))
                t++;
        must(t->name != NULL);
        return t;
}

static bool is_assignment_list(char how)
{
        return how == '=' || how == '~' || how == '+';
}

static bool column_is_listed(const Column *c, char how)
{
        if (c->kind == COLUMN_OF_VIEW)
                return false;
        if (c->is_fixed && is_assignment_list(how))
                return false;
        return !(c->is_seldom && how == '~');
}

static void put_columns(Buffer *b, const Table *t, char how)
{
        const char *comma = "";
        for (const Column *c = t->columns; c < t->columns + t->count; c++) {
                if (!column_is_listed(c, how))
                        continue;
                if (how == '+')
                        buffer_putf(b, "%s%s = %s.%s + excluded.%s", comma, c->name, t->name, c->name, c->name);
                else
                        buffer_putf(b, "%s%s%s", comma, how == '?' ? "?" : c->name,
                                    is_assignment_list(how) ? " = ?" : "");
                comma = ", ";
        }
}

Text table_statement(Arena *arena, const Table *tables, const char *sql, const Table **ret_table, char *ret_how)
{
        Buffer b = buffer_in(arena);
        for (const char *open; (open = strchr(sql, '{')) != NULL;) {
                const char *end = strchr(open, '}');
                char how = strchr("?=~+", end[-1]) ? end[-1] : '\0';
                if (!*ret_table)
                        *ret_table = table_named(tables, (Text){ open + 1, (size_t)(end - open - 1) - (how != '\0') });
                buffer_put(&b, (Text){ sql, (size_t)(open - sql) });
                put_columns(&b, *ret_table, how);
                if (how != '+')
                        *ret_how = how;
                sql = end + 1;
        }
        buffer_put(&b, text_from(sql));
        buffer_put_char(&b, '\0');
        return buffer_text(&b);
}

/* ---- writing ---------------------------------------------------------------------------------------------------- */

/* This runs for every stored row, so it avoids a function call per column. */
int row_bind(Db *db, const Table *t, char how, const void *row, BoundValue marks[static MARKS_MAX])
{
        int r = 0, count = 0;
        must(t->count < MARKS_MAX);
        arena_reset(db->scratch);
        for (const Column *c = t->columns, *end = c + t->count; c < end && r >= 0; c++) {
                const void *at = (const char *)row + c->offset;
                if (!column_is_listed(c, how))
                        continue;
                BoundValue *mark = &marks[count++];
                switch (c->kind) {
                case COLUMN_OF_VIEW:
                        break;
                case COLUMN_INTEGER:
                        *mark = (BoundValue){ BOUND_INTEGER, .integer = *(const int64_t *)at };
                        break;
                case COLUMN_NUMBER:
                case COLUMN_TIME:
                        *mark = (BoundValue){ BOUND_TIME, .integer = *(const int64_t *)at };
                        break;
                case COLUMN_INT32:
                        *mark = (BoundValue){ BOUND_INTEGER, .integer = *(const int32_t *)at };
                        break;
                case COLUMN_BOOL:
                        *mark = (BoundValue){ BOUND_INTEGER, .integer = *(const bool *)at };
                        break;
                case COLUMN_REAL:
                        *mark = (BoundValue){ BOUND_REAL, .real = *(const Real *)at };
                        break;
                case COLUMN_CODED:
                        r = c->codec->bind(db, row, at, mark);
                        break;
                case COLUMN_TEXT:
                        *mark = (BoundValue){ BOUND_TEXT, .text = *(const Text *)at };
                        break;
                case COLUMN_BYTES:
                        *mark = (BoundValue){ BOUND_BYTES, .text = *(const Text *)at };
                        break;
                case COLUMN_ID:
                        *mark = (BoundValue){ BOUND_BYTES, .text = (Text){ at, sizeof(CaseId) } };
                        break;
                }
        }
        return r < 0 ? r : count;
}

/* ---- reading ---------------------------------------------------------------------------------------------------- */

/* Returns 1 on success, or 0 if the stored value is one that this program cannot have written. */
static int column_read(Db *db, Cursor *s, int column, const Column *c, Arena *arena, void *row)
{
        void *at = (char *)row + c->offset;
        int64_t number =
                /* NULL reads as 0. */
                c->kind < COLUMN_TEXT && c->kind != COLUMN_REAL ? db->driver->integer(s, column) : 0;
        Text text = c->kind < COLUMN_TEXT || c->kind == COLUMN_CODED ? TEXT_NONE : db->driver->text(s, column);
        switch (c->kind) {
        case COLUMN_OF_VIEW:
                return true;
        case COLUMN_INTEGER:
        case COLUMN_NUMBER:
        case COLUMN_TIME:
                *(int64_t *)at = number;
                return true;
        case COLUMN_INT32:
                *(int32_t *)at = (int32_t)number;
                return c->end > 0 ? number >= c->least && number < c->end : number >= INT32_MIN && number <= INT32_MAX;
        case COLUMN_BOOL:
                *(bool *)at = number == 1;
                return number == 0 || number == 1;
        case COLUMN_REAL:
                *(Real *)at = db->driver->real(s, column);
                return true;
        case COLUMN_TEXT:
        case COLUMN_BYTES:
                *(Text *)at = arena_text(arena, text);
                return true;
        case COLUMN_ID:
                if (text.len == sizeof(CaseId))
                        memcpy(at, text.data, text.len);
                return text.len == sizeof(CaseId);
        case COLUMN_CODED:
                return c->codec->read(db, s, column, arena, row, at);
        }
        return false;
}

int row_read(Db *db, Cursor *s, const Table *t, Arena *arena, void *ret)
{
        int column = 0;
        for (const Column *c = t->columns, *end = c + t->count; c < end; c++) {
                const int r = c->kind == COLUMN_OF_VIEW ? 1 : column_read(db, s, column++, c, arena, ret);
                if (r < 0)
                        return r;
                if (r == 0)
                        return db_refuse(db, -EUCLEAN, "%s %lld cannot be read back", t->row,
                                         (long long)db->driver->integer(s, 0));
        }
        return 0;
}
