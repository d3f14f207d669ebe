/* Every row of problem_tbl.h shows in status, changes a metric, is in the manual and reaches the operators as it says. */
#include "deliver/about.h"
#include "files/file.h"
#include "outbox/outbox.h"
#include "rehearsal/stage.h"
#include "service/problem_watch.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

static const WallTime START = { INT64_C(1794913200000000) };

typedef struct Instance {
        ProblemWatch watch;
        const ProblemType *problem; /* NULL: it has none */
        const char *subject;        /* NULL: "survey" */
        const ProblemType *recovered;
} Instance;

static Stage stage;
static Instance instances[2];
static int sent;
static Text last_message;

static void on_answer(void *userdata UNUSED, Delivery *d)
{
        assert_int_equal(d->message, MESSAGE_OPERATOR);
        const Wording wording = delivery_wording(d, stage.now, stage.arena);
        last_message = arena_join(stage.arena, wording.title, TEXT("\n"), wording.body);
        sent++;
}

static int stage_begin(void **state UNUSED)
{
        CLEANUP(report_freep) Report *report = report_new();
        stage = (Stage){ .arena = arena_new(1 << 16), .now = START, .outbox_room = 16, .hooks.answer = on_answer };
        assert_int_equal(config_load("tests/scenario/config/example/closedloopd.conf", START, report, &stage.config),
                         0);
        memset(instances, 0, sizeof(instances));
        return stage_start(&stage, NULL);
}

static void instances_restart(void)
{
        for (size_t i = 0; i < COUNT_OF(instances); i++)
                problem_watch_end(&instances[i].watch);
}

static int stage_finish(void **state UNUSED)
{
        instances_restart();
        stage_end(&stage);
        (void)arena_free(stage.arena);
        return 0;
}

static Problems problems_of(const Instance *one, Arena *arena)
{
        ProblemRow *rows = NULL;
        const int count = store_problems(session_store(stage.session), arena, &rows);
        assert_true(count >= 0);
        Problems list = problems_new(rows, (size_t)count, arena);
        const Text subject = text_from(one->subject ? one->subject : "survey");
        if (one->problem)
                problems_add_of_source(&list, one->problem->notice, "somebody", subject, TEXT("the detail"), WALL_NONE);
        if (one->recovered)
                problems_add_recovery(&list, one->recovered->notice, subject);
        problems_add_stored(&list);
        return list;
}

static Text shared_state(const Instance *one, Arena *arena)
{
        const Problems list = problems_of(one, arena);
        Buffer b = buffer_in(arena);
        JsonWriter w = json_writer(&b);
        json_open(&w, '{');
        problems_write_shared(&list, &w);
        json_close(&w, '}');
        return buffer_text(&b);
}

/* Both instances decide on the same stored rows, as in a race. Returns the number of notifications. */
static int seconds_pass(int seconds)
{
        enum {
                STEP = 5
        };
        sent = 0;
        for (; seconds > 0; seconds -= STEP) {
                CLEANUP(arena_freep) Arena *arena = arena_new(4096);
                ProblemState states[COUNT_OF(instances)];
                for (size_t i = 0; i < COUNT_OF(instances); i++) {
                        states[i] = (ProblemState){ problems_of(&instances[i], arena), { .arena = arena }, true };
                        problems_read_from_other_instance(&states[i].others, shared_state(&instances[1 - i], arena));
                }
                for (size_t i = 0; i < COUNT_OF(instances); i++) {
                        const ProblemNews *news =
                                problem_watch_update(&instances[i].watch, &states[i], stage.now, arena);
                        assert_true(!news || problem_news_store(news, stage.session, stage.now) >= 0);
                }
                assert_int_equal(stage_turn(&stage), 0);
                assert_int_equal(stage_advance(&stage, wall_add(stage.now, span_times(SPAN_SECOND, STEP)), true), 0);
        }
        return sent;
}

static void days_pass(int days)
{
        assert_int_equal(stage_advance(&stage, wall_add(stage.now, span_times(SPAN_DAY, days)), true), 0);
}

static void expect_in(Text text, const char *part)
{
        if (!strstr(text.data, part))
                fail_msg("no \"%s\" in " TEXT_F, part, TEXT_ARG(text));
}

