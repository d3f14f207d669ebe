/* Histories that earlier releases stored still replay to the same cases (guarantee S5). Each of them depends on a condition
 * on CaseEvent.engine in daemon/domain/case. tests/upgrade/RELEASE/replay.scn has the input, and explains each case. */
#include "old_store.h"

#include <sys/stat.h>

typedef struct Recording {
        const char *dump;
        int32_t engine;
        int cases;
} Recording;

static const Recording ENGINE_1 = { "tests/upgrade/3f9903bd/replay.sql.gz", 1, 2 };
static const Recording ENGINE_2 = { "tests/upgrade/c5571813/replay.sql.gz", 2, 4 };
static const Recording ENGINE_3 = { "tests/upgrade/9ae739c9/replay.sql.gz", 3, 11 };
static const Recording ENGINE_4 = { "tests/upgrade/5af6ffc4/replay.sql.gz", 4, 8 };

/* Returns the column's values in all cases, as SQL literals. */
static Text column_values(sqlite3 *db, const char *column)
{
        sqlite3_stmt *s;
        Buffer b = buffer_in(arena);
        const Text sql = arena_textf(arena, "SELECT quote(%s) FROM cases ORDER BY number", column);
        assert_int_equal(sqlite3_prepare_v2(db, sql.data, -1, &s, NULL), SQLITE_OK);
        buffer_putf(&b, "%s:", column);
        while (sqlite3_step(s) == SQLITE_ROW)
                buffer_putf(&b, " %s", (const char *)sqlite3_column_text(s, 0));
        assert_int_equal(sqlite3_finalize(s), SQLITE_OK);
        return buffer_text(&b);
}

/* A migration may rebuild a column by replaying the events. A replay would then only be compared with itself. */
static void assert_migration_kept_cases(const char *dump)
{
        sqlite3 *old;
        sqlite3_stmt *columns;
        assert_int_equal(sqlite3_open(":memory:", &old), SQLITE_OK);
        assert_int_equal(sqlite3_exec(old, file_text(dump), NULL, NULL, NULL), SQLITE_OK);
        assert_int_equal(sqlite3_prepare_v2(old, "SELECT * FROM cases", -1, &columns, NULL), SQLITE_OK);
        for (int i = 0; i < sqlite3_column_count(columns); i++) {
                const char *name = sqlite3_column_name(columns, i);
                assert_same_text(column_values(store->db->sqlite->handle, name), column_values(old, name));
        }
        assert_int_equal(sqlite3_finalize(columns), SQLITE_OK);
        assert_int_equal(sqlite3_close(old), SQLITE_OK);
}

static void assert_recording_replays(const Recording *recording)
{
        open_dump(recording->dump);
        assert_migration_kept_cases(recording->dump);
        assert_int_equal(query("SELECT min(detail ->> 'engine') FROM case_event"), recording->engine);
        assert_int_equal(query("SELECT max(detail ->> 'engine') FROM case_event"), recording->engine);
        assert_int_equal(query("SELECT count(*) FROM cases"), recording->cases);
        for (int number = 1; number <= recording->cases; number++) {
                const Case c = load(number);
                assert_replayed(&c);
        }
}

static void histories_of_engine_1_replay_to_the_stored_cases(void **state UNUSED)
{
        assert_recording_replays(&ENGINE_1);
}

static void histories_of_engine_2_replay_to_the_stored_cases(void **state UNUSED)
{
        assert_recording_replays(&ENGINE_2);
}

static void histories_of_engine_3_replay_to_the_stored_cases(void **state UNUSED)
{
        assert_recording_replays(&ENGINE_3);
}

static void histories_of_engine_4_replay_to_the_stored_cases(void **state UNUSED)
{
        assert_recording_replays(&ENGINE_4);
}

/* Engine 3 stored no resolution attempts, so the migration builds them by a replay. Its events do not say whether a
 * correction changed the address for messages, so any correction counts. Staff corrected case 7, and not case 6. */
static void any_correction_of_engine_3_marks_the_rebuilt_resolution_attempt(void **state UNUSED)
{
        open_dump(ENGINE_3.dump);
        const ResolutionList corrected = load(7).resolutions, uncorrected = load(6).resolutions;
        assert_int_equal(corrected.count, 1);
        assert_true(corrected.items[0].is_corrected);
        assert_int_equal(uncorrected.count, 1);
        assert_false(uncorrected.items[0].is_corrected);
}

int main(void)
{
        (void)umask(0077);
        const struct CMUnitTest tests[] = {
                ON_DISK(histories_of_engine_1_replay_to_the_stored_cases),
                ON_DISK(histories_of_engine_2_replay_to_the_stored_cases),
                ON_DISK(histories_of_engine_3_replay_to_the_stored_cases),
                ON_DISK(histories_of_engine_4_replay_to_the_stored_cases),
                ON_DISK(any_correction_of_engine_3_marks_the_rebuilt_resolution_attempt),
        };
        return cmocka_run_group_tests(tests, NULL, NULL);
}
