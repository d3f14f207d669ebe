#include "store_sample.h"

#include <errno.h>

#include "cases/erasure.h"
#include "classify/classifier.h"
#include "engine/engine.h"
#include "jobs/commands.h"
#include "store/cases.h"

/* The stories 450 and up in tests/scenario say what is forgotten; here are many of them, and what fails. */

static Config *config;
static Engine *engine;
static Session *session;
static Classifier *classifier;
static WallTime now;
static int64_t offset;

static void start(void)
{
        Text message;
        engine = engine_free(engine);
        assert_int_equal(open_at(path), 0);
        assert_int_equal(sqlite3_exec(store->db->sqlite->handle, "PRAGMA synchronous = OFF", NULL, NULL, NULL),
                         SQLITE_OK);
        assert_int_equal(engine_new(store, arena, &engine, &message), 0);
        session = engine_session(engine);
        assert_int_equal(engine_reload(engine, config, now, arena, &message), 0);
}

static int scene_begin(void **state)
{
        CLEANUP(report_freep) Report *report = report_new();
        now = NOON;
        offset = 0;
        classifier = classifier_new(NULL);
        assert_int_equal(make_folder(state), 0);
        Text command = arena_textf(arena, "cd tests/scenario/config && cp -rT example %s && cp -rT retention %s",
                                   folder, folder);
        assert_int_equal(system(command.data), 0);
        assert_int_equal(config_load(arena_textf(arena, "%s/closedloopd.conf", folder).data, now, report, &config), 0);
        start();
        return 0;
}

static int scene_end(void **state UNUSED)
{
        engine = engine_free(engine);
        classifier = classifier_free(classifier);
        config = config_unref(config);
        int r = system(arena_textf(arena, "rm -r %s", folder).data);
        arena = arena_free(arena);
        return r;
}

/* Is there more to do at once? */
static bool run(Batch *batch)
{
        batch->now = now;
        batch->is_synchronised = batch->wants_probe = true;
        engine_run(engine, batch);
        assert_int_equal(batch->result.error, 0);
        bool has_more = batch->result.has_more || batch->result.wake_at.us <= now.us;
        (void)batch_free(batch);
        return has_more;
}

/* The most rows that one turn has changed. */
static int settle(void)
{
        int most = 0;
        for (bool has_more = true; has_more;) {
                int before = sqlite3_total_changes(store->db->sqlite->handle);
                has_more = run(batch_new(config));
                most = MAX_OF(most, sqlite3_total_changes(store->db->sqlite->handle) - before);
        }
        return most;
}

/* In no order, as ids are. */
static Text customer_of(const char *word, int64_t number)
{
        return arena_textf(arena, "%08x-%s-of-a-company-whose-ids-are-long", (unsigned)number * 2654435761U, word);
}

/* In a territory of which nobody is told. */
static void answer_add(Batch *batch, Text customer)
{
        const char *reason;
        Place place = { .topic = TEXT("survey-responses"), .offset = offset++, .record_time = now };
        Text json =
                arena_textf(batch->arena, "{\"id\":\"%s-%lld\",\"customer\":\"%s\",\"territory\":\"DE-S\",\"nps\":2}",
                            customer.data, (long long)offset, customer.data);
        const SurveyRecord survey_record = { config, config_source(config, TEXT("relationship")), &place, json, now };
        assert_int_equal(classifier_process(classifier, &survey_record, &batch_add(batch, INPUT_RESPONSE)->response.kept, &reason),
                         RECORD_FLAGGED);
}

static void answers_come(const char *word, int count, bool is_one_customer)
{
        Batch *batch = batch_new(config);
        for (int i = 0; i < count; i++)
                answer_add(batch, customer_of(word, is_one_customer ? 0 : offset));
        (void)run(batch);
}

static void forget(Text customer)
{
        assert_int_equal(erasure_request(session, (ErasureIds){ &customer, 1 }, now, arena, &(FoundLetters){ 0 }), 0);
}

static bool disk_has(const char *word)
{
        return system(arena_textf(arena, "grep -qF -e '%s' %s %s-wal", word, path, path).data) == 0;
}

static void days_pass(int days)
{
        now = wall_add(now, span_times(SPAN_DAY, days));
}

/* ---- claims ----------------------------------------------------------------------------------------------------- */

static void months_are_the_calendars(void **state UNUSED)
{
        static const char *const rows[][3] = {
                { "1 month", "2027-03-31T10:00Z", "2027-02-28T10:00:00.000Z" },
                { "13 months", "2029-03-30T10:00Z", "2028-02-29T10:00:00.000Z" },
                { "2 years", "2027-01-01T00:00Z", "2025-01-01T00:00:00.000Z" },
                { "90 days", "2027-01-01T00:00Z", "2026-10-03T00:00:00.000Z" },
                { "90d", "2027-01-01T00:00Z", "2026-10-03T00:00:00.000Z" },
                { "100 years", "2027-01-01T00:00Z", NULL },
                { "36500 days", "2027-01-01T00:00Z", NULL },
                { "for ever", "2027-01-01T00:00Z", NULL },
        };
        for (size_t i = 0; i < COUNT_OF(rows); i++) {
                char iso[ISO8601_BYTES];
                Period period = { 0 };
                bool has_zone;
                assert_true(period_parse(text_from(rows[i][0]), &period) &&
                            wall_parse(text_from(rows[i][1]), &now, &has_zone));
                WallTime t = period_start(period, now);
                assert_same_text(wall_is_set(t) ? wall_format(t, iso) : TEXT_NONE, text_from(rows[i][2]));
        }
}

