#include <pthread.h>
#include <sys/stat.h>
#include <unistd.h>

#include "engine/engine.h"
#include "store/cases.h"
#include "store/id.h"
#include "store/meta.h"
#include "store/reporting.h"
#include "store_turns.h"
#include "txn/batch.h"

/* A second connection beside the one that writes. */
static Store *reader;

static int open_both(void **state)
{
        return make_folder(state) < 0 || open_at(path) < 0 || turns_prepare() < 0 ||
                               store_open_reader(store, &reader) < 0
                       ? -1
                       : 0;
}

static int close_both(void **state)
{
        reader = store_free(reader);
        return take_folder(state);
}

static int cases_seen(void)
{
        Case *cases;
        int count = store_cases(reader, &(CaseFilter){ .limit = 10000 }, arena, &cases);
        for (int i = 0; i < count; i++) {
                assert_same_text(cases[i].policy_name, ONE_DAY.name);
                assert_same_text(cases[i].source, TEXT("relationship"));
        }
        return count;
}

static void it_sees_what_was_committed_when_it_began_and_nothing_later(void **state UNUSED)
{
        assert_int_equal(store_begin(reader), 0);
        assert_int_equal(cases_seen(), 0);
        assert_int_equal(turn_add(0), 0);
        assert_int_equal(cases_seen(), 0);
        assert_int_equal(store_commit(reader), 0);
        assert_int_equal(store_begin(reader), 0);
        assert_int_equal(cases_seen(), turn_answers); /* with names that came later than the connection */
        assert_int_equal(store_commit(reader), 0);
}

static void it_cannot_write(void **state UNUSED)
{
        assert_int_equal(sqlite3_exec(reader->db->sqlite->handle, "DELETE FROM cases", NULL, NULL, NULL),
                         SQLITE_READONLY);
        assert_int_equal(store_meta_set(reader, "a", TEXT("x")), -EROFS);
}

static void a_long_look_holds_up_no_turn_and_the_log_is_short_again_afterwards(void **state UNUSED)
{
        int64_t offset = 0;
        assert_int_equal(turn_add(offset), 0);
        assert_int_equal(store_begin(reader), 0);
        assert_int_equal(cases_seen(), turn_answers);
        for (int turns = 0; turns < 400; turns++)
                assert_int_equal(turn_add(offset += turn_answers), 0);
        assert_int_equal(cases_seen(), turn_answers);
        assert_int_equal(store_commit(reader), 0);
        int during = store->db->sqlite->log_copied + store->db->sqlite->log_frames;
        assert_int_equal(log_to_file(store->db), 0);
        assert_int_equal(turn_add(offset += turn_answers), 0);
        assert_true(during > 4000);
        assert_true(store->db->sqlite->log_copied + store->db->sqlite->log_frames < 100);
        assert_sound();
}

/* The file is extended as a long read would leave it; SQLite ignores what follows the last valid frame. */
static void an_oversized_wal_shrinks_in_steps(void **state UNUSED)
{
        static const int EXPECTED_MIB[] = { 70, 66, 64, 64 };
        const char *wal = arena_textf(arena, "%s-wal", path).data;
        assert_int_equal(truncate(wal, 74 << 20), 0);
        for (size_t i = 0; i < COUNT_OF(EXPECTED_MIB); i++) {
                struct stat status;
                store->db->sqlite->log_frames = 4000; /* a checkpoint is due, whether the daemon is busy or idle */
                assert_int_equal(i % 2 ? sqlite_checkpoint(store->db) : sqlite_log_limit(store->db), 0);
                assert_int_equal(turn_add((int64_t)i * turn_answers), 0);
                assert_int_equal(stat(wal, &status), 0);
                assert_int_equal(status.st_size >> 20, EXPECTED_MIB[i]);
        }
        assert_sound();
}

static int interrupted(void *userdata UNUSED)
{
        store_interrupt(reader);
        return 0;
}

