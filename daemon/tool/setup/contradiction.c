#include "setup/contradiction.h"

#include <math.h>

#include "detect/scale_wording.h"
#include "detect/tone.h"
#include "files/field_guess.h"
#include "rules/response.h"
#include "text/name_index.h"
#include "text/sink.h"
#include "values/customer_id.h"
#include "values/datetime.h"
#include "values/number.h"

enum {
        QUESTIONS_MAX = 60,
        GROUP_SCORES_MIN = 8,
        UNREAD_WORDS_MAX = 40,
        SUMMARY_ROWS_MIN = 4,
};

static bool is_first_row_with_value(const SampleLeaf *leaf, size_t row)
{
        return leaf->values[row].len > 0 && !text_is_among(leaf->values[row], leaf->values, row);
}

/* Returns the text quoted as a shell argument. */
static const char *shell_argument_quote(Arena *arena, Text text)
{
        Buffer b = buffer_in(arena);
        text = arena_text(arena, sink_log(arena, text));
        const bool is_plain = !strpbrk(text.data, "\"$`\\!");
        for (size_t i = 0; i < text.len; i++)
                buffer_put(&b, !is_plain && text.data[i] == '\'' ? TEXT("'\\''") : (Text){ text.data + i, 1 });
        return arena_textf(arena, is_plain ? "\"%s\"" : "'%s'", buffer_text(&b).data).data;
}

/* ---- Headings that are data ---- */

typedef enum HeadingLikeness {
        LIKENESS_UNKNOWN, /* The values are text, so the heading proves nothing. */
        LIKENESS_UNLIKE,
        LIKENESS_ALIKE,
        LIKENESS_CERTAIN, /* The heading is a time or an email address, which no real heading is. */
} HeadingLikeness;

/* Rates how much a heading resembles the values below it, which would mean that it is data. */
static HeadingLikeness heading_likeness_to_values(const ResponseSample *s, const SampleLeaf *leaf)
{
        Text heading = leaf->name;
        DateTime t;
        double number = 0;
        if (leaf_holds_email_addresses(leaf))
                return customer_is_address(heading) ? LIKENESS_CERTAIN : LIKENESS_UNLIKE;
        if (count_is_majority_of_values(leaf, leaf->times) && !count_is_majority_of_values(leaf, leaf->numbers))
                return datetime_parse_skipping_unknown_zone(heading, DATE_ORDER_DAY_FIRST, &t) ||
                                       datetime_parse_skipping_unknown_zone(heading, DATE_ORDER_MONTH_FIRST, &t)
                               ? LIKENESS_CERTAIN
                               : LIKENESS_UNLIKE;
        if (text_is_among(heading, leaf->values, s->count) && scale_is_worded_answer(heading) &&
            !count_is_majority_of_values(leaf, leaf->numbers))
                return LIKENESS_ALIKE;
        /* The CSV reader appends the column number to a repeated heading, as in "5 (3)". */
        const char *bracket = memmem(heading.data, heading.len, " (", 2);
        heading.len = bracket ? (size_t)(bracket - heading.data) : heading.len;
        const bool is_number = text_number(heading, &number) || amount_parse(heading, &number);
        if (count_is_majority_of_values(leaf, leaf->numbers))
                return is_number && (leaf->highest > 10 || number <= 10) ? LIKENESS_ALIKE : LIKENESS_UNLIKE;
        return LIKENESS_UNKNOWN;
}

static bool is_known_heading(Text heading)
{
        for (FieldId field = 0; field < (FieldId)FIELD_KNOWN_MAX; field++)
                if (field_name_rank(field, heading) > 1)
                        return true;
        return false;
}