/* With secure_delete alone some of these stay in the file: see sqlite_wipe.c. */
static void thousands_grow_old_in_bounded_turns_and_leave_no_byte(void **state UNUSED)
{
        answers_come("Marta", 2000, false);
        days_pass(400);
        answers_come("Otto", 6000, false);
        (void)settle();
        days_pass(400);
        assert_true(disk_has("Marta"));
        assert_in_range(settle(), 1, 2100);
        assert_false(disk_has("Marta"));
        answers_come("Otto", 2000, false);
        assert_false(disk_has("Marta"));
        start();
        assert_int_equal(query("SELECT count(customer) FROM cases"), 8000);
        assert_int_equal(query("SELECT sum(fields ->> 'nps') FROM response"), 2 * 10000);
        assert_int_equal(query("SELECT integrity_check = 'ok' FROM pragma_integrity_check"), 1);
}

static void a_customer_with_many_answers_is_forgotten_through_failures_and_restarts(void **state UNUSED)
{
        answers_come("Marta", 1000, true);
        forget(customer_of("Marta", 0));
        assert_true(run(batch_new(config)));
        start();
        assert_int_equal(erasure_state(session), FORGET_IN_TABLES);
        assert_true(run(batch_new(config)));

        CLEANUP(batch_freep) Batch *spoilt = batch_new(config);
        spoilt->now = now;
        batch_add(spoilt, INPUT_PLACE)->place = (PartitionMove){ .from.topic = TEXT("none of ours") };
        engine_run(engine, spoilt);
        assert_int_equal(spoilt->result.error, -ESTALE);

        assert_in_range(settle(), 1, 350);
        assert_int_equal(erasure_state(session), FORGET_DONE);
        assert_false(disk_has("Marta"));
        assert_int_equal(query("SELECT count(*) FROM case_event"), 1001);
}

static void it_is_not_done_while_somebody_reads_what_was_before(void **state UNUSED)
{
        Session *reader;
        answers_come("Marta", 1, true);
        assert_int_equal(session_new_reader(session, &reader), 0);
        assert_int_equal(session_begin_read(reader, config), 0);
        forget(customer_of("Marta", 0));
        (void)settle();
        assert_int_equal(erasure_state(session), FORGET_IN_FILES);
        assert_true(disk_has("Marta"));
        session_end_read(reader);
        now = wall_add(now, SPAN_SECOND);
        (void)settle();
        assert_int_equal(erasure_state(session), FORGET_DONE);
        assert_false(disk_has("Marta"));
        (void)session_free(reader);
}

static int64_t database_steps(void)
{
        int64_t steps = 0;
        for (int i = 0; i < STATEMENTS_MAX; i++)
                steps += store->db->sqlite->statements[i] ? sqlite3_stmt_status(store->db->sqlite->statements[i],
                                                                                SQLITE_STMTSTATUS_VM_STEP, true)
                                                          : 0;
        return steps;
}

static void cases_come_and_go(int count)
{
        int64_t first = offset + 1;
        answers_come("Otto", count, false);
        Batch *batch = batch_new(config);
        for (int i = 0; i < count; i++) {
                Act *act = batch_add(batch, INPUT_ACT)->act = arena_new_of(batch->arena, Act);
                *act = (Act){
                        .kind = EVENT_CLOSE, .case_number = first + i, .by = TEXT("joe"), .outcome = OUTCOME_DECLINED
                };
        }
        (void)run(batch);
        days_pass(1);
        (void)settle();
}

/* A start, ten cases from answer to close, a round of retention, status and the lists of what is open. */
static int64_t steps_of_a_day(void)
{
        Case *cases;
        start();
        cases_come_and_go(10);
        assert_int_equal(counts_at(now).cases[CASE_CLOSED], offset);
        assert_int_equal(store_cases(store, &(CaseFilter){ .state = STATE_FILTER_OPEN }, arena, &cases), 0);
        assert_int_equal(store_cases(store, &(CaseFilter){ .state = STATE_FILTER_OVERDUE, .now = now }, arena, &cases), 0);
        assert_int_equal(store_cases_of_owner(store, TEXT("ana"), 10, arena, &cases), 0);
        return database_steps();
}

static void closed_cases_cost_nothing_as_they_pile_up(void **state UNUSED)
{
        /* A start reads the IDs of the responses that may still be edited, and one more page of 2,048. */
        cases_come_and_go(4200);
        days_pass(70);
        cases_come_and_go(1);
        int64_t few = steps_of_a_day();
        cases_come_and_go(5000);
        days_pass(70);
        cases_come_and_go(1);
        assert_in_range(steps_of_a_day(), 1, few + few / 100);
}

#define IN_SCENE(test) cmocka_unit_test_setup_teardown(test, scene_begin, scene_end)

int main(void)
{
        const struct CMUnitTest tests[] = {
                cmocka_unit_test(months_are_the_calendars),
                IN_SCENE(thousands_grow_old_in_bounded_turns_and_leave_no_byte),
                IN_SCENE(a_customer_with_many_answers_is_forgotten_through_failures_and_restarts),
                IN_SCENE(it_is_not_done_while_somebody_reads_what_was_before),
                IN_SCENE(closed_cases_cost_nothing_as_they_pile_up),
        };
        return cmocka_run_group_tests(tests, NULL, NULL);
}