static void an_interrupted_look_is_no_damage(void **state UNUSED)
{
        sqlite3_stmt *s;
        const char *endless = "WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT sum(i) FROM n";
        assert_int_equal(sqlite3_prepare_v2(reader->db->sqlite->handle, endless, -1, &s, NULL), SQLITE_OK);
        sqlite3_progress_handler(reader->db->sqlite->handle, 1000, interrupted, NULL);
        assert_int_equal(sqlite_failed(reader->db, sqlite3_step(s)), -ECANCELED);
        sqlite3_progress_handler(reader->db->sqlite->handle, 0, NULL, NULL);
        assert_int_equal(sqlite3_finalize(s), SQLITE_INTERRUPT);
        assert_int_equal(store_failure(store), 0);
}

static int fact_take(const Fact *fact UNUSED, void *room)
{
        return --*(int *)room >= 0 ? 0 : -E2BIG;
}

static void a_walk_visits_each_case_once_and_one_that_is_given_up_is_no_damage(void **state UNUSED)
{
        begin();
        for (int i = 1; i <= 5; i++) {
                Case c = sample_case(1000 + i);
                c.measure.asked_at = NOON;
                add(&c);
        }
        commit();
        int room = 2;
        assert_int_equal(store_begin(reader), 0);
        assert_int_equal(store_facts(reader, WALL_NONE, WALL_NEVER, fact_take, &room), -E2BIG);
        assert_int_equal(room, -1);
        room = 5;
        assert_int_equal(store_end(reader, store_facts(reader, WALL_NONE, WALL_NEVER, fact_take, &room)), 0);
        assert_int_equal(room, 0);
        assert_int_equal(store_failure(store), 0);
}

/* ---- facts ------------------------------------------------------------------------------------------------------ */

enum {
        MANY = 6000 /* more than one fetch from PostgreSQL */
};

static void sql_do(const char *sql)
{
        if (postgres_conninfo())
                (void)postgres_ask(sql, NULL);
        else
                assert_int_equal(sqlite3_exec(store->db->sqlite->handle, sql, NULL, NULL, NULL), SQLITE_OK);
}

#define IF(number, then, otherwise) "CASE WHEN " number " <> 0 THEN " then " ELSE " otherwise " END"

/* Each column is now as in the case before, now not, now null. The last numbers are far away. */
static void many_cases_add(void)
{
        begin();
        for (int i = 1; i <= MANY; i++) {
                Case c = sample_case(i);
                c.measure.asked_at = noon_plus(i);
                c.id = id_of_case(c.measure.asked_at, c.source, c.customer);
                add(&c);
        }
        commit();
        /* clang-format off */
        sql_do("UPDATE cases SET first_mode = number % 5, is_drill = " IF("number % 101", "0", "1") ", "
               "is_woken = " IF("number % 50", "0", "1") ", promised_at = nullif(number % 7, 0) + asked_at, "
               "first_contact_at = nullif(number / 2 % 3, 0) + asked_at, closed_at = nullif(number % 4, 0), "
               "window_ends_at = number / 3, owner = nullif('o' || (number % 9), 'o0'), "
               "rep = nullif('rep-' || (number / 2 % 300), 'rep-7'), rep_unit = " IF("number % 6", "'South'", "''") ", "
               "department = substr(replace('xxxxxxxxxxxxxxx', 'x', 'a name that is long,'), 1, "
               "CAST(nullif(number % 300, 0) AS INTEGER)), territory = 'T' || number, "
               "rule = " IF("number % 3", "rule", "NULL") ", source = " IF("number % 8", "source", "0") ", "
               "outcome = " IF("number % 3", IF("number % 2", "'lost'", "'recovered'"), "NULL") ", "
               "cause = " IF("number % 5", "'her cellar'", "NULL") ", value = nullif(number % 4, 1) / 3.0, "
               "our_delay = number % 11 / 9, worked = nullif(number % 3, 1), score = nullif(number % 11, 4), "
               "second_score = nullif(number / 4 % 3, 2), second_at = nullif(number % 2, 0), confirmation = number % 4;"
               "UPDATE cases SET number = number + 1000000000000 WHERE number > 5900");
        /* clang-format on */
}

