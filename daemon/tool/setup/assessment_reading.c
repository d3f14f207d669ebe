#include <math.h>
#include <stdlib.h>

#include "assessment_writer.h"
#include "detect/scale_wording.h"
#include "setup/contradiction.h"
#include "setup/score_direction.h"

enum {
        VALUES_SHOWN = 11,
        OFF_SCALE_SHOWN = 3,
        JOINED_COMMENTS_MAX = 2,
};

static void column_titles_write(const Writer *x, const char *key, LeafList columns)
{
        json_field_open(x->w, key, '[');
        for (size_t i = 0; i < columns.count; i++)
                json_put_text(x->w, leaf_title(columns.items[i]));
        json_close(x->w, ']');
}

static Text column_titles_join(const Writer *x, LeafList columns)
{
        Buffer b = buffer_in(x->arena);
        for (size_t i = 0; i < columns.count; i++)
                buffer_putf(&b, "%s“" TEXT_F "”", i > 0 ? ", " : "", TEXT_ARG(leaf_title(columns.items[i])));
        return buffer_text(&b);
}

/* ---- Scores ---- */

static Text score_question_text(const Writer *x, const SampleLeaf *leaf)
{
        const Text question = sample_question(&x->a->columns->sample, leaf);
        return leaf->question.data || question.len > leaf_title(leaf).len ? question : leaf_title(leaf);
}

static Text unmirrored_score_text(const Writer *x, const ScoreChoice *score, double mirrored)
{
        return number_written(score_mirror_if_reversed(score, mirrored), x->arena);
}

static Text score_title(const Writer *x, size_t index)
{
        static const char *const NAMES[] = { "NPS", "CSAT", "CES" };
        const ScoreChoice *score = &x->plan->scores[index];
        return phrase_format(x,
                             score->is_reversed
                                     ? PHRASE("%score% (%min% is best and %max% is worst; %threshold% or above counts "
                                              "as dissatisfied)")
                                     : PHRASE("%score% (%min% to %max%; %threshold% or below counts as dissatisfied)"),
                             { "score", text_from(NAMES[score->field - FIELD_NPS]) },
                             { "min", count_format(x, score->min) }, { "max", count_format(x, score->max) },
                             { "threshold", unmirrored_score_text(x, score, x->a->columns->thresholds[index]) });
}

static void score_count_write(const Writer *x, Text value, int64_t n)
{
        json_object(x->w, J_TEXT("value", value), J_INTEGER("count", n), J_TEXT("count_text", count_format(x, n)));
}

/* Writes the scores with their counts, from worst to best and spelt as in the file. A long scale is shown as one
 * range. */
static void score_counts_write(const Writer *x, const char *key, size_t index, const GroupCount *from,
                               const GroupCount *end)
{
        const ScoreChoice *score = &x->plan->scores[index];
        const bool is_long = x->a->tallies[index].on_scale.count > VALUES_SHOWN;
        int64_t sum = 0;
        json_field_open(x->w, key, '[');
        for (const GroupCount *g = from; g < end; sum += g++->scored)
                if (!is_long && (g->name.data || !score->labels))
                        score_count_write(
                                x, g->name.data ? g->name : unmirrored_score_text(x, score, (double)g->key / 1000),
                                g->scored);
        if (is_long && from < end)
                score_count_write(x,
                                  arena_join(x->arena, unmirrored_score_text(x, score, (double)from->key / 1000),
                                             TEXT("–"), unmirrored_score_text(x, score, (double)end[-1].key / 1000)),
                                  sum);
        json_close(x->w, ']');
}

static int frequency_order(const void *left, const void *right)
{
        const GroupCount *a = left, *b = right;
        return a->scored != b->scored ? (a->scored > b->scored ? -1 : 1) : text_compare(a->name, b->name);
}

