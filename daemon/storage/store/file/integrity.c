/* The store is looked through while it is in use, one table with its indexes at a time. */
#include "store/file.h"
#include "store/schema.h"

enum {
        NEW_PAGES_MAX = 128,
        CHECK_PAGES_MAX = 32768 /* 256 MiB: a table of 320 MB took 0.2 s, and 2.3 s where nothing of it was in memory */
};

STATEMENT(SQL_TABLE_CHECK, SCAN, EITHER("SELECT quick_check AS {text} FROM pragma_quick_check(?)", ""));

static int table_check(Store *store, Text name, Arena *arena)
{
        Text said, line;
        int r = row_find(store->db, &SQL_TABLE_CHECK, VALUES(V_TEXT(name)), arena, &said);
        if (r < 0 || text_is(said, "ok"))
                return r;
        Text head = TEXT("*** in database main ***\n"); /* then a line for each place */
        Text rest = text_starts(said, head) ? text_from_offset(said, head.len) : said;
        (void)text_split(&rest, '\n', &line);
        return db_damaged(store->db, "table " TEXT_F ": " TEXT_F, TEXT_ARG(name), TEXT_ARG(line));
}

STATEMENT(SQL_TABLES, SCAN,
          EITHER("SELECT name AS {text} FROM sqlite_schema WHERE type = 'table'",
                "SELECT tablename::text AS {text} FROM pg_tables WHERE schemaname = current_schema") " ORDER BY 1");
STATEMENT(SQL_PAGES, SCAN, EITHER("SELECT page_count FROM pragma_page_count", ""));

int store_check_step(Store *store, StoreCheck *check)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        Text *names;
        int64_t pages, cases;
        must(!store->db->is_shared);
        int r = check->tables = rows_find(store->db, &SQL_TABLES, NULL, arena, &names);
        if (r >= 0)
                r = number_find(store->db, &SQL_PAGES, NULL, 0, &pages);
        if (r >= 0)
                r = number_find(store->db, &SQL_CASE_LAST, NULL, 0, &cases);
        if (r < 0)
                return r;
        check->is_too_large = pages > CHECK_PAGES_MAX;
        const bool is_new = cases == 0 && pages < NEW_PAGES_MAX; /* all of it now, before it has grown */
        for (int end = is_new ? check->tables : check->checked + 1;
             !check->is_too_large && r >= 0 && check->checked < end;) {
                r = table_check(store, names[check->checked], arena);
                check->checked += r >= 0;
        }
        check->is_done = r >= 0 && (check->is_too_large || check->checked >= check->tables);
        return r;
}