const char *contradiction_check_missing_headings(const ResponseSample *s)
{
        size_t counts[LIKENESS_CERTAIN + 1] = { 0 };
        int64_t next = -1, numbered = 0; /* questions may be headed 1, 2, 3 */
        for (const SampleLeaf *leaf = s->leaves; leaf < s->leaves + s->leaf_count; leaf++) {
                int64_t number;
                counts[is_known_heading(leaf->name) ? LIKENESS_UNLIKE : heading_likeness_to_values(s, leaf)]++;
                if (text_integer(leaf->name, &number) && (numbered > 0 ? number == next : number == 0 || number == 1)) {
                        next = number + 1;
                        numbered++;
                }
        }
        const bool is_numbered = numbered > 1 && (size_t)numbered >= counts[LIKENESS_ALIKE];
        if (counts[LIKENESS_CERTAIN] == 0 &&
            (counts[LIKENESS_ALIKE] == 0 || counts[LIKENESS_UNLIKE] > 0 || is_numbered))
                return NULL;
        return "it has no headings: its first row looks like a response. Add a first row that names the columns";
}

/* ---- Counts in place of responses ---- */

static bool heading_names_count(const SampleLeaf *leaf)
{
#define COUNT_WORDS                                                                                                \
        "count|counts|n|freq*|responses|respondents|answers|votes|reviews|ratings|customers|people|number|total|"  \
        "percent*|pct|share|anzahl|haufigkeit|nennungen|antworten|stimmen|kunden|anteil|prozent|cantidad|"         \
        "frecuencia|recuento|conteo|respuestas|votos|clientes|porcentaje|nombre|nb|effectif*|reponses|repondants|" \
        "clients|pourcentage|quantidade|qtd*|contagem|respostas|porcentagem|percentual|*عدد|*تكرار*|*نسبه"
        return text_is(leaf->name, "%") ||
               (words_have(leaf->words, COUNT_WORDS) &&
                (words_are_all(leaf->words,
                               COUNT_WORDS "|of|no|num|response|score|nps|id|in|der|von|de|do|numero|n°|nº|"
                                           "الردود|الاجابات|العملاء|المستجيبين") &&
                 !words_have(leaf->words, "response number|response id")));
}

/* Returns the largest count or percentage in the column, or -1 if the column holds anything else or merely numbers
 * the rows. */
static double largest_count(const ResponseSample *s, const SampleLeaf *leaf)
{
        double largest = -1, previous = 0;
        size_t steps = 0;
        for (size_t i = 0; i < s->count; i++) {
                Number n = { 0 };
                Text cell = leaf->values[i];
                cell.len -= text_ends(cell, TEXT("%"));
                if ((cell.len > 0 && !number_parse(cell, &n)) || n.grouped < 0)
                        return -1;
                steps += i > 0 && n.grouped == previous + 1;
                previous = n.grouped;
                largest = fmax(largest, n.grouped);
        }
        return leaf->filled == 0 || (steps + 1 == s->count && steps > 1) ? -1 : largest;
}

static bool rows_are_sorted_by_score(const ResponseSample *s, const ScoreChoice *score)
{
        size_t rises = 0, falls = 0;
        for (size_t i = 1; i < s->count; i++) {
                const double step = score_parse_and_mirror(score, score->leaf->values[i]) -
                                    score_parse_and_mirror(score, score->leaf->values[i - 1]);
                rises += step > 0;
                falls += step < 0;
        }
        return MAX_OF(rises, falls) + 1 >= SUMMARY_ROWS_MIN && MIN_OF(rises, falls) == 0;
}

/* Returns true if no score repeats within a group of rows that agree in the other columns, apart from counts.
 * Summary tables look like that. */
static bool has_each_score_once_per_group(const ResponseSample *s, const SampleLeaf *score)
{
        Text *keys = arena_array(s->arena, Text, s->count + 1);
        memcpy(keys, score->values, s->count * sizeof(Text));
        for (const SampleLeaf *leaf = s->leaves; leaf < s->leaves + s->leaf_count; leaf++) {
                if (leaf == score || heading_names_count(leaf))
                        continue;
                if (leaf->distinct * 2 > leaf->filled && score->distinct < score->filled)
                        return false;
                for (size_t i = 0; i < s->count; i++)
                        keys[i] = arena_join(s->arena, keys[i], TEXT("\n"), leaf->values[i]);
        }
        for (size_t i = 0; i < s->count; i++)
                if (text_is_among(keys[i], keys, i))
                        return false;
        return true;
}