static int fact_put(const Fact *f, void *b)
{
        const int64_t integers[] = { f->number,        f->mode,         f->asked_at.us,  f->promised_at.us,
                                     f->reached_at.us, f->closed_at.us, f->second_at.us, f->waits_until.us,
                                     f->outcome,       f->our_delay.us, f->confirmation };
        const Text texts[] = { f->owner, f->rep, f->unit, f->department, f->territory, f->rule, f->source, f->cause };
        const Real reals[] = { f->value, f->amount, f->worked, f->score, f->second_score };
        buffer_put(b, (Text){ (const char *)integers, sizeof(integers) });
        for (size_t i = 0; i < COUNT_OF(texts); i++) {
                buffer_put(b, texts[i].data ? texts[i] : TEXT("absent"));
                buffer_put_char(b, '|');
        }
        for (size_t i = 0; i < COUNT_OF(reals); i++)
                buffer_put(b, reals[i].is_known ? (Text){ (const char *)&reals[i].number, sizeof(double) } : TEXT("?"));
        return 0;
}

static uint64_t facts_hash(Store *of, WallTime from, WallTime until)
{
        CLEANUP(arena_freep) Arena *memory = arena_new(4 << 20);
        Buffer b = buffer_in(memory);
        assert_int_equal(store_facts(of, from, until, fact_put, &b), 0);
        return text_hash(buffer_text(&b));
}

static void assert_reader_agrees(WallTime from, WallTime until)
{
        assert_int_equal(store_begin(reader), 0);
        assert_int_equal(facts_hash(reader, from, until), facts_hash(store, from, until));
        store_rollback(reader);
}

/* Each commit moves something from one case to another. */
static void *values_move(void *is_done)
{
        for (int i = 0; i < 300; i++) {
                char sql[200];
                (void)snprintf(sql, sizeof(sql),
                               "UPDATE cases SET our_delay = our_delay + " IF("number - %d", "-1",
                                                                              "1") " WHERE number IN (%d, %d)",
                               i % 3 * 300 + 1, i % 3 * 300 + 1, i % 2 * 300 + 2);
                sql_do(sql);
        }
        *(atomic_bool *)is_done = true;
        return NULL;
}

static int delay_add(const Fact *f, void *sum)
{
        *(int64_t *)sum += f->our_delay.us;
        return 0;
}

static void a_walk_sees_one_moment_however_much_is_written_beside_it(void **state UNUSED)
{
        atomic_bool is_done = false;
        pthread_t writer;
        int64_t whole = 0;
        many_cases_add();
        assert_int_equal(store_facts(store, WALL_NONE, WALL_NONE, delay_add, &whole), 0);
        assert_int_equal(pthread_create(&writer, NULL, values_move, &is_done), 0);
        int wrong = 0;
        while (!is_done) {
                int64_t sum = 0;
                wrong += store_begin(reader) < 0 || store_facts(reader, WALL_NONE, WALL_NONE, delay_add, &sum) < 0 ||
                         sum != whole;
                store_rollback(reader);
        }
        assert_int_equal(pthread_join(writer, NULL), 0);
        assert_int_equal(wrong, 0);
        assert_reader_agrees(WALL_NONE, WALL_NONE);
}

static void a_row_that_cannot_be_read_fails_only_its_own_period(void **state UNUSED)
{
        int room = MANY;
        many_cases_add();
        sql_do("UPDATE cases SET outcome = 'unheard of' WHERE number = 302");
        assert_reader_agrees(noon_plus(303), WALL_NONE);
        assert_reader_agrees(noon_plus(290), noon_plus(302));
        assert_int_equal(store_begin(reader), 0);
        assert_int_equal(store_end(reader, store_facts(reader, WALL_NONE, WALL_NONE, fact_take, &room)), -EUCLEAN);
}

static int fact_refuse(const Fact *fact, void *userdata UNUSED)
{
        return fact->number == 1 ? -EUCLEAN : 0;
}

static void what_a_visit_cannot_read_is_not_passed_over(void **state UNUSED)
{
        many_cases_add();
        assert_int_equal(store_begin(reader), 0);
        assert_int_equal(store_end(reader, store_facts(reader, WALL_NONE, WALL_NONE, fact_refuse, NULL)), -EUCLEAN);
}