static void score_write(const Writer *x, size_t index)
{
        const ScoreChoice *score = &x->plan->scores[index];
        const ScoreTally *t = &x->a->tallies[index];
        const GroupCount *first = t->on_scale.items, *end = first + t->on_scale.count, *middle = first;
        int64_t rest = t->off_scale_count;
        while (middle < end && (double)middle->key / 1000 <= x->a->columns->thresholds[index])
                middle++;
        json_open(x->w, '{');
        json_members(x->w, J_TEXT("question", score_question_text(x, score->leaf)),
                     J_TEXT("title", score_title(x, index)), J_TEXT("scale", score_scale_text(score, x->arena)));
        score_counts_write(x, "dissatisfied", index, first, middle);
        score_counts_write(x, "others", index, middle, end);
        if (t->off_scale.count > 0)
                qsort(t->off_scale.items, t->off_scale.count, sizeof(GroupCount), frequency_order);
        json_field_open(x->w, "not_counted", '[');
        for (size_t i = 0; i < MIN_OF(t->off_scale.count, (size_t)OFF_SCALE_SHOWN);
             rest -= t->off_scale.items[i++].scored)
                score_count_write(x, t->off_scale.items[i].name, t->off_scale.items[i].scored);
        if (rest > 0)
                score_count_write(x, TEXT("…"), rest);
        json_close(x->w, ']');
        json_close(x->w, '}');
}

/* ---- Guesses and warnings ---- */

static void guess_write(const Writer *x, const char *option, const char *english, const ScoreChoice *score,
                        const SampleLeaf *leaf)
{
        if (english)
                json_object(x->w, J_WORD("option", option),
                            J_TEXT("text", score_phrase_format(
                                                   score, text_from(sample_example_text(x->arena, leaf_title(leaf))),
                                                   english, x->notation.language, x->arena)));
}

static void guesses_write(const Writer *x)
{
        const LeafList others = x->plan->chosen[FIELD_COMMENT] ? (LeafList){ 0 } : x->plan->detected.other_texts;
        const ScoreChoice *scores = x->plan->scores;
        json_field_open(x->w, "guesses", '[');
        for (const ScoreChoice *s = scores; s < scores + COUNT_OF(x->plan->scores) && s->leaf; s++) {
                guess_write(x, "scale",
                            s->is_range_guessed ? PHRASE("The scale of “%question%” was inferred from its values.")
                                                : NULL,
                            s, s->leaf);
                guess_write(x, "score",
                            s->field == FIELD_NPS && score_kind(s->leaf) != FIELD_NPS
                                    ? PHRASE("“%question%” is reported as NPS because of its scale, although it might "
                                             "not be a “likelihood to recommend” question.")
                                    : NULL,
                            s, s->leaf);
                guess_write(x, "scale",
                            s->evidence == EVIDENCE_VALUES
                                    ? PHRASE("High scores are treated as good because few scores are low.")
                            : s->evidence == EVIDENCE_COMMENTS
                                    ? PHRASE("High scores are treated as good because this matches the other answers.")
                                    : NULL,
                            s, s->leaf);
        }
        if (x->a->columns->value.factor > 1)
                json_object(
                        x->w, J_WORD("option", "currency"),
                        J_TEXT("text", phrase_format(x, PHRASE("The values of “%column%” are multiplied by %n%."),
                                                     { "column", leaf_title(x->a->columns->value.leaf) },
                                                     { "n", count_format(x, (int64_t)x->a->columns->value.factor) })));
        json_close(x->w, ']');
        column_titles_write(x, "not_comments", others);
}

/* Returns true if an answer in words recurs and is not on the scale. The sample may have missed it, or --scale may
 * have left it out. */
static bool has_recurring_off_scale_word(const ScoreTally *t)
{
        for (const GroupCount *g = t->off_scale.items; g < t->off_scale.items + t->off_scale.count; g++)
                if (g->scored > 1 && scale_is_worded_answer(g->name))
                        return true;
        return false;
}

