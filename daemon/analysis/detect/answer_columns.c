#include "detect/answer_columns.h"

#include "detect/score_detect.h"
#include "detect/verbal_scale.h"
#include "values/spelling.h"

enum {
        ANSWERS_MIN = 3
};

typedef struct AnswerHeading {
        Text question, answer;
} AnswerHeading;

/* "Question [answer]", "Question - answer" and "Question/answer" */
static const char *const SEPARATORS[] = { "[", " - ", "/" };

/* Returns false if the heading lacks the separator. */
static bool heading_split(Text heading, const char *separator, AnswerHeading *ret)
{
        const char *at = heading.len > 0 ? memmem(heading.data, heading.len, separator, strlen(separator)) : NULL;
        if (!at || at == heading.data)
                return false;
        const Text question = { heading.data, (size_t)(at - heading.data) };
        Text answer = text_from_offset(heading, question.len + strlen(separator));
        answer.len -= text_ends(answer, TEXT("]"));
        *ret = (AnswerHeading){ text_trim(question), text_trim(answer) };
        return true;
}

/* Reads a cell that says whether the answer was chosen. Returns false if it says something else. */
static bool tick_parse(Text cell, Text answer, bool *ret)
{
        if (cell.len > 0 && !text_equal(cell, answer))
                return flag_parse(cell, ret);
        *ret = cell.len > 0;
        return true;
}

/* If the column holds only ticks, counts them for each response and returns true. */
static bool ticks_add(const ResponseSample *s, const SampleLeaf *column, Text answer, size_t *ticks)
{
        bool is_ticked[SAMPLE_RESPONSES_MAX];
        for (size_t i = 0; i < s->count; i++)
                if (!tick_parse(column->values[i], answer, &is_ticked[i]))
                        return false;
        for (size_t i = 0; i < s->count; i++)
                ticks[i] += is_ticked[i];
        return true;
}

/* People choose one step of a scale, whereas they say yes to several rows of a grid. */
static bool most_have_one_tick(const ResponseSample *s, const size_t *ticks)
{
        size_t one = 0, several = 0;
        for (size_t i = 0; i < s->count; i++) {
                one += ticks[i] == 1;
                several += ticks[i] > 1;
        }
        return one > several;
}

/* Returns true if the question has a column of ticks for each step of a scale. */
static bool question_has_answer_columns(const ResponseSample *s, Text holder, Text question, const char *separator)
{
        size_t ticks[SAMPLE_RESPONSES_MAX] = { 0 };
        size_t answers = 0, known_labels = 0;
        for (const SampleLeaf *leaf = s->leaves; leaf < s->leaves + s->leaf_count; leaf++) {
                AnswerHeading heading;
                if (!text_starts(leaf->name, question) || !text_equal(leaf->holder, holder))
                        continue;
                if (!heading_split(leaf->name, separator, &heading) || !text_equal(heading.question, question))
                        continue;
                if (!ticks_add(s, leaf, heading.answer, ticks))
                        continue;
                answers++;
                if (known_labels < ANSWERS_MIN)
                        known_labels += verbal_label_is_known(heading.answer);
        }
        if (answers < ANSWERS_MIN || !most_have_one_tick(s, ticks))
                return false;
        return known_labels >= ANSWERS_MIN || score_kind_from_words(words_from(s->arena, question)) != FIELD_KNOWN_MAX;
}

Text answer_columns_question(const ResponseSample *s, const SampleLeaf *leaf)
{
        for (size_t i = 0; i < COUNT_OF(SEPARATORS); i++) {
                AnswerHeading heading;
                if (heading_split(leaf->name, SEPARATORS[i], &heading) &&
                    question_has_answer_columns(s, leaf->holder, heading.question, SEPARATORS[i]))
                        return heading.question;
        }
        return TEXT_NONE;
}

Text answer_columns_first_question(const ResponseSample *s)
{
        Text question = TEXT_NONE;
        for (size_t i = 0; i < s->leaf_count && !question.data; i++)
                if (s->leaves[i].distinct <= 2) /* Only a column of ticks need be examined. */
                        question = answer_columns_question(s, &s->leaves[i]);
        return question;
}

const char *answer_columns_message(Text question, Arena *arena)
{
        return arena_textf(
                       arena,
                       "\"%s\" has one column for each answer, but a score must be in a single column. Add a column "
                       "that has the question as its heading, and the answer that each customer chose",
                       sample_example_text(arena, question))
                .data;
}