static int fact_interrupt(const Fact *fact UNUSED, void *count)
{
        store_interrupt(reader);
        return ++*(int *)count;
}

static void an_interrupt_between_statements_ends_only_that_transaction(void **state UNUSED)
{
        int room = 1000;
        assert_int_equal(store_begin(reader), 0);
        store_interrupt(reader);
        assert_int_equal(store_end(reader, store_facts(reader, WALL_NONE, WALL_NONE, fact_take, &room)), -ECANCELED);
        store_interrupt(reader); /* too late */
        assert_int_equal(store_begin(reader), 0);
        assert_int_equal(store_end(reader, store_facts(reader, WALL_NONE, WALL_NONE, fact_take, &room)), 0);
        assert_int_equal(store_failure(store), 0);
}

static void an_interrupt_ends_a_walk(void **state UNUSED)
{
        int count = 0;
        many_cases_add();
        assert_int_equal(store_begin(reader), 0);
        assert_int_equal(store_end(reader, store_facts(reader, WALL_NONE, WALL_NONE, fact_interrupt, &count)),
                         -ECANCELED);
        assert_int_equal(count, 1);
        assert_reader_agrees(WALL_NONE, WALL_NONE);
}

static void damage_that_one_connection_meets_ends_all_writing(void **state UNUSED)
{
        assert_int_equal(db_damaged(reader->db, "row %d is missing", 7), -EUCLEAN);
        assert_int_equal(store_failure(store), -EUCLEAN);
        assert_string_equal(store_error(store), "row 7 is missing");
        assert_int_equal(store_begin(store), -EUCLEAN);
}

/* The table of channels is the same for both, and ahead of what is committed. */
static void a_look_forgets_no_channel_row_that_is_just_being_stored(void **state UNUSED)
{
        Config config = { .references = 2 };
        Engine *engine;
        Session *session, *looker;
        Text words;
        reader = store_free(reader);
        assert_int_equal(engine_new(store, arena, &engine, &words), 0);
        session = engine_session(engine);
        store = NULL; /* the turn's */
        assert_int_equal(session_new_reader(session, &looker), 0);
        (void)channels_row(session_channels(session), TEXT("slack"), false, arena);
        assert_int_equal(session_begin_read(looker, &config), 0);
        session_end_read(looker);
        assert_same_text(channels_relief(session_channels(session), TEXT("slack"), HEALTH_CHANNEL_WORKS), TEXT("slack"));
        (void)session_free(looker);
        (void)engine_free(engine);
}

#define BESIDE(name) cmocka_unit_test_setup_teardown(name, open_both, close_both)

int main(void)
{
        const struct CMUnitTest tests[] = {
                BESIDE(it_sees_what_was_committed_when_it_began_and_nothing_later),
                BESIDE(a_look_forgets_no_channel_row_that_is_just_being_stored),
                BESIDE(a_walk_visits_each_case_once_and_one_that_is_given_up_is_no_damage),
                BESIDE(damage_that_one_connection_meets_ends_all_writing),
                BESIDE(a_walk_sees_one_moment_however_much_is_written_beside_it),
                BESIDE(a_row_that_cannot_be_read_fails_only_its_own_period),
                BESIDE(what_a_visit_cannot_read_is_not_passed_over),
                BESIDE(an_interrupt_between_statements_ends_only_that_transaction),
                BESIDE(an_interrupt_ends_a_walk),
        };
        const struct CMUnitTest of_sqlite[] = {
                BESIDE(it_cannot_write),
                BESIDE(a_long_look_holds_up_no_turn_and_the_log_is_short_again_afterwards),
                BESIDE(an_oversized_wal_shrinks_in_steps),
                BESIDE(an_interrupted_look_is_no_damage),
        };

        int failed = cmocka_run_group_tests(tests, NULL, NULL);
        return failed + (postgres_conninfo() ? 0 : cmocka_run_group_tests(of_sqlite, NULL, NULL));
}