/* Returns a warning about fractional scores, or NULL. A row of averages is detected by its fractions and not by its
 * label, because "Average" is also an answer. */
static const char *fraction_warning(const ScoreTally *t, const ScoreChoice *score, double threshold)
{
        int64_t all = 0, fractions = 0;
        bool has_unflagged_detractor = false;
        for (const GroupCount *g = t->on_scale.items; g < t->on_scale.items + t->on_scale.count; g++) {
                all += g->scored;
                fractions += g->key % 1000 != 0 ? g->scored : 0;
                has_unflagged_detractor |= g->key > 6000 && g->key < 6500;
        }
        if (fractions > 0 && fractions * 10 < all)
                return PHRASE("A few values in “%question%” are not whole numbers. If the file has a row of averages, "
                              "delete it, as it is being counted as a response");
        if (has_unflagged_detractor && score->field == FIELD_NPS && threshold == 6 && !score->is_reversed)
                return PHRASE("Scores between 6 and 6.5 count as detractors for NPS, but are above the threshold for a "
                              "call. To include them, use --threshold 6.499");
        return NULL;
}

static void column_warnings_write(const Writer *x)
{
        const Assessment *a = x->a;
        if (x->plan->counts)
                json_put_text(x->w, phrase_format(x, COUNTS_WARNING, { "column", leaf_title(x->plan->counts) }));
        const SampleLeaf *twin = contradiction_find_gap_filling_score(&a->columns->sample, x->plan);
        if (twin)
                json_put_text(x->w, phrase_format(x, TWIN_WARNING, { "column", leaf_title(twin) }));
        if (a->columns->unused_score)
                json_put_text(
                        x->w,
                        phrase_format(
                                x,
                                PHRASE("“%column%” is not used because its scale or direction is unclear, so more "
                                       "customers may be dissatisfied than shown. To check, select it with --score"),
                                { "column", leaf_title(a->columns->unused_score) }));
}

static void revenue_warnings_write(const Writer *x)
{
        const ValueColumn *column = &x->a->columns->value;
        const Revenue *r = &x->a->revenue;
        Buffer sums = buffer_in(x->arena);
        if (column->rivals.count > 0)
                json_put_text(x->w,
                              phrase_format(x,
                                            PHRASE("Revenue at risk is based on “%column%”, but the file also has "
                                                   "%others%. Use --value to choose a column"),
                                            { "column", leaf_title(column->leaf) },
                                            { "others", column_titles_join(x, column->rivals) }));
        if (column->possible_account)
                json_put_text(
                        x->w,
                        phrase_format(x,
                                      PHRASE("Rows with the same “%other%” have the same “%column%”. If they belong "
                                             "to one account, revenue at risk is overstated. Use --account to choose "
                                             "the account column"),
                                      { "other", leaf_title(column->possible_account) },
                                      { "column", leaf_title(column->leaf) }));
        for (const CurrencySum *sum = r->sums; !x->has_revenue && sum < r->sums + r->sum_count; sum++)
                if (sum->accounts > 0)
                        buffer_putf(&sums, "%s" TEXT_F, sums.len > 0 ? "; " : "",
                                    TEXT_ARG(money_format(x, sum->value, sum->currency)));
        if (sums.len > 0)
                json_put_text(
                        x->w,
                        phrase_format(
                                x,
                                PHRASE("Revenue at risk is in several currencies, so there is no single total: %sums%"),
                                { "sums", buffer_text(&sums) }));
        if (r->unreadable > 0)
                json_put_text(x->w,
                              plural_phrase_format(
                                      x,
                                      PHRASES("%n% value is not an amount, so it is excluded from revenue at risk",
                                              "%n% values are not amounts, so they are excluded from revenue at risk"),
                                      r->unreadable));
}

