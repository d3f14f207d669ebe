/* Text models, from a CSV file to a condition. The comments are invented. */
#include <math.h>

#include "survey.h"

#include "model/model_file.h"
#include "rules/rules.h"
#include "training/comment_file.h"
#include "training/trainer.h"

typedef struct Vocabulary {
        const char *bad[3], *good[3], *fillers[4], *space;
} Vocabulary;

static const Vocabulary ENGLISH = {
        { "rude", "broken", "overcharged" }, { "friendly", "quick", "perfect" }, { "the", "visit", "today", "was" }, " "
};
static const Vocabulary CHINESE = {
        { "糟糕", "故障", "太慢" }, { "满意", "很棒", "周到" }, { "今天", "服务", "这次", "我们" }, ""
};
static const Vocabulary ARABIC = {
        { "سيئة", "تأخير", "معطل" }, { "ممتازة", "رائع", "سريع" }, { "اليوم", "الخدمة", "كانت", "هذه" }, " "
};

static Text comment_make(const Vocabulary *v, size_t i, const char *word)
{
        return arena_textf(arena, "%s%s%s%s%s", v->fillers[i % 4], v->space, word, v->space, v->fillers[i / 4 % 4]);
}

static Examples complaints(const Vocabulary *v)
{
        Examples examples = { .arena = arena };
        for (size_t i = 0; i < 48; i++) {
                examples_add(&examples, comment_make(v, i, v->bad[i % 3]), TEXT("yes"), false);
                examples_add(&examples, comment_make(v, i, v->good[i % 3]), TEXT("no"), false);
        }
        return examples;
}

static Text trained_file(Examples examples)
{
        Training training;
        assert_null(examples_prepare(&examples));
        assert_null(trainer_run(&examples, NULL, arena, &training));
        return model_encode(&training.model, arena);
}

static Model trained(Examples examples)
{
        Model model;
        assert_null(model_decode(trained_file(examples), arena, &model));
        return model;
}

static double probability(const Model *model, Text text, const char *name)
{
        double probabilities[MODEL_LABELS_MAX];
        size_t label = 0;
        assert_true(model_predict(model, text, arena, probabilities));
        assert_true(model_label_find(model, text_from(name), arena, &label));
        return probabilities[label];
}

static void a_model_learns_and_explains_in_any_script(void **state UNUSED)
{
        const Vocabulary *const vocabularies[] = { &ENGLISH, &CHINESE, &ARABIC };
        for (size_t i = 0; i < COUNT_OF(vocabularies); i++) {
                const Vocabulary *v = vocabularies[i];
                const Model model = trained(complaints(v));
                const Text bad = arena_textf(arena, "Zoe %s", comment_make(v, 7, v->bad[1]).data);
                Text words[MODEL_WORDS_MAX];
                size_t yes = 0;
                assert_true(probability(&model, bad, "yes") > 0.7);
                assert_true(probability(&model, comment_make(v, 7, v->good[1]), "yes") < 0.3);
                assert_true(fabs(probability(&model, bad, "yes") + probability(&model, bad, "no") - 1) < 1e-9);
                assert_true(model_label_find(&model, TEXT("yes"), arena, &yes));
                assert_true(model_heaviest_words(&model, bad, yes, false, arena, words) >= 1);
                assert_text(words[0], v->bad[1]);
        }
}

static void case_accents_and_typography_do_not_matter(void **state UNUSED)
{
        const Model model = trained(complaints(&ENGLISH));
        double probabilities[2];
        assert_true(probability(&model, TEXT("ＲＵＤＥ\u00a0vísit"), "yes") ==
                    probability(&model, TEXT("rude visit"), "yes"));
        assert_true(probability(&model, TEXT("they overcharge"), "yes") > 0.6);
        assert_false(model_predict(&model, TEXT("[…]"), arena, probabilities));
}