static void every_problem_is_in_status_the_metrics_and_the_manual(void **state UNUSED)
{
        Arena *arena = stage.arena;
        Text manual;
        assert_int_equal(file_read(arena, "docs/reference/problems.md", 1 << 20, &manual), 0);
        for (const ProblemType *type = PROBLEM_TYPES; type->name; type++) {
                CLEANUP(metrics_freep) Metrics *metrics = metrics_new();
                const Problems list = problems_of(&(Instance){ .problem = type }, arena);
                Buffer status = buffer_in(arena), page = buffer_in(arena);
                JsonWriter w = json_writer(&status);
                assert_ptr_equal(problem_type_named(text_from(type->name)), type);
                problems_write_status(&list, &w);
                expect_in(buffer_text(&status),
                          type->kind == KIND_HINT ? "\"well\":true,\"troubles\":[]" : "\"well\":false");
                expect_in(buffer_text(&status), notice_row(type->notice)->subject);
                problems_set_metrics(&list, metrics);
                metrics_write(metrics, &page);
                expect_in(buffer_text(&page),
                          arena_textf(arena, "closedloop_%s=\"%s\"} 1",
                                      type->kind == KIND_HINT ? "hints{hint" : "problems{problem", type->name)
                                  .data);
                expect_in(manual, arena_textf(arena, "### `%s`\n", type->name).data);
        }
}

static void every_problem_has_a_cause_and_a_remedy_in_the_manual(void **state UNUSED)
{
        Text manual;
        assert_int_equal(file_read(stage.arena, "docs/reference/problems.md", 1 << 20, &manual), 0);
        for (const ProblemType *type = PROBLEM_TYPES; type->name; type++) {
                const NoticeRow *row = notice_row(type->notice);
                if (!row->cause[0] || !row->cure[0] || strstr(row->cure, "No action") || strstr(row->cure, "Nothing."))
                        fail_msg("%s needs a cause and a remedy in notice_tbl.h", type->name);
                expect_in(manual, arena_textf(stage.arena, "%s\n\n**Remedy:** %s\n", row->cause, row->cure).data);
        }
}

/* One after the other within minutes: no message suppresses the next. */
static void every_problem_reaches_the_operators_once_from_two_instances(void **state UNUSED)
{
        for (const ProblemType *type = PROBLEM_TYPES; type->name; type++) {
                if (type->kind == KIND_HINT || type->delay == DELAY_NEVER)
                        continue;
                const int delay = type->delay == DELAY_LONG ? 900 : type->delay == DELAY_SHORT ? 300 : 0;
                instances[0].problem = instances[1].problem = type;
                instances[0].subject = instances[1].subject = type->name;
                assert_int_equal(seconds_pass(delay), 0);
                assert_int_equal(seconds_pass(20), 1);
                expect_in(last_message, "\": the detail");
                expect_in(last_message, notice_row(type->notice)->cure);
                instances[0].problem = NULL;
                instances[0].recovered = type;
                assert_int_equal(seconds_pass(60), 0);
                instances[1].problem = NULL;
                assert_int_equal(seconds_pass(60), 1);
                expect_in(last_message, "resolved: ");
        }
}

static void each_subject_is_a_problem_of_its_own(void **state UNUSED)
{
        instances[0].problem = instances[1].problem = problem_type(NOTICE_FIELD_MISSING);
        instances[1].subject = "other";
        assert_int_equal(seconds_pass(60), 2);
}

static void neither_time_nor_a_restart_is_evidence(void **state UNUSED)
{
        for (const ProblemType *type = PROBLEM_TYPES; type->name; type++) {
                if (type->kind == KIND_HINT || type->end != END_RECOVERED)
                        continue;
                instances[0] = (Instance){ instances[0].watch, type };
                assert_int_equal(seconds_pass(320), 1);
                instances_restart();
                instances[0].problem = NULL;
                days_pass(40);
                assert_int_equal(seconds_pass(120), 0);
                const Problems list = problems_of(&instances[0], stage.arena);
                assert_true(list.count == 1 && list.items->type == type && text_is(list.items->detail, "the detail"));
                instances[0].recovered = type;
                assert_int_equal(seconds_pass(60), 1);
        }
}

static void a_worse_problem_of_the_same_part_does_not_resolve_one(void **state UNUSED)
{
        instances[0].problem = problem_type(NOTICE_KAFKA_TOPIC_REPLACED);
        assert_int_equal(seconds_pass(60), 1);
        instances[0].problem = problem_type(NOTICE_KAFKA_UNREACHABLE);
        assert_int_equal(seconds_pass(600), 1);
        expect_in(last_message, "Kafka cannot be reached");
        instances[0].problem = NULL;
        assert_int_equal(seconds_pass(60), 2);
}