static void volume_warnings_write(const Writer *x)
{
        const Volume *v = &x->volume;
        if (x->a->lookalikes * 10 > x->a->responses)
                json_put_text(x->w, plural_phrase_format(
                                            x,
                                            PHRASES("%n% row looks like a duplicate but was counted. If it is a "
                                                    "duplicate, these results are wrong: remove it",
                                                    "%n% rows look like duplicates but were counted. If they are "
                                                    "duplicates, these results are wrong: remove them"),
                                            x->a->lookalikes));
        if (x->a->conflicts > 0)
                json_put_text(x->w, plural_phrase_format(
                                            x,
                                            PHRASES("%n% row repeats a response ID with a different time or score, and "
                                                    "was not counted. If it is a separate response, use --id none",
                                                    "%n% rows repeat a response ID with a different time or score, and "
                                                    "were not counted. If they are separate responses, use --id none"),
                                            x->a->conflicts));
        if (x->a->anonymous * 10 > x->a->all.flagged && !x->plan->chosen[FIELD_CUSTOMER])
                json_put_text(x->w, plural_phrase_format(
                                            x,
                                            PHRASES("The hours exclude %n% dissatisfied response with no customer. To "
                                                    "include it, use --customer none",
                                                    "The hours exclude %n% dissatisfied responses with no customer. To "
                                                    "include them, use --customer none"),
                                            x->a->anonymous));
        if (x->a->columns->has_swapped_dates)
                json_put_text(x->w,
                              phrase_translate(
                                      x, PHRASE("The day and month seem to be swapped in some dates, so the trend and "
                                                "weekly figures may be wrong. Export the dates as YYYY-MM-DD")));
        if (v->stragglers > 0)
                json_put_text(
                        x->w,
                        phrase_format(x,
                                      PHRASE("Weekly figures stop on %date%, when the survey seems to have ended. "
                                             "They exclude later responses (%n% in total)"),
                                      { "date", date_format(x, v->last_day) },
                                      { "n", count_format(x, v->stragglers) }));
        if (v->paused_weeks > 0)
                json_put_text(
                        x->w,
                        phrase_format(x,
                                      PHRASE("The survey paused for %paused% of %weeks% weeks. Weekly figures and "
                                             "the length of a pilot count only the weeks in which it ran"),
                                      { "paused", count_format(x, lround(v->paused_weeks)) },
                                      { "weeks", count_format(x, lround(v->paused_weeks + v->weeks)) }));
}

static bool needs_off_scale_warning(const Assessment *a, const ScoreTally *t, const ScoreChoice *score)
{
        /* An unknown label may be the very one that dissatisfied customers chose. */
        const int64_t compared_with = score->labels ? a->all.flagged : a->all.scored;
        if (t->unknown_count * 10 > compared_with || has_recurring_off_scale_word(t))
                return true;
        return t->exceeds_scale && (score->is_range_guessed || score->field == FIELD_NPS);
}