static void a_comment_can_have_several_labels(void **state UNUSED)
{
        Examples examples = { .arena = arena };
        for (size_t i = 0; i < 16; i++) {
                examples_add(&examples, comment_make(&ENGLISH, i, "invoice"), TEXT("billing"), false);
                examples_add(&examples, comment_make(&ENGLISH, i, "queue"), TEXT("Waiting time"), false);
                examples_add(&examples, comment_make(&ENGLISH, i, "rude"), TEXT("staff|"), false);
                examples_add(&examples, comment_make(&ENGLISH, i, "rude invoice"), TEXT("staff | billing"), false);
        }
        const Model model = trained(examples);
        assert_true(model.is_multi_label);
        assert_int_equal(model.label_count, 3);
        assert_true(probability(&model, TEXT("rude invoice"), "staff") > 0.6);
        assert_true(probability(&model, TEXT("rude invoice"), "billing") > 0.6);
        assert_true(probability(&model, TEXT("rude invoice"), "waiting_time") < 0.3);
}

/* ---- labels ---- */

static Examples labelled(const char *cells_and_counts)
{
        Examples examples = { .arena = arena };
        int64_t count = 0;
        for (Text rest = text_from(cells_and_counts), item, cell; text_split(&rest, ';', &item);) {
                assert_true(text_split(&item, '=', &cell) && text_integer(item, &count));
                while (count-- > 0)
                        examples_add(&examples, TEXT("some words"), cell, false);
        }
        return examples;
}

static void spellings_of_a_label_are_merged(void **state UNUSED)
{
        static const char *const cases[][2] = {
                { "yes=20;YES=3; Y =2;true=1;no=15;No.=2;N=1;=4;N/A=2", "yes no" },
                { "1=25;0=20", "1 0" },
                { "-1=30;1=20;0=10", "-1 1 0" },
                { "S=30;T=20;W=10", "S T W" },
                { "Waiting time=20;waiting_time=3;Qualité=12;qualite=2;staf=1", "Waiting time Qualité" },
                { "Yes - billing=20;Yes - staff=15", "Yes - billing Yes - staff" },
        };
        for (size_t i = 0; i < COUNT_OF(cases); i++) {
                Examples examples = labelled(cases[i][0]);
                Buffer b = buffer_in(arena);
                assert_null(examples_prepare(&examples));
                for (size_t j = 0; j < examples.label_count; j++)
                        buffer_putf(&b, "%s" TEXT_F, j > 0 ? " " : "", TEXT_ARG(examples.labels[j]));
                assert_text(buffer_text(&b), cases[i][1]);
        }
}

static void too_few_or_one_sided_labels_are_refused(void **state UNUSED)
{
        static const char *const cases[][2] = {
                { "yes=14;no=14", "too few labelled comments: 28" },
                { "=100", "too few labelled comments: 0" },
                { "yes=200", "unbalanced" },
                { "yes=200;no=9", "\"yes\" (200), \"no\" (9)" },
                { "x=50;=200", "An empty cell does not mean" },
                { "a|b=100", "unbalanced" },
        };
        for (size_t i = 0; i < COUNT_OF(cases); i++) {
                Examples examples = labelled(cases[i][0]);
                const char *error = examples_prepare(&examples);
                if (!error || !strstr(error, cases[i][1]))
                        fail_msg("%s: %s", cases[i][0], error);
        }
}

static void comment_put(void *buffer, const CommentRow *row)
{
        buffer_putf(buffer, TEXT_F "/", TEXT_ARG(row->cells[COMMENT_TEXT]));
}

