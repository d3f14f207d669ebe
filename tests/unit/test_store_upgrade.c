#include "old_store.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>

#include "base/clock.h"
#include "store/cases.h"
#include "store/counts.h"
#include "store/file.h"
#include "store/grouping.h"

/* A store as each released version of the program left it becomes one of this version, with all that was in it. */

typedef struct Released {
        const char *file;
        int64_t cases, responses, events, accepted, letters, next_offsets;
} Released;
static const Released RELEASED[] = {
        { "tests/data/store-version-1.sql", 9, 12, 17, 15, 2, 16 },
        { "tests/data/store-version-3.sql", 16, 25, 53, 21, 2, 33 },
};
#define VERSION_1 RELEASED[0].file

static Text schema_text(void)
{
        sqlite3_stmt *s;
        Buffer b = buffer_in(arena);
        const char *sql = "SELECT sql FROM sqlite_schema WHERE sql IS NOT NULL ORDER BY type, name";
        assert_int_equal(sqlite3_prepare_v2(store->db->sqlite->handle, sql, -1, &s, NULL), SQLITE_OK);
        while (sqlite3_step(s) == SQLITE_ROW)
                buffer_putf(&b, "%s\n", (const char *)sqlite3_column_text(s, 0));
        assert_int_equal(sqlite3_finalize(s), SQLITE_OK);
        return buffer_text(&b);
}

static void an_upgraded_store_has_the_schema_of_a_new_one(void **state UNUSED)
{
        assert_int_equal(open_at(":memory:"), 0);
        Text newest = schema_text();
        for (size_t i = 0; i < COUNT_OF(RELEASED); i++) {
                open_dump(RELEASED[i].file);
                assert_int_equal(query("PRAGMA user_version"), schema_version);
                assert_same_text(schema_text(), newest);
        }
}

static void every_case_of_an_older_store_is_there_with_its_events(void **state UNUSED)
{
        for (size_t i = 0; i < COUNT_OF(RELEASED); i++) {
                const Released *r = &RELEASED[i];
                open_dump(r->file);
                Case *cases;
                int count = store_cases(store, &(CaseFilter){ .now = NOON }, arena, &cases);
                assert_int_equal(count, r->cases);
                for (int n = 0; n < count; n++)
                        assert_replayed(&cases[n]);
                (void)sqlite3_exec(store->db->sqlite->handle, "PRAGMA trusted_schema = ON", NULL, NULL,
                                   NULL); /* as for analysts */
                assert_int_equal(query("SELECT count(*) FROM v_case"), r->cases);
                assert_int_equal(query("SELECT count(*) FROM v_response"), r->responses);
                assert_int_equal(query("SELECT count(*) FROM v_case_event"), r->events);
                assert_int_equal(query("SELECT count(*) FROM v_delivery WHERE state = 'accepted'"), r->accepted);
                assert_int_equal(query("SELECT count(*) FROM v_dead_letter"), r->letters);
                assert_int_equal(query("SELECT sum(next_offset) FROM v_offset"), r->next_offsets);
                StoreCounts counts = counts_at(NOON);
                assert_int_equal(counts.cases[CASE_OPEN] + counts.cases[CASE_CONTACTED] + counts.cases[CASE_CLOSED],
                                 r->cases);
                assert_int_equal(query("SELECT integrity_check = 'ok' FROM pragma_integrity_check"), 1);
        }
}

/* What operators were told of a channel, and whose address is no more, stood in one table until version 3. */
static void what_is_known_of_channels_survives_an_upgrade(void **state UNUSED)
{
        open_dump(RELEASED[1].file);
        assert_int_equal(query("SELECT count(*) FROM address_lost WHERE channel = 'hook-ben' AND recipient = 'ben'"),
                         1);
        assert_int_equal(query("SELECT count(*) FROM address_lost"), 1);
        assert_int_equal(query("SELECT notified_at = failing_since AND c.detail LIKE '%HTTP 401' FROM channel_state AS c "
                               "JOIN problem_log ON subject = c.name WHERE c.name = 'hook-joe'"),
                         1);
}

