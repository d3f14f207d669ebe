#include "column_tbl.h"

#include <errno.h>

/* ---- statements ------------------------------------------------------------------------------------------------- */

static const Table *table_named(Text name)
{
        const Table *t = store_tables;
        while (t->name && !text_is(name, t->name))
                t++;
        must(t->name != NULL);
        return t;
}

static bool is_change(char how)
{
        return how == '=' || how == '~';
}

static bool is_named(const Column *c, char how)
{
        return c->kind != COLUMN_OF_VIEW && !(c->is_fixed && is_change(how)) && !(c->is_seldom && how == '~');
}

static void put_columns(Buffer *b, const Table *t, char how)
{
        const char *comma = "";
        for (const Column *c = t->columns; c < t->columns + t->count; c++) {
                if (!is_named(c, how))
                        continue;
                buffer_putf(b, "%s%s%s", comma, how == '?' ? "?" : c->name, is_change(how) ? " = ?" : "");
                comma = ", ";
        }
}

Text table_statement(Arena *arena, const char *sql, const Table **ret_table, char *ret_how)
{
        Buffer b = buffer_in(arena);
        *ret_table = NULL;
        for (const char *open; (open = strchr(sql, '{')) != NULL;) {
                const char *end = strchr(open, '}');
                char how = strchr("?=~", end[-1]) ? end[-1] : '\0';
                *ret_table = table_named((Text){ open + 1, (size_t)(end - open - 1) - (how != '\0') });
                buffer_put(&b, (Text){ sql, (size_t)(open - sql) });
                put_columns(&b, *ret_table, how);
                *ret_how = how;
                sql = end + 1;
        }
        buffer_put(&b, text_from(sql));
        buffer_put_char(&b, '\0');
        return buffer_text(&b);
}

/* ---- writing ---------------------------------------------------------------------------------------------------- */

static Text json_of(Store *store, const Column *c, const void *row)
{
        const Case *of_lists = row;
        if ((c->kind == COLUMN_STEPS && of_lists->steps.count == 0) ||
            (c->kind == COLUMN_FOLLOW_UPS && of_lists->follow_ups.count == 0))
                return TEXT_NONE;
        Buffer buffer = buffer_in(store->scratch);
        JsonWriter w = json_writer(&buffer);
        if (c->kind == COLUMN_STEPS)
                steps_write(of_lists->steps, &w);
        else if (c->kind == COLUMN_FOLLOW_UPS)
                follow_ups_write(of_lists->follow_ups, &w);
        else
                case_event_write((const void *)((const char *)row + c->offset), &w);
        return buffer_text(&buffer);
}

static int number_of(Store *store, const Column *c, const void *row, int64_t *ret)
{
        const Text *name = (const void *)((const char *)row + c->offset);
        return c->kind == COLUMN_NAME ? number_for_name(store, *name, ret)
                                      : number_of_policy(store, *name, ((const Case *)row)->policy_version, ret);
}

/* Nine in ten of them are here for each unhappy answer: no call a column. */
int row_bind(Store *store, const Table *t, char how, const void *row, BoundValue marks[static MARKS_MAX])
{
        int r = 0, count = 0;
        must(t->count < MARKS_MAX);
        arena_reset(store->scratch);
        for (const Column *c = t->columns, *end = c + t->count; c < end && r >= 0; c++) {
                const void *at = (const char *)row + c->offset;
                if (!is_named(c, how))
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
                case COLUMN_NAME:
                case COLUMN_POLICY:
                        mark->kind = BOUND_INTEGER;
                        r = number_of(store, c, row, &mark->integer);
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
                case COLUMN_STEPS:
                case COLUMN_FOLLOW_UPS:
                case COLUMN_EVENT:
                        *mark = (BoundValue){ BOUND_TEXT, .text = json_of(store, c, row) };
                        break;
                }
        }
        return r < 0 ? r : count;
}

/* ---- reading ---------------------------------------------------------------------------------------------------- */

static bool json_take(Arena *arena, const Column *c, Text text, void *row)
{
        const JsonValue *json = NULL;
        Case *of_lists = row;
        CaseEvent *event = (void *)((char *)row + c->offset);
        if (c->kind != COLUMN_EVENT && !text.data)
                return true;
        if (json_read_in(arena, text, &json) != JSON_FAULT_NONE)
                return false;
        return c->kind == COLUMN_STEPS        ? steps_read(arena, json, &of_lists->steps)
               : c->kind == COLUMN_FOLLOW_UPS ? follow_ups_read(arena, json, &of_lists->follow_ups)
                                              : case_event_read(arena, json, event->kind, event);
}