/* Works like heading_names_count(), but rejects a bare "total" or "quantity", which may belong to an order. */
static bool heading_clearly_names_count(const SampleLeaf *leaf)
{
        return text_is(leaf->name, "%") ||
               (heading_names_count(leaf) &&
                !words_are_all(leaf->words, "total|number|cantidad|quantidade|qtd*|people"));
}

const char *contradiction_check_summary_table(const ResponseSample *s, SourcePlan *plan)
{
        const SampleLeaf *score = plan->scores->leaf;
        const bool has_details = source_plan_leaf(plan, FIELD_ID) || source_plan_leaf(plan, FIELD_CUSTOMER) ||
                                 source_plan_comments(plan, s->arena).count > 0;
        const bool lists_scale = score->distinct == score->filled && rows_are_sorted_by_score(s, plan->scores);
        if (s->count < 2)
                return NULL;
        for (const SampleLeaf *leaf = s->leaves; leaf < s->leaves + s->leaf_count; leaf++) {
                const double largest = leaf == score ? -1 : largest_count(s, leaf);
                if (largest <= 0 || (largest == 1 && leaf->distinct == 1))
                        continue;
                /* A plain "Count" may count anything, so the heading must mention responses. */
                if (has_details && !lists_scale) {
                        if (heading_names_count(leaf) && largest > 1 &&
                            words_have(leaf->words, "responses|respondents|antworten|nennungen|respuestas|reponses|"
                                                    "repondants|respostas|الردود|المستجيبين"))
                                plan->counts = leaf;
                        continue;
                }
                const bool is_named = heading_clearly_names_count(leaf) ||
                                      (heading_names_count(leaf) && s->count >= 2 * SUMMARY_ROWS_MIN);
                const bool lists_only_scale = lists_scale && !has_details && !source_plan_leaf(plan, FIELD_SUBMITTED);
                const bool is_beside_scale = lists_only_scale && (largest > 10 || !leaf_is_labelled_as_score(s, leaf));
                if (is_named ? has_each_score_once_per_group(s, score) : is_beside_scale && largest > 10)
                        return arena_textf(s->arena,
                                           "it looks like a summary: each score has one row, and \"%s\" seems to "
                                           "count the responses. Export one row per response. If the rows are "
                                           "individual responses, remove that column",
                                           sample_example_text(s->arena, leaf_title(leaf)))
                                .data;
                plan->counts = is_beside_scale || heading_clearly_names_count(leaf) ? leaf : plan->counts;
        }
        return NULL;
}

/* ---- Several questions in one column ---- */

typedef struct SurveyQuestion {
        Text text;
        FieldId kind;
        size_t scores, fours_and_fives;
        double lowest, highest;
} SurveyQuestion;

typedef struct QuestionList {
        SurveyQuestion items[QUESTIONS_MAX];
        size_t count;
} QuestionList;

static QuestionList questions_list(const ResponseSample *s, const SampleLeaf *column, const SampleLeaf *answers)
{
        QuestionList list = { 0 };
        for (size_t row = 0; row < s->count && list.count < QUESTIONS_MAX; row++) {
                if (!is_first_row_with_value(column, row))
                        continue;
                SurveyQuestion q = { column->values[row],
                                     score_kind_from_words(words_from(s->arena, column->values[row])),
                                     .lowest = INFINITY, .highest = -INFINITY };
                for (size_t i = row; i < s->count; i++) {
                        double number;
                        if (!text_equal(column->values[i], q.text) || !score_parse(answers->values[i], 10, &number))
                                continue;
                        q.scores++;
                        q.fours_and_fives += number == 4 || number == 5;
                        q.lowest = fmin(q.lowest, number);
                        q.highest = fmax(q.highest, number);
                }
                list.items[list.count++] = q;
        }
        return list;
}