static void every_row_of_a_file_is_read_in_order(void **state UNUSED)
{
        static const char *const cases[][2] = {
                { "id,Comment\n1,a\n2,\n,\n\n4,\"b\nc\"\n5\n", "a///b\nc//" },
                { "Export of May\r\n\r\nid;comment\r\n1;a, b\r\n", "a, b/" },
                { "comment\nslow, rude\n\n\"\"\nfine", "slow, rude///fine/" },
                { "id,comment\n", "" },
        };
        for (size_t i = 0; i < COUNT_OF(cases); i++) {
                ResponseFile file = response_file_from_bytes(text_from(cases[i][0]), arena);
                CommentFile comments;
                Buffer b = buffer_in(arena);
                assert_null(comment_file_open(&file, (Text[COMMENT_COLUMN_MAX]){ TEXT("comment") }, &comments));
                assert_null(comment_file_read(&comments, comment_put, &b));
                response_file_close(&file);
                assert_text(buffer_text(&b), cases[i][1]);
        }
}

/* ---- the file ---- */

static void the_file_is_reproducible_and_holds_no_text(void **state UNUSED)
{
        Examples examples = complaints(&ENGLISH), named = complaints(&ENGLISH);
        const Text file = trained_file(examples);
        assert_true(text_equal(file, trained_file(complaints(&ENGLISH))));
        assert_null(memmem(file.data, file.len, "rude", 4));
        examples_add(&named, TEXT("Jyxxq"), TEXT("yes"), false);
        assert_int_equal(trained_file(named).len, file.len);
}

static void every_truncation_and_changed_byte_is_refused(void **state UNUSED)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(1 << 16);
        const Text file = trained_file(complaints(&ENGLISH));
        char *bytes = arena_alloc(arena, file.len + 1);
        Model model;
        for (size_t i = 0; i < file.len; i++) {
                memcpy(bytes, file.data, file.len);
                bytes[i] = (char)(bytes[i] ^ 1 << i % 8);
                arena_reset(scratch);
                assert_non_null(model_decode((Text){ bytes, file.len }, scratch, &model));
                assert_non_null(model_decode((Text){ file.data, i }, scratch, &model));
        }
        memcpy(bytes, file.data, file.len);
        assert_non_null(model_decode((Text){ bytes, file.len + 1 }, scratch, &model));
        bytes[8] = 2;
        assert_non_null(strstr(model_decode((Text){ bytes, file.len }, scratch, &model), "format version 2"));
}

/* ---- conditions ---- */

static Survey *survey_with_model(void)
{
        Survey *s = survey_example();
        NamedModel *named = arena_new_of(arena, NamedModel);
        *named = (NamedModel){ TEXT("complaint"), FIELD_COMMENT, trained(complaints(&ENGLISH)) };
        s->fields.models = named;
        s->fields.model_count = 1;
        return s;
}

static Expr *compiled(const Survey *s, const char *source)
{
        Expr *expr = NULL;
        TextFault fault;
        if (expr_compile(arena, text_from(source), &s->fields, 0, &expr, &fault) < 0)
                fail_msg("%s: " TEXT_F, source, TEXT_ARG(fault.message));
        return expr;
}

static Response *response_with(const Survey *s, const char *comment)
{
        return survey_read(
                s, arena_textf(arena, "{\"response_id\":1,\"answers\":{\"nps\":9,\"comment\":\"%s\"}}", comment).data);
}

static void conditions_read_probabilities_and_name_the_words(void **state UNUSED)
{
        static const struct {
                const char *condition, *comment;
                Truth truth;
                const char *word;
        } cases[] = {
                { "complaint.yes >= 0.7", "The visit was RUDE", TRUTH_TRUE, "RUDE" },
                { "complaint.'No'<0.3 and nps = 9", "was broken", TRUTH_TRUE, "broken" },
                { "not (complaint.no > 0.3 or nps < 9)", "was broken", TRUTH_TRUE, "broken" },
                { "complaint.yes >= 0.7", "was perfect", TRUTH_FALSE, NULL },
                { "complaint.yes >= 0.7 or nps = 9", "was perfect", TRUTH_TRUE, NULL },
                { "complaint.yes >= 0", " ", TRUTH_UNKNOWN, NULL },
                { "complaint.yes >= 0", "[…]", TRUTH_UNKNOWN, NULL },
                { "threatens_to_leave", "Too dear. We will cancel!", TRUTH_TRUE, "We will cancel" },
                { "threatens_to_leave = no", "My visit was cancelled", TRUTH_TRUE, NULL },
                { "threatens_to_leave", "", TRUTH_UNKNOWN, NULL },
        };
        const Survey *s = survey_with_model();
        for (size_t i = 0; i < COUNT_OF(cases); i++) {
                const Expr *expr = compiled(s, cases[i].condition);
                Response *r = response_with(s, cases[i].comment);
                assert_int_equal(expr_eval(expr, r, arena), cases[i].truth);
                const TextList words = expr_words(expr, r, arena);
                assert_int_equal(words.count > 0, cases[i].word != NULL);
                if (cases[i].word)
                        assert_text(words.texts[0], cases[i].word);
        }
}