static void warnings_write(const Writer *x)
{
        const Assessment *a = x->a;
        json_field_open(x->w, "warnings", '[');
        for (size_t i = 0; i < COUNT_OF(a->tallies) && x->plan->scores[i].leaf; i++) {
                const ScoreChoice *score = &x->plan->scores[i];
                const char *const phrases[] = {
                        score_warning_template(score),
                        fraction_warning(&a->tallies[i], score, a->columns->thresholds[i]),
                        i == 0 && a->columns->is_subject_unclear
                                ? PHRASE("“%question%” may not measure satisfaction. If it does not, these results are "
                                         "wrong: use --score")
                                : NULL,
                        needs_off_scale_warning(a, &a->tallies[i], score)
                                ? PHRASE("Some values of “%question%” are not on the scale and are not counted; check "
                                         "--scale")
                                : NULL,
                };
                for (size_t j = 0; j < COUNT_OF(phrases); j++)
                        if (phrases[j])
                                json_put_text(x->w, score_phrase_format(score, leaf_title(score->leaf), phrases[j],
                                                                        x->notation.language, x->arena));
        }
        const struct {
                bool applies;
                FieldId field;
                const char *text;
        } doubts[] = {
                { a->duplicates * 10 > a->responses && a->conflicts == 0, FIELD_ID,
                  PHRASE("Many rows repeat a response ID and are not counted. If they are different responses, use "
                         "--id none") },
                { a->undated * 4 > a->all.scored, FIELD_SUBMITTED,
                  PHRASE("Many responses have no date, so the trend and weekly figures may be wrong; check --time") },
                { x->plan->detected.comments.count > JOINED_COMMENTS_MAX, FIELD_COMMENT,
                  PHRASE("The topics combine answers to several questions. If some of them do not ask about "
                         "complaints, choose one with --comment") },
                { x->plan->detected.comments.count <= JOINED_COMMENTS_MAX &&
                          x->plan->detected.guessed_comments.count > 0,
                  FIELD_COMMENT,
                  PHRASE("The topics are based on a column that may not contain comments. To choose another, use "
                         "--comment") },
        };
        for (size_t i = 0; i < COUNT_OF(doubts); i++)
                if (doubts[i].applies && !x->plan->chosen[doubts[i].field])
                        json_put_text(x->w, phrase_translate(x, doubts[i].text));
        column_warnings_write(x);
        revenue_warnings_write(x);
        volume_warnings_write(x);
        if (a->columns->is_unit_guessed)
                json_put_text(x->w,
                              phrase_translate(
                                      x, PHRASE("The unit column may contain answers instead of units; check --unit")));
        for (size_t i = 0; i < a->file->warnings.count; i++)
                json_put_text(x->w, arena_capital(x->arena, a->file->warnings.texts[i]));
        json_close(x->w, ']');
}

/* ---- What was used, and what was left out ---- */

static void column_role_write(const Writer *x, const char *option, Text title, const SampleLeaf *leaf, bool is_guess)
{
        if (leaf)
                json_object(x->w, J_WORD("role", option), J_TEXT("title", title), J_TEXT("column", leaf_title(leaf)),
                            J_BOOL("is_guess", is_guess));
}

static void field_column_write(const Writer *x, const char *option, const char *title, FieldId field)
{
        column_role_write(x, option, phrase_translate(x, title), source_plan_leaf(x->plan, field),
                          !x->plan->chosen[field] && x->plan->detected.doubts[field]);
}

static void columns_write(const Writer *x)
{
        const LeafList comments = source_plan_comments(x->plan, x->arena);
        json_field_open(x->w, "columns", '[');
        for (size_t i = 0; i < COUNT_OF(x->plan->scores) && x->plan->scores[i].leaf; i++)
                column_role_write(x, "score", score_title(x, i), x->plan->scores[i].leaf, x->plan->is_score_guessed);
        field_column_write(x, "id", PHRASE("Response ID"), FIELD_ID);
        field_column_write(x, "time", PHRASE("Date"), FIELD_SUBMITTED);
        field_column_write(x, "customer", PHRASE("Customer"), FIELD_CUSTOMER);
        column_role_write(x, "unit", phrase_translate(x, PHRASE("Unit")), x->a->columns->unit,
                          x->a->columns->is_unit_guessed);
        column_role_write(x, "value", phrase_translate(x, PHRASE("Revenue")), x->a->columns->value.leaf,
                          x->a->columns->value.is_guessed);
        column_role_write(x, "account", phrase_translate(x, PHRASE("Account")), x->a->columns->value.account, false);
        for (size_t i = 0; i < comments.count; i++)
                column_role_write(x, "comment", phrase_translate(x, PHRASE("Comments")), comments.items[i],
                                  !x->plan->chosen[FIELD_COMMENT] &&
                                          leaves_have(x->plan->detected.guessed_comments, comments.items[i]));
        json_close(x->w, ']');
}