static bool heading_names_questions(const SampleLeaf *leaf)
{
#define QUESTION_WORDS                                                                                                \
        "question|questions|frage|fragen*|fragetext|pregunta|pergunta|questao|*سوال|metric|kpi|variable|aspect*|" \
        "aspekt|criteri*|critere|kriterium|kennzahl|metrica|indica*"
        return words_have(leaf->words, QUESTION_WORDS) &&
               words_are_all(leaf->words, QUESTION_WORDS "|survey|text|texte|texto|name|title|label|id|code|key|no|nr|"
                                                         "number|nummer|libelle|intitule|de|la|da|نص");
}

/* Returns true if one question gets mostly 4 and 5, and never more, while another uses the whole scale up to 10. A
 * column that merely groups the rows into detractors and others does not match, because the others would have no low
 * scores. */
static bool has_five_and_ten_point_scales(const QuestionList *list)
{
        bool has_short = false, has_long = false;
        for (const SurveyQuestion *q = list->items; q < list->items + list->count; q++) {
                has_short |= q->scores >= GROUP_SCORES_MIN && q->lowest >= 1 && q->highest == 5 &&
                             q->fours_and_fives * 3 >= q->scores * 2;
                has_long |= q->scores >= GROUP_SCORES_MIN && q->lowest <= 5 && q->highest >= 9;
        }
        return has_short && has_long;
}

/* Returns true if rows a and b have the same response ID or, without an ID column, the same customer and time. */
static bool is_same_response(const SampleLeaf *id, const Detection *d, size_t a, size_t b)
{
        const SampleLeaf *keys[] = { id ? id : d->fields[FIELD_CUSTOMER], id ? id : d->fields[FIELD_SUBMITTED] };
        for (size_t i = 0; i < COUNT_OF(keys); i++)
                if (!keys[i] || keys[i]->values[a].len == 0 || !text_equal(keys[i]->values[a], keys[i]->values[b]))
                        return false;
        return true;
}

/* Returns true if many responses have several rows with different scores, and the column distinguishes those rows. */
static bool column_distinguishes_rows_of_response(const ResponseSample *s, const SampleLeaf *column,
                                                  const SampleLeaf *answers, const Detection *d)
{
        const SampleLeaf *id = d->fields[FIELD_ID] ? d->fields[FIELD_ID]
                                                   : sample_find_non_staff_leaf(s, "response id|submission id|id");
        size_t further = 0;
        for (size_t i = 0; i < s->count; i++) {
                bool has_other_score = false;
                for (size_t j = 0; j < i; j++) {
                        if (!is_same_response(id, d, i, j) || text_equal(answers->values[i], answers->values[j]))
                                continue;
                        if (text_equal(column->values[i], column->values[j]))
                                return false;
                        has_other_score = true;
                }
                further += has_other_score;
        }
        return further >= GROUP_SCORES_MIN && further * 4 >= s->count;
}

/* Returns true if the listed texts read like different questions. Translations of one question do not count: they
 * ask for the same kind of score, or each respondent has one row. Neither do comments, which also mention
 * recommending and satisfaction but have no question mark. */
static bool texts_read_as_different_questions(const QuestionList *list, bool is_named, bool is_comment,
                                              bool has_one_row_each)
{
        size_t nps = 0, other_kinds = 0, asking = 0, short_scales = 0, long_scales = 0;
        for (const SurveyQuestion *q = list->items; q < list->items + list->count; q++) {
                nps += q->kind == FIELD_NPS;
                other_kinds += q->kind != FIELD_NPS && q->kind != FIELD_KNOWN_MAX;
                asking += memchr(q->text.data, '?', q->text.len) || text_ends(q->text, TEXT("؟"));
                short_scales += q->scores >= 3 && q->highest <= 5;
                long_scales += q->highest > 5;
        }
        if (nps == list->count || (is_comment && !is_named && asking == 0))
                return false;
        if (nps > 0 && other_kinds > 0)
                return true;
        const bool has_mixed_scales = short_scales > 0 && long_scales > 0;
        if ((is_named || nps > 0) && has_mixed_scales)
                return true;
        return !has_one_row_each && (is_named || (asking > 1 && nps + other_kinds > 0));
}