static void hints_are_one_summary_a_week_and_are_not_repeated(void **state UNUSED)
{
        instances[0].problem = problem_type(NOTICE_SHARE_CHANGED);
        assert_int_equal(seconds_pass(60), 1);
        expect_in(last_message, "is unusual, source \"survey\": the detail");
        instances[0].problem = problem_type(NOTICE_FIELD_ABSENT);
        assert_int_equal(seconds_pass(600), 0);
        days_pass(7);
        instances[1].problem = problem_type(NOTICE_SHARE_CHANGED);
        assert_int_equal(seconds_pass(60), 1);
        expect_in(last_message, "closedloopd: a mapped field is missing from recent responses, source \"survey\"\n");
        assert_null(strstr(last_message.data, "is unusual"));
        instances[0].problem = instances[1].problem = NULL;
        assert_int_equal(seconds_pass(60), 0);
        days_pass(30);
        instances[0].problem = problem_type(NOTICE_SHARE_CHANGED);
        assert_int_equal(seconds_pass(60), 0);
}

static void a_summary_counts_and_lists_its_hints(void **state UNUSED)
{
        instances[0].problem = problem_type(NOTICE_WEBHOOK_STRAYS);
        assert_int_equal(seconds_pass(60), 1);
        instances[0].problem = problem_type(NOTICE_FIELD_ABSENT);
        instances[1].problem = problem_type(NOTICE_SHARE_CHANGED);
        assert_int_equal(seconds_pass(60), 0);
        days_pass(7);
        instances[0].problem = problem_type(NOTICE_WEBHOOK_STRAYS);
        assert_int_equal(seconds_pass(60), 1);
        expect_in(last_message, "closedloopd: 2 new hints to check\n1. ");
        expect_in(last_message, ", source \"survey\": the detail\n\n2. ");
}

static void subject_expect_whole_and_short(const ProblemType *type, bool is_over)
{
        const Text detail = TEXT("the receiver says, at great length: this is wrong; and so is that. Try again later");
        const ProblemRow row = problem_row(type->notice, "source", TEXT("customer-satisfaction"), detail);
        const Text note = problem_message(&row, is_over, stage.arena);
        const size_t length = strcspn(note.data, "\n");
        assert_in_range(length, 1, 78 - strlen("closedloopd: "));
        expect_in(arena_text(stage.arena, (Text){ note.data, length }), notice_row(type->notice)->subject);
        expect_in(note, detail.data);
}

static void a_detail_of_several_lines_does_not_replace_the_subject(void **state UNUSED)
{
        const ProblemRow row = problem_row(NOTICE_PART_KEPT, NULL, TEXT_NONE, TEXT("first error\nsecond error"));
        const Text note = problem_message(&row, false, stage.arena);
        assert_true(text_starts(note, TEXT("the configuration was partly rejected\n")));
        expect_in(note, ":\nfirst error\nsecond error\n");
}

static void every_problem_has_a_short_subject(void **state UNUSED)
{
        for (const ProblemType *type = PROBLEM_TYPES; type->name; type++) {
                subject_expect_whole_and_short(type, false);
                if (type->kind == KIND_PROBLEM)
                        subject_expect_whole_and_short(type, true);
        }
}

static void short_problems_pauses_and_restarts_are_no_news(void **state UNUSED)
{
        const ProblemType *login = problem_type_named(TEXT("inbox_login_refused"));
        int notifications = 0;
        for (int i = 0; i < 3; i++) {
                instances[0].problem = login;
                assert_int_equal(seconds_pass(200), 0);
                instances[0].problem = NULL;
                assert_int_equal(seconds_pass(60), 0);
        }
        for (int i = 0; i < 30; i++) {
                instances[0].problem = NULL;
                notifications += seconds_pass(10);
                instances[0].problem = login;
                notifications += seconds_pass(20);
        }
        assert_int_equal(notifications, 1);
        instances_restart();
        assert_int_equal(seconds_pass(600), 0);
        instances_restart();
        instances[0].problem = NULL;
        assert_int_equal(seconds_pass(60), 1);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, stage_begin, stage_finish)
        const struct CMUnitTest tests[] = {
                TEST(every_problem_is_in_status_the_metrics_and_the_manual),
                TEST(every_problem_has_a_cause_and_a_remedy_in_the_manual),
                TEST(every_problem_reaches_the_operators_once_from_two_instances),
                TEST(each_subject_is_a_problem_of_its_own),
                TEST(neither_time_nor_a_restart_is_evidence),
                TEST(a_worse_problem_of_the_same_part_does_not_resolve_one),
                TEST(a_summary_counts_and_lists_its_hints),
                TEST(every_problem_has_a_short_subject),
                TEST(a_detail_of_several_lines_does_not_replace_the_subject),
                TEST(hints_are_one_summary_a_week_and_are_not_repeated),
                TEST(short_problems_pauses_and_restarts_are_no_news),
        };
        return cmocka_run_group_tests(tests, NULL, NULL);
}
