/* Counting scores, report periods, and the starter topics. tests/system/reports/test_scores.py checks the results end to end. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "classify/score_counter.h"
#include "config/topic_cache.h"
#include "report/period.h"

static const WallTime NOW = { INT64_C(1794913200000000) }; /* 2026-11-17 11:00 UTC */

static Arena *arena;
static Config *config;
static ScoreCounter *counter;

static int begin(void **state UNUSED)
{
        CLEANUP(report_freep) Report *report = report_new();
        arena = arena_new(1 << 16);
        counter = score_counter_new();
        return config_load("tests/rules/example/closedloopd.conf", NOW, report, &config);
}

static int end(void **state UNUSED)
{
        counter = score_counter_free(counter);
        config = config_unref(config);
        arena = arena_free(arena);
        return 0;
}

static Response response_of(int id, const char *answers)
{
        const Text json = arena_textf(arena, "{\"response_id\": \"r-%d\", \"answers\": {%s}}", id, answers);
        const JsonValue *root;
        Response r;
        assert_int_equal(json_read_in(arena, json, &root), JSON_FAULT_NONE);
        assert_null(response_read(config_source(config, TEXT("relationship")), &config->fields, root,
                                  &(Place){ .record_time = NOW }, arena, &r));
        return r;
}

static void add(int id, const char *answers)
{
        arena_reset(arena);
        Response r = response_of(id, answers);
        score_counter_add(counter, config, &r, NOW);
}

static ScoreCounts taken(void)
{
        ScoreList list = { 0 };
        ScoreCounts sum = { 0 };
        score_counter_move(counter, &list, arena);
        for (size_t i = 0; i < list.count; i++)
                score_counts_add(&sum, &list.items[i].counts);
        return sum;
}

static void each_score_of_a_response_in_pages_counts_once(void **state UNUSED)
{
        add(1, "");
        add(1, "\"nps\": 0");
        add(1, "\"nps\": 9, \"csat\": 4");
        add(2, "\"nps\": 11");
        const ScoreCounts counts = taken();
        assert_int_equal(counts.responses, 1);
        assert_float_equal(score_nps(&counts.of[SCORE_NPS]).value, 100, 1e-6);
        assert_float_equal(score_satisfied_percent(&counts.of[SCORE_CSAT]).value, 100, 1e-6);
        assert_int_equal(taken().responses, 0);
}

static void a_repeat_is_recognised_throughout_the_documented_window(void **state UNUSED)
{
        for (int id = 0; id < 3 * RECENT_IDS; id++) {
                add(id, "\"nps\": 9");
                if (id >= RECENT_IDS && id % 1000 == 0)
                        add(id - RECENT_IDS + 20, "\"nps\": 9");
        }
        assert_int_equal(taken().responses, 3 * RECENT_IDS);
}

static void what_was_rolled_back_counts_when_it_is_read_again(void **state UNUSED)
{
        add(1, "\"nps\": 9");
        assert_int_equal(taken().responses, 1);
        add(2, "\"nps\": 9");
        score_counter_discard(counter);
        add(1, "\"nps\": 9");
        add(2, "\"nps\": 9");
        assert_int_equal(taken().responses, 2);
}

static void a_quarter_is_compared_with_the_one_before_across_new_year(void **state UNUSED)
{
        ReportPeriod p;
        assert_true(report_period_named(TEXT("quarter"), civil_days(2027, 1, 10), &p));
        assert_true(p.from == civil_days(2027, 1, 1) && p.until == civil_days(2027, 4, 1));
        assert_true(p.previous_from == civil_days(2026, 10, 1) && p.previous_until == civil_days(2026, 10, 11));
        assert_true(report_period_named(TEXT("last-quarter"), civil_days(2027, 3, 31), &p));
        assert_true(p.from == civil_days(2026, 10, 1) && p.until == civil_days(2027, 1, 1));
        assert_true(p.previous_from == civil_days(2026, 7, 1) && p.previous_until == p.from);
}

