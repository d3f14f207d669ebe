#include "report/figures.h"
#include "store_turns.h"
#include "turn/turn.h"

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
        assert_int_equal(sqlite3_exec(reader->db, "DELETE FROM cases", NULL, NULL, NULL), SQLITE_READONLY);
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
        int during = store->log_copied + store->log_frames;
        assert_int_equal(log_to_file(store), 0);
        assert_int_equal(turn_add(offset += turn_answers), 0);
        assert_true(during > 4000);
        assert_true(store->log_copied + store->log_frames < 100);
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
        assert_int_equal(sqlite3_prepare_v2(reader->db, endless, -1, &s, NULL), SQLITE_OK);
        sqlite3_progress_handler(reader->db, 1000, interrupted, NULL);
        assert_int_equal(store_failed(reader, sqlite3_step(s)), -ECANCELED);
        sqlite3_progress_handler(reader->db, 0, NULL, NULL);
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

/* Some reps and units are in one half only, and there are more territories than a half has room for, more
 * departments than the whole. */
static void many_cases_add(void)
{
        begin();
        for (int i = 1; i <= 12000; i++) {
                Case c = sample_case(i);
                c.territory = arena_textf(arena, "T-%d", i * 7 % 5000);
                c.owner = c.measure.rep = arena_textf(arena, "rep-%d", i / 2500 + i % 7);
                c.measure.unit = arena_textf(arena, "unit-%d", 9 - i / 4000);
                c.measure.department = arena_textf(arena, "D-%d", i / 2);
                c.measure.asked_at = noon_plus(i);
                c.measure.promised_at = c.window_ends_at = noon_plus(i + 5000);
                c.first_contact_at = i % 5 > 0 ? noon_plus(i + i * 31 % 9000) : WALL_NONE;
                add(&c);
        }
        commit();
        assert_int_equal(
                sqlite3_exec(
                        store->db,
                        "UPDATE cases SET value = number % 97, worked = number % 1013, our_delay = (number % 11 = 0) "
                        "* 1000000000, confirmation = number % 4, first_mode = iif(number % 13, 0, 1)",
                        NULL, NULL, NULL),
                SQLITE_OK);
}

static Text table_text(Store *from, const FigureQuery *query)
{
        const Config config = { .reports.at_least = 5 };
        FigureTable table;
        Buffer b = buffer_in(arena);
        assert_int_equal(figures_make(from, &config, query, arena, &table), 0);
        assert_true(table.all.cases > 1000 && table.all.untold > 0 && table.all.of[FIGURE_WAIT].estimate.value > 0);
        for (size_t i = 0; i <= table.by[0].count; i++) {
                const Figures *g = i == 0 ? &table.all : &table.by[0].items[i - 1];
                JsonWriter w = json_writer(&b);
                json_open(&w, '{');
                json_members(&w, J_TEXT("unit", g->unit), J_INTEGER("untold", g->untold));
                figures_write(&w, g, &(Notation){ 0 });
                json_close(&w, '}');
        }
        return buffer_text(&b);
}

/* The writer has no twin, and reads them one by one. */
static void figures_that_are_counted_in_two_halves_are_the_same(void **state UNUSED)
{
        const WallTime now = noon_plus(15000);
        const FigureQuery queries[] = {
                { .now = now, .by = { BY_REP } },
                { .now = now, .by = { BY_TERRITORY } },
                { .now = now, .by = { BY_DEPARTMENT } },
                { .now = now, .by = { BY_RULE }, .scope = BY_UNIT, .name = TEXT("unit-8"), .sees_others = true },
        };
        many_cases_add();
        for (size_t i = 0; i < COUNT_OF(queries); i++)
                assert_true(text_equal(table_text(reader, &queries[i]), table_text(store, &queries[i])));
}

static void what_ends_either_half_ends_the_walk(void **state UNUSED)
{
        many_cases_add();
        for (int short_of = 0; short_of <= 2; short_of++) {
                int rooms[3] = { 6000, 6000 };
                rooms[short_of]--;
                assert_int_equal(
                        store_facts_halved(reader, WALL_NONE, WALL_NONE, true, fact_take, &rooms[0], &rooms[1]),
                        short_of < 2 ? -E2BIG : 0);
                assert_int_equal(rooms[0] + rooms[1], -(short_of < 2));
        }
}

static void damage_that_one_connection_meets_ends_all_writing(void **state UNUSED)
{
        assert_int_equal(store_damaged(reader, "row %d is missing", 7), -EUCLEAN);
        assert_int_equal(store_failure(store), -EUCLEAN);
        assert_string_equal(store_error(store), "row 7 is missing");
        assert_int_equal(store_begin(store), -EUCLEAN);
}

/* The table of channels is the same for both, and ahead of what is committed. */
static void a_look_forgets_nothing_that_operators_are_just_told(void **state UNUSED)
{
        Config config = { .references = 2 };
        Turn *turn, *looker;
        Text words, name;
        WallTime since = WALL_NEVER;
        reader = store_free(reader);
        assert_int_equal(turn_new(store, arena, &turn, &words), 0);
        store = NULL; /* the turn's */
        assert_int_equal(turn_new_reader(turn, &looker), 0);
        assert_int_equal(channels_trouble(turn_channels(turn), TEXT("slack"), NOON, &name), TROUBLE_OF_CHANNEL);
        assert_int_equal(turn_look(looker, &config), 0);
        turn_look_end(looker);
        (void)channels_relief(turn_channels(turn), TEXT("slack"), HEALTH_CHANNEL_WORKS, &since);
        assert_int_equal(since.us, NOON.us);
        (void)turn_free(looker);
        (void)turn_free(turn);
}

#define BESIDE(name) cmocka_unit_test_setup_teardown(name, open_both, close_both)

int main(void)
{
        const struct CMUnitTest tests[] = {
                BESIDE(it_sees_what_was_committed_when_it_began_and_nothing_later),
                BESIDE(a_look_forgets_nothing_that_operators_are_just_told),
                BESIDE(a_walk_visits_each_case_once_and_one_that_is_given_up_is_no_damage),
                BESIDE(damage_that_one_connection_meets_ends_all_writing),
        };
        const struct CMUnitTest of_sqlite[] = {
                BESIDE(it_cannot_write),
                BESIDE(a_long_look_holds_up_no_turn_and_the_log_is_short_again_afterwards),
                BESIDE(figures_that_are_counted_in_two_halves_are_the_same),
                BESIDE(what_ends_either_half_ends_the_walk),
                BESIDE(an_interrupted_look_is_no_damage),
        };
        int failed = cmocka_run_group_tests(tests, NULL, NULL);
        return postgres_conninfo() ? failed : failed + cmocka_run_group_tests(of_sqlite, NULL, NULL);
}
