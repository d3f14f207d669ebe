/* old_store.h - for tests of databases that earlier releases wrote: loads an SQL dump, and replays its cases.
 * Owns:    nothing. It uses the arena, the store and the path of store_sample.h. */
#pragma once

#include <zlib.h>
#undef OF /* db/row.h has a macro of the same name. */

#include "store_sample.h"

#include "db/row.h"
#include "store/cases.h"
#include "store/events.h"
#include "store/internal.h"

/* The file may be compressed with gzip. */
static UNUSED const char *file_text(const char *name)
{
        gzFile f = gzopen(name, "r");
        assert_non_null(f);
        Buffer b = buffer_in(arena);
        int n;
        while ((n = gzread(f, buffer_room(&b, 65536), 65536)) > 0)
                b.len += (size_t)n;
        assert_int_equal(n, 0);
        assert_int_equal(gzclose(f), Z_OK);
        buffer_put_char(&b, '\0');
        return b.data;
}

static UNUSED void write_directly(const char *file, const char *sql)
{
        sqlite3 *db;
        char *message = NULL;
        assert_int_equal(sqlite3_open(file, &db), SQLITE_OK);
        if (sqlite3_exec(db, sql, NULL, NULL, &message) != SQLITE_OK)
                fail_msg("%s", message);
        assert_int_equal(sqlite3_close(db), SQLITE_OK);
}

static UNUSED int64_t ask_directly(const char *file, const char *sql)
{
        sqlite3 *db;
        sqlite3_stmt *s;
        assert_int_equal(sqlite3_open(file, &db), SQLITE_OK);
        assert_int_equal(sqlite3_prepare_v2(db, sql, -1, &s, NULL), SQLITE_OK);
        assert_int_equal(sqlite3_step(s), SQLITE_ROW);
        int64_t value = sqlite3_column_int64(s, 0);
        assert_int_equal(sqlite3_finalize(s), SQLITE_OK);
        assert_int_equal(sqlite3_close(db), SQLITE_OK);
        return value;
}

/* Replaces the test's store with the dump, which is migrated as it is opened. The migration's backup is removed. */
static UNUSED void open_dump(const char *dump)
{
        store = store_free(store);
        (void)unlink(path);
        write_directly(path, file_text(dump));
        const int64_t version = ask_directly(path, "PRAGMA user_version");
        assert_int_equal(open_at(path), 0);
        (void)unlink(arena_textf(arena, "%s.schema-%lld.bak", path, (long long)version).data);
}

static UNUSED Text bound_value_text(const BoundValue *value)
{
        if (value->kind == BOUND_INTEGER || value->kind == BOUND_TIME)
                return arena_textf(arena, "%lld", (long long)value->integer);
        if (value->kind == BOUND_REAL)
                return value->real.is_known ? arena_textf(arena, "%.17g", value->real.number) : TEXT("NULL");
        return value->text.data ? arena_join(arena, TEXT("'"), value->text, TEXT("'")) : TEXT("NULL");
}

/* Returns what the store would write for the case, indexed like the columns of the table cases. */
static UNUSED const Text *case_column_texts(const Case *c)
{
        const Table *table = &store_tables[0];
        BoundValue values[MARKS_MAX];
        Text *texts = arena_array(arena, Text, table->count);
        const int count = row_bind(store->db, table, '?', c, values);
        int used = 0;
        assert_true(count > 0);
        for (size_t i = 0; i < table->count; i++)
                texts[i] = table->columns[i].kind == COLUMN_OF_VIEW ? TEXT_NONE : bound_value_text(&values[used++]);
        assert_int_equal(used, count);
        return texts;
}

/* Compares every stored column, so that a new member of Case is covered without a change here. */
static UNUSED void assert_same_columns(const Case *replayed, const Case *stored)
{
        const Table *table = &store_tables[0];
        const Text *actual = case_column_texts(replayed), *expected = case_column_texts(stored);
        int differences = 0;
        for (size_t i = 0; i < table->count; i++) {
                if (text_equal(actual[i], expected[i]))
                        continue;
                print_error("case %lld: %s replays to " TEXT_F ", but is stored as " TEXT_F "\n",
                            (long long)stored->number, table->columns[i].name, TEXT_ARG(actual[i]),
                            TEXT_ARG(expected[i]));
                differences++;
        }
        assert_int_equal(differences, 0);
}

/* Checks guarantee S5, on which undo relies, and that store_case_then() agrees with the replay after each event. */
static UNUSED void assert_replayed(const Case *c)
{
        EventRow *events; /* the newest first */
        Case replayed = { .number = c->number };
        assert_int_equal(store_events(store, c->number, PAGE_ALL, arena, &events), c->sequence);
        for (int i = c->sequence - 1; i >= 0; i--) {
                CaseOutcome outcome;
                assert_int_equal(events[i].sequence, c->sequence - i);
                assert_true(events[i].event.at.us > 0);
                case_step(&replayed, &events[i].event, arena, &outcome);
                if (!outcome.is_recorded)
                        fail_msg("case %lld: the replay skips event %d: %s", (long long)c->number, events[i].sequence,
                                 outcome.refusal ? outcome.refusal : "it changes nothing");
                replayed = outcome.next;
                Case then;
                CaseEvent event;
                assert_int_equal(store_case_then(store, c->number, replayed.sequence, arena, &event, &then), 0);
                assert_same_columns(&replayed, &then);
                assert_int_equal(event.kind, events[i].event.kind);
        }
        assert_same_columns(&replayed, c);
}