static bool column_holds_questions(const ResponseSample *s, const SampleLeaf *column, const SampleLeaf *answers,
                                   const Detection *d)
{
        const SampleLeaf *respondent = d->fields[FIELD_CUSTOMER] ? d->fields[FIELD_CUSTOMER] : d->fields[FIELD_ID];
        const bool is_named = heading_names_questions(column);
        if (column == answers || !text_equal(column->holder, answers->holder) || column->distinct < 2 ||
            column->filled * 10 < s->count * 9)
                return false;
        if (!is_named) {
                const bool holds_recurring_texts =
                        column->distinct * 2 <= column->filled && column->numbers == 0 && column->times == 0;
                if (!holds_recurring_texts || words_are_question(column->words) ||
                    field_name_rank(FIELD_COMMENT, column->name) > 0)
                        return false;
        }
        const QuestionList list = questions_list(s, column, answers);
        const bool has_one_row_each =
                column->distinct == column->filled ||
                (s->count < SAMPLE_RESPONSES_MAX && respondent && respondent->distinct == s->count);
        /* Under a heading such as "NPS", only the values can show that there are other questions. */
        const bool is_one_kind = score_kind_from_words(answers->words) != FIELD_KNOWN_MAX;
        const bool is_comment = leaves_have(d->comments, column) || leaves_have(d->other_texts, column);
        return has_five_and_ten_point_scales(&list) || column_distinguishes_rows_of_response(s, column, answers, d) ||
               (!is_one_kind && texts_read_as_different_questions(&list, is_named, is_comment, has_one_row_each));
}

static const char *question_choices_text(const ResponseSample *s, const QuestionList *list)
{
        Buffer b = buffer_in(s->arena);
        const SurveyQuestion *example = list->items;
        for (const SurveyQuestion *q = list->items; q < list->items + list->count; q++) {
                example = q->scores > 0 && (q->kind < example->kind || example->scores == 0) ? q : example;
                buffer_putf(&b, "\n  " TEXT_F, TEXT_ARG(sink_log(s->arena, q->text)));
                if (q->scores > 0)
                        buffer_putf(&b, "  (answers from %g to %g)", q->lowest, q->highest);
        }
        return arena_textf(s->arena, "Choose one, for example with --question %s, or use \"all\" to combine them:%s",
                           shell_argument_quote(s->arena, example->text), buffer_text(&b).data)
                .data;
}

/* Returns the question that equals `given`, or else the only one that contains it, or TEXT_NONE. */
static Text question_find_by_text(const ResponseSample *s, const QuestionList *list, Text given)
{
        const Text key = name_key(s->arena, given);
        Text found = TEXT_NONE;
        size_t count = 0;
        for (const SurveyQuestion *q = list->items; q < list->items + list->count && key.len > 0; q++) {
                const Text own = name_key(s->arena, q->text);
                if (text_equal(own, key))
                        return q->text;
                if (memmem(own.data, own.len, key.data, key.len) && count++ == 0)
                        found = q->text;
        }
        return count == 1 ? found : TEXT_NONE;
}