static void a_model_is_evaluated_only_when_needed_and_again_after_an_edit(void **state UNUSED)
{
        const Survey *s = survey_with_model();
        const Expr *needless = compiled(s, "complaint.yes >= 0.7 and nps <= 8");
        const Expr *needed = compiled(s, "complaint.yes >= 0.7");
        Response *r = response_with(s, "was perfect");
        assert_int_equal(expr_eval(needless, r, arena), TRUTH_FALSE);
        assert_text(expr_explain(needless, r, arena), "nps <= 8 (nps is 9)");
        assert_null(response_recall(r, s->fields.models));
        assert_int_equal(expr_eval(needed, r, arena), TRUTH_FALSE);
        assert_non_null(response_recall(r, s->fields.models));
        assert_true(response_merge(r, response_with(s, "was rude"), 0) != 0);
        assert_int_equal(expr_eval(needed, r, arena), TRUTH_TRUE);
}

static void mistakes_in_a_condition_are_explained(void **state UNUSED)
{
        static const char *const cases[][2] = {
                { "complaint >= 0.8",
                  "\"complaint\" is not a label of the model; use one of complaint.no, complaint.yes" },
                { "complaint.maybe > 0", "\"complaint.maybe\" is not a label" },
                { "complaint.", "\"complaint.\" is not a label" },
                { "complaint.'yes > 0", "missing closing quote" },
                { "complaint.yes >= 80", "a probability must be between 0 and 1" },
                { "complaint.yes", "\"complaint.yes\" is a number" },
                { "complant", "did you mean \"complaint\"?" },
                { "threatens_to_leave > 1", "\"threatens_to_leave\" is a flag" },
        };
        const Survey *s = survey_with_model();
        for (size_t i = 0; i < COUNT_OF(cases); i++) {
                Expr *expr = NULL;
                TextFault fault;
                assert_true(expr_compile(arena, text_from(cases[i][0]), &s->fields, 0, &expr, &fault) < 0);
                if (!strstr(fault.message.data, cases[i][1]))
                        fail_msg("%s: %s", cases[i][0], fault.message.data);
        }
}

int main(void)
{
        const struct CMUnitTest tests[] = {
                cmocka_unit_test(a_model_learns_and_explains_in_any_script),
                cmocka_unit_test(case_accents_and_typography_do_not_matter),
                cmocka_unit_test(a_comment_can_have_several_labels),
                cmocka_unit_test(spellings_of_a_label_are_merged),
                cmocka_unit_test(too_few_or_one_sided_labels_are_refused),
                cmocka_unit_test(every_row_of_a_file_is_read_in_order),
                cmocka_unit_test(the_file_is_reproducible_and_holds_no_text),
                cmocka_unit_test(every_truncation_and_changed_byte_is_refused),
                cmocka_unit_test(conditions_read_probabilities_and_name_the_words),
                cmocka_unit_test(a_model_is_evaluated_only_when_needed_and_again_after_an_edit),
                cmocka_unit_test(mistakes_in_a_condition_are_explained),
        };
        return cmocka_run_group_tests(tests, make_arena, free_arena);
}