/* Such a list named its first case and no other. This one has fallen over, and the next one begins with case 5. */
static void a_list_that_waits_keeps_its_cases_through_an_upgrade(void **state UNUSED)
{
        write_directly(path, file_text(RELEASED[1].file));
        write_directly(path,
                       "DELETE FROM delivery; UPDATE cases SET state = 1, mode = 2;"
                       "UPDATE cases SET state = 3 WHERE number = 3; UPDATE figure SET deliveries_pending = 2;"
                       "INSERT INTO delivery SELECT column1, 0, 0, -1, column2, 0, 'joe', column3, 9, 11, column4, "
                       "1, 1, NULL, 1, 0, 0, NULL, 0, 0, column5 FROM (VALUES "
                       "(1, 1, 'chat', 0, '2'), (2, 1, 'mail', 0, '2'), (3, 3, 'mail', 1, '5'))");
        assert_int_equal(open_at(path), 0);
        int64_t *cases;
        Delivery *ways;
        assert_int_equal(store_list_cases(store, 1, arena, &cases), 2);
        assert_true(cases[0] == 2 && cases[1] == 4);
        assert_int_equal(store_list(store, 1, arena, &ways), 2);
        assert_true(ways->message == MESSAGE_LIST && list_kind(ways, NULL) == LIST_OF_TOO_OLD);
        assert_int_equal(counts_at(NOON).deliveries_pending, 4);
}

/* A table where a view should be: the last step of an upgrade cannot be done. */
static void an_upgrade_that_fails_leaves_the_store_as_it_was(void **state UNUSED)
{
        Text message = TEXT_NONE;
        write_directly(path, file_text(VERSION_1));
        write_directly(path, "DROP VIEW v_offset; CREATE TABLE v_offset (a)");
        assert_true(store_open(path, arena, &store, &message) < 0);
        assert_null(store);
        assert_non_null(strstr(message.data, "v_offset"));
        assert_int_equal(ask_directly(path, "PRAGMA user_version"), 1);
        assert_int_equal(ask_directly(path, "SELECT count(*) FROM v_case"), 9);
        write_directly(path, "DROP TABLE v_offset");
        assert_int_equal(open_at(path), 0);
        assert_int_equal(query("PRAGMA user_version"), schema_version);
}

static void a_clock_that_is_behind_does_not_shorten_the_life_of_the_backup(void **state UNUSED)
{
        const WallTime written_at = wall_add(clock_wall(), span_times(SPAN_DAY, 400));
        const struct timespec written = { .tv_sec = written_at.us / SPAN_SECOND.us };
        DatabaseCopy *copies;
        write_directly(path, file_text(VERSION_1));
        write_directly(path, "PRAGMA journal_mode = WAL");
        assert_int_equal(utimensat(AT_FDCWD, path, (struct timespec[]){ written, written }, 0), 0);
        assert_int_equal(open_at(path), 0);
        assert_int_equal(store_copies_beside(path, false, arena, &copies), 1);
        assert_int_equal(copies[0].expires_at.us, written.tv_sec * SPAN_SECOND.us + DATABASE_COPY_LIFETIME.us);
}

static void a_store_is_not_upgraded_without_a_backup(void **state UNUSED)
{
        const char *backup = arena_textf(arena, "%s.schema-1.bak", path).data;
        Text message;
        struct stat info;
        write_directly(path, file_text(VERSION_1));
        assert_int_equal(mkdir(backup, 0700), 0);
        assert_true(store_open(path, arena, &store, &message) < 0);
        assert_non_null(strstr(message.data, "could not back up"));
        assert_int_equal(ask_directly(path, "PRAGMA user_version"), 1);
        assert_int_equal(rmdir(backup), 0);
        assert_int_equal(open_at(path), 0);
        assert_int_equal(store_verify(backup, arena, &message), 0);
        assert_int_equal(ask_directly(backup, "PRAGMA user_version"), 1);
        assert_int_equal(ask_directly(backup, "SELECT count(*) FROM v_case"), 9);
        assert_true(stat(backup, &info) == 0 && (info.st_mode & 0777) == 0600);
}

int main(void)
{
        (void)umask(0077);
        const struct CMUnitTest tests[] = {
                ON_DISK(an_upgraded_store_has_the_schema_of_a_new_one),
                ON_DISK(every_case_of_an_older_store_is_there_with_its_events),
                ON_DISK(what_is_known_of_channels_survives_an_upgrade),
                ON_DISK(a_list_that_waits_keeps_its_cases_through_an_upgrade),
                ON_DISK(an_upgrade_that_fails_leaves_the_store_as_it_was),
                ON_DISK(a_store_is_not_upgraded_without_a_backup),
                ON_DISK(a_clock_that_is_behind_does_not_shorten_the_life_of_the_backup),
        };
        return cmocka_run_group_tests(tests, NULL, NULL);
}