static void omitted_figures_and_rows_write(const Writer *x)
{
        const Assessment *a = x->a;
        const struct {
                int64_t count;
                const char *option, *text, *plural;
        } omissions[] = {
                { !source_plan_leaf(x->plan, FIELD_SUBMITTED), "time",
                  PHRASE("There is no date column, so the trend and weekly figures are not shown.") },
                { a->days.count > 0 && isnan(x->volume.weeks), NULL,
                  PHRASE("The responses cover less than a week, so weekly figures are not shown.") },
                { !source_plan_leaf(x->plan, FIELD_CUSTOMER), "customer",
                  PHRASE("There is no customer column, so each response counts as a separate customer.") },
                { !a->columns->unit, "unit", PHRASE("There is no unit column, so units are not compared.") },
                { source_plan_comments(x->plan, x->arena).count == 0, "comment",
                  PHRASE("There is no comment column, so topics are not shown.") },
                { !a->columns->value.leaf, "value",
                  PHRASE("There is no value column, so revenue at risk is not shown.") },
                { !source_plan_leaf(x->plan, FIELD_ID), "id",
                  PHRASE("There is no response ID, so duplicate rows cannot be detected.") },
                { a->responses - a->all.scored, "scale",
                  PHRASES("%n% response has no valid score.", "%n% responses have no valid score.") },
                { a->undated, "time",
                  PHRASES("%n% response has no valid date and is not in the trend.",
                          "%n% responses have no valid date and are not in the trend.") },
                { a->anonymous, "customer",
                  PHRASES("%n% dissatisfied response is anonymous and cannot be followed up.",
                          "%n% dissatisfied responses are anonymous and cannot be followed up.") },
                { a->duplicates, "id", PHRASES("%n% row repeats a response ID.", "%n% rows repeat a response ID.") },
                { a->other_answers, "question",
                  PHRASES("%n% row answers a different question.", "%n% rows answer a different question.") },
                { x->plan->detected.status ? a->ignored : 0, NULL,
                  PHRASES("%n% row is marked as a preview, test, spam or no response.",
                          "%n% rows are marked as a preview, test, spam or no response.") },
                { x->plan->detected.status ? 0 : a->ignored, NULL,
                  PHRASES("%n% row is a preview or test.", "%n% rows are previews or tests.") },
                { a->unreadable, NULL, PHRASES("%n% row could not be read.", "%n% rows could not be read.") },
                { a->has_forgotten ? ASSESS_REMEMBERED_MAX : 0, NULL,
                  PHRASES("IDs were compared in batches of %n% row, so some duplicates may be counted twice.",
                          "IDs were compared in batches of %n% rows, so some duplicates may be counted twice.") },
        };
        json_field_open(x->w, "left_out", '[');
        if (a->columns->unused_ratings.count > 0)
                json_object(
                        x->w, J_WORD("option", "score"),
                        J_TEXT("text", phrase_format(x, PHRASE("These other ratings were not counted: %others%."),
                                                     { "others", column_titles_join(x, a->columns->unused_ratings) })));
        for (size_t i = 0; i < COUNT_OF(omissions); i++)
                if (omissions[i].count > 0)
                        json_object(x->w, J_WORD("option", omissions[i].option),
                                    J_TEXT("text", plural_phrase_format(x, omissions[i].text, omissions[i].plural,
                                                                        omissions[i].count)));
        json_close(x->w, ']');
}

void file_interpretation_write(const Writer *x)
{
        json_field_text(x->w, "sheet", x->a->file->sheet);
        json_field_open(x->w, "scores", '[');
        for (size_t i = 0; i < COUNT_OF(x->plan->scores) && x->plan->scores[i].leaf; i++)
                score_write(x, i);
        json_close(x->w, ']');
        columns_write(x);
        guesses_write(x);
        warnings_write(x);
        omitted_figures_and_rows_write(x);
        column_titles_write(x, "unused_columns", x->a->columns->unused);
}