static void starter_topics_match_words_not_their_parts(void **state UNUSED)
{
        static const char *const cases[][2] = {
                { "Billed twice", "billing" },
                { "Die Jahresabrechnung stimmt nicht", "billing" },
                { "الفاتورة خاطئة", "billing" },
                { "O PREÇO subiu", "price" },
                { "Mon colis est perdu", "delivery" },
                { "Dos horas de espera", "waiting time" },
                { "So rude!", "staff" },
                { "It doesn’t work", "quality" },
                { "Nobody called", "communication" },
                { "The export menu is odd", "" },
                { "Le menu Fichier est vide", "" },
                { "Nothing vegan\\non the menu", "food and drink" },
                { "Too few templates are available", "" },
                { "No dates were available", "appointments" },
                { "Our test environment keeps resetting", "" },
                { "The ward is a cold environment", "facilities" },
                { "There is room for improvement in the file manager since the update", "" },
                { "The manager shouted", "staff" },
                { "I feel that Carol's latest chocolate is related to a billion", "" },
        };
        const Taxonomy *t = config->reports.taxonomy;
        for (size_t i = 0; i < COUNT_OF(cases); i++) {
                Response r = response_of(1, arena_textf(arena, "\"reason\": \"%s\"", cases[i][0]).data);
                Buffer found = buffer_in(arena);
                for (size_t j = 0; j < t->topic_count; j++)
                        if (expr_eval(t->topics[j].when, &r, arena) == TRUTH_TRUE)
                                buffer_put(&found, t->topics[j].name);
                assert_string_equal(buffer_text(&found).data, cases[i][1]);
        }
}

/* More topics than one entry holds, and more comments than there are entries. */
static void remembered_topics_equal_the_conditions(void **state UNUSED)
{
        CLEANUP(arena_freep) Arena *own = arena_new(1 << 16);
        Category topics[20];
        for (size_t i = 0; i < COUNT_OF(topics); i++)
                topics[i].when = expr_builtin(own, arena_textf(own, "comment contains '%zu'", i), &config->fields);
        Config with_topics = *config;
        with_topics.reports.taxonomy =
                &(Taxonomy){ topics, .topic_count = COUNT_OF(topics), .cache = topic_cache_new(own) };

        for (int n = 0; n < 80000; n++) {
                arena_reset(arena);
                const Text comment = arena_textf(arena, "%d", n / 2),
                           stored = arena_textf(arena, "{\"comment\":\"%s\"}", comment.data);
                const JsonValue *fields;
                assert_int_equal(json_read_in(arena, stored, &fields), JSON_FAULT_NONE);
                const bool *matches = topics_match(&with_topics, stored, fields, arena);
                for (size_t i = 0; i < COUNT_OF(topics); i++)
                        assert_int_equal(matches[i], strstr(comment.data, arena_textf(arena, "%zu", i).data) != NULL);
        }
}

static void starter_topics_have_distinct_labels_in_every_language(void **state UNUSED)
{
        const Taxonomy *t = config->reports.taxonomy;
        for (size_t language = 0; language < LANGUAGE_MAX; language++)
                for (size_t i = 0; i < t->topic_count; i++)
                        for (size_t j = 0; j < i; j++)
                                assert_false(text_equal(topic_label(&t->topics[i], language_of(language)),
                                                        topic_label(&t->topics[j], language_of(language))));
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, begin, end)

int main(void)
{
        const struct CMUnitTest tests[] = {
                TEST(each_score_of_a_response_in_pages_counts_once),
                TEST(a_repeat_is_recognised_throughout_the_documented_window),
                TEST(what_was_rolled_back_counts_when_it_is_read_again),
                TEST(a_quarter_is_compared_with_the_one_before_across_new_year),
                TEST(starter_topics_match_words_not_their_parts),
                TEST(remembered_topics_equal_the_conditions),
                TEST(starter_topics_have_distinct_labels_in_every_language),
        };
        return cmocka_run_group_tests(tests, NULL, NULL);
}