/* False: a value that this program cannot have written. */
static bool column_read(Store *store, Cursor *s, int column, const Column *c, Arena *arena, void *row)
{
        void *at = (char *)row + c->offset;
        int64_t number = c->kind < COLUMN_TEXT && c->kind != COLUMN_REAL ? store->driver->integer(s, column)
                                                                         : 0; /* of NULL: 0 */
        Text text = c->kind < COLUMN_TEXT ? TEXT_NONE : store->driver->text(s, column);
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
                *(Real *)at = store->driver->real(s, column);
                return true;
        case COLUMN_NAME:
                return name_of_number(store, number, arena, at);
        case COLUMN_POLICY:
                return policy_of_number(store, number, arena, at, &((Case *)row)->policy_version);
        case COLUMN_TEXT:
        case COLUMN_BYTES:
                *(Text *)at = arena_text(arena, text);
                return true;
        case COLUMN_ID:
                if (text.len == sizeof(CaseId))
                        memcpy(at, text.data, text.len);
                return text.len == sizeof(CaseId);
        case COLUMN_STEPS:
        case COLUMN_FOLLOW_UPS:
        case COLUMN_EVENT:
                return json_take(arena, c, text, row);
        }
        return false;
}

int row_read(Store *store, Cursor *s, const Table *t, Arena *arena, void *ret)
{
        int column = 0;
        for (const Column *c = t->columns, *end = c + t->count; c < end; c++)
                if (c->kind != COLUMN_OF_VIEW && !column_read(store, s, column++, c, arena, ret))
                        return row_unreadable(store, t->row, store->driver->integer(s, 0));
        return 0;
}

void row_write(const Table *t, const void *row, bool with_personal, JsonWriter *w)
{
        json_open(w, '{');
        for (const Column *c = t->columns; c < t->columns + t->count; c++) {
                const void *at = (const char *)row + c->offset;
                if (c->privacy == PRIVACY_PERSONAL && !with_personal)
                        continue;
                if (c->kind == COLUMN_TEXT || c->kind == COLUMN_NAME)
                        json_field_text(w, c->name, *(const Text *)at);
                else if (c->kind == COLUMN_TIME)
                        json_field_time(w, c->name, *(const WallTime *)at);
                else if (c->kind == COLUMN_INTEGER || c->kind == COLUMN_NUMBER)
                        json_field_integer(w, c->name, *(const int64_t *)at);
                else if (c->word_of)
                        json_field_text(w, c->name, text_from(c->word_of(*(const int32_t *)at)));
                else if (c->kind == COLUMN_INT32)
                        json_field_integer(w, c->name, *(const int32_t *)at);
                else if (c->kind == COLUMN_BOOL)
                        json_field_bool(w, c->name, *(const bool *)at);
        }
        json_close(w, '}');
}

void delivery_row_copy(Arena *arena, const Delivery *from, bool is_change, Delivery *to)
{
#pragma GCC unroll 96
        for (const Column *c = DELIVERY; c < DELIVERY + COUNT_OF(DELIVERY); c++) {
                const void *there = (const char *)from + c->offset;
                void *here = (char *)to + c->offset;
                if (c->kind == COLUMN_OF_VIEW || (is_change && c->is_fixed))
                        continue;
                if (c->kind == COLUMN_TEXT)
                        *(Text *)here = arena_text(arena, *(const Text *)there);
                else if (c->kind == COLUMN_BOOL)
                        *(bool *)here = *(const bool *)there;
                else if (c->kind == COLUMN_INT32)
                        memcpy(here, there, sizeof(int32_t));
                else
                        memcpy(here, there, sizeof(int64_t));
        }
}

/* Unrolled, so that the compiler leaves only the texts. */
static inline __attribute__((always_inline)) void texts_copy(Arena *arena, const Column *columns, size_t count,
                                                             void *row)
{
#pragma GCC unroll 96
        for (size_t i = 0; i < count; i++) {
                Text *text = (void *)((char *)row + columns[i].offset);
                if (columns[i].kind == COLUMN_TEXT || columns[i].kind == COLUMN_NAME ||
                    columns[i].kind == COLUMN_POLICY)
                        *text = arena_text(arena, *text);
        }
}

ResponseRow response_row_copy(Arena *arena, const ResponseRow *row)
{
        ResponseRow copy = *row;
        texts_copy(arena, RESPONSE, COUNT_OF(RESPONSE), &copy);
        return copy;
}

Case case_copy(Arena *arena, const Case *c)
{
        Case copy = *c;
        texts_copy(arena, CASES, COUNT_OF(CASES), &copy);
        copy.steps.items = arena_array(arena, Step, c->steps.count);
        for (size_t i = 0; i < c->steps.count; i++) {
                copy.steps.items[i] = c->steps.items[i];
                copy.steps.items[i].recipient = arena_text(arena, c->steps.items[i].recipient);
        }
        copy.follow_ups.items = arena_array(arena, FollowUp, c->follow_ups.count);
        for (size_t i = 0; i < c->follow_ups.count; i++) {
                copy.follow_ups.items[i] = c->follow_ups.items[i];
                copy.follow_ups.items[i].who = arena_text(arena, c->follow_ups.items[i].who);
                copy.follow_ups.items[i].what = arena_text(arena, c->follow_ups.items[i].what);
        }
        return copy;
}
