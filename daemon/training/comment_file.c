#include "training/comment_file.h"

#include <math.h>

#include "files/report.h"
#include "setup/reservoir.h"
#include "values/number.h"

/* The reader puts the number of the column behind a heading that repeats. */
static bool is_repeated(const ResponseSample *s, const SampleLeaf *leaf)
{
        const Text start = arena_join(s->arena, leaf->name, TEXT(" ("));
        for (const SampleLeaf *other = s->leaves; other < s->leaves + s->leaf_count; other++)
                if (text_starts(other->name, start) && text_ends(other->name, TEXT(")")) &&
                    text_integer((Text){ other->name.data + start.len, other->name.len - start.len - 1 },
                                 &(int64_t){ 0 }))
                        return true;
        return false;
}

static const char *columns_find(CommentFile *f, const Text *headings)
{
        const ResponseSample *s = &f->sample;
        for (size_t i = 0; i < COMMENT_COLUMN_MAX; i++) {
                const char *fault = headings[i].data ? sample_choose(s, headings[i], &f->leaves[i]) : NULL;
                if (fault)
                        return fault;
                if (f->leaves[i] && !text_integer(headings[i], &(int64_t){ 0 }) && is_repeated(s, f->leaves[i]))
                        return arena_textf(s->arena, "several columns are called %s; choose one by its number:%s",
                                           report_quote(s->arena, headings[i]), leaves_text(s->arena, sample_leaves(s)))
                                .data;
        }
        if (f->leaves[COMMENT_LABEL] == f->leaves[COMMENT_TEXT])
                return "the text and the label are the same column";
        if (!f->leaves[COMMENT_SCORE])
                f->leaves[COMMENT_SCORE] = sample_named(s, "nps|nps score|csat|score|rating");
        return NULL;
}

const char *comment_file_open(ResponseFile *file, const Text headings[static COMMENT_COLUMN_MAX], CommentFile *ret)
{
        TextList *wanted = arena_new_of(file->arena, TextList);
        *wanted = (TextList){ arena_array(file->arena, Text, COMMENT_COLUMN_MAX), COMMENT_COLUMN_MAX };
        memcpy(wanted->texts, headings, COMMENT_COLUMN_MAX * sizeof(Text));
        file->options.wanted = wanted;
        *ret = (CommentFile){ file };
        const char *fault = sample_read_file(file, &ret->sample);
        return fault ? fault : columns_find(ret, headings);
}

typedef struct RowReader {
        CommentVisitor *visit;
        void *userdata;
        Arena *scratch;
        Path paths[COMMENT_COLUMN_MAX];
        size_t unreadable;
} RowReader;

static void row_read(void *userdata, Text json)
{
        RowReader *r = userdata;
        const JsonValue *root = NULL;
        if (!json.data)
                return;
        arena_reset(r->scratch);
        r->unreadable += json_read_in(r->scratch, json_unframed(json), &root) != JSON_FAULT_NONE;
        CommentRow row = { .is_shifted = json_is_true(json_get(root, TEXT(SURVEY_SHIFTED_KEY))) };
        for (size_t i = 0; i < COMMENT_COLUMN_MAX; i++) {
                const JsonValue *value = r->paths[i].count > 0 ? path_find(&r->paths[i], root) : NULL;
                const bool is_label = i == COMMENT_LABEL && json_type(value) == JSON_TEXT;
                row.cells[i] = is_label ? json_text(value) : sample_value_text(r->scratch, value);
        }
        r->visit(r->userdata, &row);
}

const char *comment_file_read(const CommentFile *f, CommentVisitor *visit, void *userdata)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(16384);
        RowReader r = { visit, userdata, scratch };
        for (size_t i = 0; i < COMMENT_COLUMN_MAX; i++)
                r.paths[i] = leaf_path(f->file->arena, f->leaves[i]);
        const char *fault = response_file_read(f->file, row_read, &r);
        if (r.unreadable > 0)
                response_file_warn(f->file, arena_textf(scratch, "unreadable records: %zu", r.unreadable));
        return fault;
}

/* NAN: it has none. */
static double cell_score(Text cell)
{
        Number number;
        double score = NAN;
        if (text_number(cell, &score))
                return score;
        if (number_parse(cell, &number))
                return number.decimal;
        return score_parse(cell, 10, &score) || score_parse(cell, 5, &score) ? score : NAN;
}

/* The smallest scale that holds nearly all scores; the others may be codes for "no answer". NAN: there are no scores. */
static double max_score_guess(const CommentFile *f)
{
        static const struct {
                double top, max_score;
        } scales[] = { { 1, 0 }, { 5, 3 }, { 7, 4 }, { 10, 6 }, { INFINITY, 60 } };
        size_t within[COUNT_OF(scales)] = { 0 }, chosen = 0;
        for (size_t i = 0; f->leaves[COMMENT_SCORE] && i < f->sample.count; i++) {
                const double score = cell_score(f->leaves[COMMENT_SCORE]->values[i]);
                for (size_t j = 0; j < COUNT_OF(scales); j++)
                        within[j] += score <= scales[j].top;
        }
        const size_t all = within[COUNT_OF(scales) - 1];
        while (within[chosen] * 10 < all * 9)
                chosen++;
        return all > 0 ? scales[chosen].max_score : NAN;
}

typedef struct Labeller {
        const CommentFile *file;
        double max_score;
        Examples *examples;
} Labeller;

static void example_add(void *userdata, const CommentRow *row)
{
        const Labeller *l = userdata;
        const double score = cell_score(row->cells[COMMENT_SCORE]);
        if (!row->is_shifted)
                examples_add(l->examples, row->cells[COMMENT_TEXT],
                             l->file->leaves[COMMENT_LABEL] ? row->cells[COMMENT_LABEL]
                                                            : example_score_label(score, l->max_score),
                             score <= l->max_score);
}

const char *comment_file_examples(const CommentFile *f, double max_score, Examples *examples)
{
        const double guessed = max_score_guess(f);
        Labeller l = { f, isnan(max_score) ? guessed : max_score, examples };
        if (!isnan(guessed))
                examples->flagged_by = arena_textf(examples->arena, TEXT_F " <= %g",
                                                   TEXT_ARG(f->leaves[COMMENT_SCORE]->name), l.max_score);
        return comment_file_read(f, example_add, &l);
}