const char *sample_narrow_to_chosen_question(ResponseSample *s, const SampleLeaf *answers, Text given, SourcePlan *plan)
{
        const SampleLeaf *column = NULL;
        plan->questions = NULL;
        if (text_is(given, "all"))
                return NULL;
        for (const SampleLeaf *leaf = s->leaves; leaf < s->leaves + s->leaf_count; leaf++) {
                const bool has_given = given.len > 0 && leaf != answers && text_is_among(given, leaf->values, s->count);
                const bool fits = (given.data && heading_names_questions(leaf)) ||
                                  column_holds_questions(s, leaf, answers, &plan->detected);
                /* A column with the questions' texts is preferred to one with their IDs. */
                const bool has_better_texts = column && column->sentences == 0 && leaf->sentences > 0;
                const bool is_first_match = !column && (fits || has_given);
                if (is_first_match || (fits && (has_given || has_better_texts)))
                        column = leaf;
        }
        if (!column || column->filled == 0)
                return given.data ? "--question matches no question in the sample" : NULL;
        const QuestionList list = questions_list(s, column, answers);
        plan->questions = column;
        plan->question = given.data ? question_find_by_text(s, &list, given) : TEXT_NONE;
        if (!plan->question.data)
                return arena_textf(s->arena, "%s contains answers to different kinds of question (see %s)%s. %s",
                                   answers->path.data, column->path.data,
                                   given.data ? ", and --question does not match exactly one of them" : "",
                                   question_choices_text(s, &list))
                        .data;
        sample_filter_by_question(s, column, plan->question, answers);
        return NULL;
}

/* ---- Scores in two columns ---- */

const SampleLeaf *contradiction_find_gap_filling_score(const ResponseSample *s, const SourcePlan *plan)
{
        const ScoreChoice *score = plan->scores;
        for (const SampleLeaf *leaf = s->leaves; score->leaf && leaf < s->leaves + s->leaf_count; leaf++) {
                size_t on_scale = 0, shared = 0;
                for (size_t i = 0; i < s->count; i++) {
                        on_scale += isnan(score_parse_and_mirror(score, leaf->values[i])) ? 0 : 1;
                        shared += leaf->values[i].len > 0 && score->leaf->values[i].len > 0;
                }
                const bool fills_score_gaps =
                        shared == 0 && on_scale * 20 > s->count && count_is_majority_of_values(leaf, on_scale);
                if (fills_score_gaps && leaf != plan->scores[1].leaf &&
                    (leaf->distinct > 2 || leaf_is_labelled_as_score(s, leaf)))
                        return leaf;
        }
        return NULL;
}

/* ---- Answers that are not on the scale ---- */

typedef struct UnreadWords {
        Text items[UNREAD_WORDS_MAX];
        size_t count, answers;
} UnreadWords;

static UnreadWords off_scale_words_collect(const ResponseSample *s, const ScoreChoice *score)
{
        const SampleLeaf *leaf = score->leaf;
        UnreadWords words = { 0 };
        for (size_t i = 0; i < s->count && leaf->numbers < leaf->filled; i++) {
                const Text cell = leaf->values[i];
                size_t known = 0;
                if (!scale_is_worded_answer(cell) || text_equal(cell, leaf->name) ||
                    !isnan(score_parse_and_mirror(score, cell)))
                        continue;
                while (known < words.count && !names_match(words.items[known], cell))
                        known++;
                if (known == UNREAD_WORDS_MAX)
                        continue;
                words.answers++;
                words.count += known == words.count;
                words.items[known] = cell;
        }
        return words;
}

static bool word_praises(Text word, Arena *arena)
{
        return tone_sign(tone_of(word, arena)) > 0;
}

static void list_item_put(Buffer *b, const char *separator, Text item)
{
        buffer_putf(b, "%s" TEXT_F, b->len > 0 && b->data[b->len - 1] != '|' ? separator : "", TEXT_ARG(item));
}

static void words_put(Buffer *b, const UnreadWords *words, bool praises)
{
        for (size_t i = 0; i < words->count; i++)
                if (word_praises(words->items[i], b->arena) == praises)
                        list_item_put(b, ",", words->items[i]);
}

/* Appends the words that the sample uses for this point of the scale, or else the point's number. */
static void scale_point_put(Buffer *b, const ResponseSample *s, const ScoreChoice *score, int64_t point)
{
        const size_t before = b->len;
        for (size_t i = 0; i < s->count; i++)
                if (is_first_row_with_value(score->leaf, i) && scale_is_worded_answer(score->leaf->values[i]) &&
                    score_parse_and_mirror(score, score->leaf->values[i]) == (double)point)
                        list_item_put(b, ",", score->leaf->values[i]);
        if (b->len == before)
                list_item_put(b, ",", number_written((double)point, b->arena));
}

