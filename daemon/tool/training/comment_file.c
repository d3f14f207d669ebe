#include "training/comment_file.h"

#include <math.h>

#include "files/report.h"
#include "setup/reservoir.h"
#include "setup/score_direction.h"

/* Returns true if another column has the same heading. The CSV reader appends the column number to a repeat, as in
 * "Comment (7)". */
static bool heading_is_repeated(const ResponseSample *s, const SampleLeaf *leaf)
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
                const char *fault = headings[i].data ? sample_find_chosen_leaf(s, headings[i], &f->leaves[i]) : NULL;
                if (fault)
                        return fault;
                if (f->leaves[i] && !text_integer(headings[i], &(int64_t){ 0 }) && heading_is_repeated(s, f->leaves[i]))
                        return arena_textf(s->arena, "several columns are named %s; choose one by its number:%s",
                                           report_quote(s->arena, headings[i]),
                                           leaves_menu_text(s->arena, sample_menu_leaves(s)))
                                .data;
        }
        if (f->leaves[COMMENT_LABEL] == f->leaves[COMMENT_TEXT])
                return "--text and --label name the same column";
        if (!f->leaves[COMMENT_SCORE])
                f->leaves[COMMENT_SCORE] = sample_find_non_staff_leaf(s, "nps|nps score|csat|score|rating");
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
        EmbeddedJson embedded = { r->scratch, SAMPLE_LIMITS };
        CommentRow row = { .is_shifted = json_is_true(json_get(root, TEXT(SURVEY_SHIFTED_KEY))) };
        for (size_t i = 0; i < COMMENT_COLUMN_MAX; i++) {
                const JsonValue *value = r->paths[i].count > 0 ? path_find(&r->paths[i], root, &embedded) : NULL;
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

typedef struct Labeller {
        const CommentFile *file;
        ScoreChoice score;
        double max_score; /* The highest dissatisfied score, mirrored so that higher is better. */
        Examples *examples;
} Labeller;

static void example_add(void *userdata, const CommentRow *row)
{
        const Labeller *l = userdata;
        const double score = score_parse_and_mirror(&l->score, row->cells[COMMENT_SCORE]);
        if (!row->is_shifted)
                examples_add(l->examples, row->cells[COMMENT_TEXT],
                             l->file->leaves[COMMENT_LABEL] ? row->cells[COMMENT_LABEL]
                                                            : example_score_label(score, l->max_score),
                             score <= l->max_score);
}

static const char *scale_and_threshold_choose(const CommentFile *f, Text scale, Labeller *l)
{
        const SampleLeaf *text = f->leaves[COMMENT_TEXT], *leaf = f->leaves[COMMENT_SCORE];
        Arena *arena = f->sample.arena;
        ScoreChoice *score = &l->score;
        *score = score_scale_detect(&f->sample, leaf);
        if (scale.data && !score_scale_set(score, scale))
                return "--scale must be " SCALE_FORMS;
        score_direction_check_and_correct(&f->sample, (LeafList){ &text, 1 }, NULL, score);
        if (score->doubt)
                examples_warn(l->examples, "please check --scale %s: %s", score_scale_text(score, arena).data,
                              score->doubt);
        else if (score_warning_template(score))
                examples_warn(
                        l->examples, "%s",
                        score_phrase_format(score, leaf_title(leaf), score_warning_template(score), NULL, arena).data);
        const bool is_given = !isnan(l->max_score);
        l->max_score = is_given ? score_mirror_if_reversed(score, l->max_score)
                                : floor((double)(2 * score->min + 3 * score->max) / 5);
        l->examples->flagged_by =
                arena_textf(l->examples->arena, TEXT_F " %s %g", TEXT_ARG(leaf_title(leaf)),
                            score->is_reversed ? ">=" : "<=", score_mirror_if_reversed(score, l->max_score));
        /* Widen an uncertain scale, so that no score is mistaken for a code and discarded. */
        if (score->doubt && !score->is_reversed) {
                score->min = INT32_MIN;
                score->max = is_given ? INT32_MAX : score->max;
        }
        return NULL;
}

const char *comment_file_add_examples(const CommentFile *f, Text scale, double max_score, Examples *examples)
{
        Labeller l = { f, .max_score = max_score, .examples = examples };
        const bool has_scores = f->leaves[COMMENT_SCORE] && f->leaves[COMMENT_SCORE]->filled > 0;
        const char *fault = has_scores ? scale_and_threshold_choose(f, scale, &l) : NULL;
        return fault ? fault : comment_file_read(f, example_add, &l);
}