static bool scale_can_be_listed(const ScoreChoice *score)
{
        const bool has_listable_range = (score->min == 1 && score->max <= 10) || (score->min == 0 && score->max == 10);
        return has_listable_range && !score->is_reversed;
}

static void scale_points_put(Buffer *b, const ResponseSample *s, const ScoreChoice *score)
{
        for (int64_t point = score->min; point <= score->max; point++) {
                buffer_put(b, point > score->min ? TEXT("|") : TEXT(""));
                scale_point_put(b, s, score, point);
        }
}

/* Returns true if there is at most one word for each end of the scale. Nothing tells the order of several words of one
 * tone, or whether they are translations of each other. A list cannot hold a word that has one of its separators. */
static bool words_have_evident_places(const UnreadWords *words, Arena *arena)
{
        size_t praising = 0;
        for (size_t i = 0; i < words->count; i++) {
                if (strpbrk(words->items[i].data, ",|"))
                        return false;
                praising += word_praises(words->items[i], arena);
        }
        return praising <= 1 && words->count - praising <= 1;
}

/* Returns a value for --scale that includes the unread words. A word that does not praise is put at the worst point,
 * so that no dissatisfied customer is missed if the user leaves it there. */
static Text scale_option_with_unread_words(const ResponseSample *s, const ScoreChoice *score, const UnreadWords *words,
                                           bool has_known_steps)
{
        Buffer b = buffer_in(s->arena);
        words_put(&b, words, false);
        if (has_known_steps)
                scale_points_put(&b, s, score);
        else
                buffer_put_char(&b, '|');
        words_put(&b, words, true);
        return buffer_text(&b);
}

UnreadAnswers contradiction_check_off_scale_words(const ResponseSample *s, const ScoreChoice *score)
{
#define HOW_TO_LIST                                                                                                \
        "all possible answers from worst to best, including those that nobody chose, and omit any that mean \"no " \
        "answer\". Separate the steps with \"|\", and answers of the same step, such as translations, with commas"
        const UnreadWords words = off_scale_words_collect(s, score);
        const bool has_known_steps = score->leaf->numbers > 0 || score->labels;
        /* Among numbers, a word that occurs once is a typing error. Among words, it is a rare answer. */
        if (words.answers < 2 || (words.answers == words.count && !score->labels))
                return (UnreadAnswers){ 0 };

        Buffer b = buffer_in(s->arena);
        buffer_putf(&b, "%s has answers that are neither numbers nor on its scale:", score->leaf->path.data);
        for (size_t i = 0; i < words.count; i++)
                buffer_putf(&b, "%s \"%s\"", i > 0 ? "," : "", sample_example_text(s->arena, words.items[i]));
        UnreadAnswers unread = { .needs_scale = has_known_steps ? scale_can_be_listed(score) : words.count > 1 };
        if (unread.needs_scale && words_have_evident_places(&words, s->arena)) {
                unread.scale = scale_option_with_unread_words(s, score, &words, has_known_steps);
                buffer_putf(&b, ". Edit this option so that it lists " HOW_TO_LIST ": --scale %s",
                            shell_argument_quote(s->arena, unread.scale));
        } else if (unread.needs_scale) {
                buffer_put_literal(&b, ". With --scale, list " HOW_TO_LIST ", as in bad,schlecht|okay|good,gut");
                if (has_known_steps) {
                        Buffer known = buffer_in(s->arena);
                        scale_points_put(&known, s, score);
                        buffer_putf(&b, ". These steps were recognised: " TEXT_F,
                                    TEXT_ARG(sink_log(s->arena, buffer_text(&known))));
                }
        }
        unread.message = buffer_text(&b).data;
        return unread;
}
