#include "setup/score_direction.h"

#include <math.h>

#include "detect/scale_wording.h"
#include "detect/tone.h"

/* Returns 1 if the response's score is in the good half of the scale, -1 if in the bad half, and 0 if it is in the
 * middle or missing. */
static int score_half_sign(const ScoreChoice *score, size_t response)
{
        const double middle = (double)(score->min + score->max) / 2,
                     value = score_parse_and_mirror(score, score->leaf->values[response]);
        return (value > middle) - (value < middle);
}

static int response_sentiment_sign(LeafList comments, const ScoreChoice *other, size_t response, Arena *scratch)
{
        int mood = other ? score_half_sign(other, response) : 0;
        for (size_t i = 0; i < comments.count; i++) {
                const Tone t = tone_of(comments.items[i]->values[response], scratch);
                mood += tone_sign(t) != 0 ? tone_sign(t)
                                          : -(t.negations > 0 && comments.items[i]->values[response].len > 20);
        }
        return (mood > 0) - (mood < 0);
}

/* Returns the z statistic of the two-by-two table of score and sentiment, or 0 if the association is weak. An
 * association, unlike a count of agreements, is not misled by a question that asks everybody for criticism. */
static double score_sentiment_association_z(const ResponseSample *s, LeafList comments, const ScoreChoice *other,
                                            const ScoreChoice *score)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        double n[2][2] = { 0 };
        for (size_t i = 0; i < s->count; i++, arena_reset(scratch)) {
                const int side = score_half_sign(score, i),
                          mood = side == 0 ? 0 : response_sentiment_sign(comments, other, i, scratch);
                n[side > 0][mood > 0] += mood != 0;
        }
        const double margins = (n[0][0] + n[0][1]) * (n[1][0] + n[1][1]) * (n[0][0] + n[1][0]) * (n[0][1] + n[1][1]);
        const double total = n[0][0] + n[0][1] + n[1][0] + n[1][1];
        const double phi = margins > 0 ? (n[0][0] * n[1][1] - n[0][1] * n[1][0]) / sqrt(margins) : 0;
        return fabs(phi) < 0.25 ? 0 : phi * sqrt(total);
}

/* Returns true if high scores clearly outnumber low ones, or if there are too few to tell. That supports the assumed
 * direction, because most customers of most companies are satisfied. */
static bool scores_lean_high_or_are_few(const ResponseSample *s, const ScoreChoice *score)
{
        enum {
                FEW = 5
        };
        int low = 0, high = 0;
        for (size_t i = 0; i < s->count; i++) {
                low += score_half_sign(score, i) < 0;
                high += score_half_sign(score, i) > 0;
        }
        return low + high < FEW || low * 3 <= high * 2;
}

void score_direction_check_and_correct(const ResponseSample *s, LeafList comments, const ScoreChoice *other,
                                       ScoreChoice *score)
{
        const double agreement = score_sentiment_association_z(s, comments, other, score);
        const bool is_assumed = score->evidence == EVIDENCE_NONE;
        if (agreement <= -2.5 && is_assumed && !score->needs_answer) {
                score->is_reversed = score->needs_answer = true;
                score->doubt =
                        "low scores come with the most positive comments, so the lowest score seems to be the best";
                score->evidence = EVIDENCE_COMMENTS;
        } else if (agreement <= -2.5) {
                score->evidence = EVIDENCE_AGAINST;
        } else if (is_assumed && agreement >= 2) {
                score->evidence = EVIDENCE_COMMENTS;
        } else if (is_assumed && scores_lean_high_or_are_few(s, score) && !scale_is_higher_worse(score->leaf)) {
                score->evidence = EVIDENCE_VALUES;
        }
}

const char *score_warning_template(const ScoreChoice *score)
{
        if (score_kind_varies_by_response(score->leaf))
                return PHRASE(
                        "“%question%” contains answers to different kinds of question, and these results combine them");
        if (score->evidence == EVIDENCE_AGAINST)
                return PHRASE("The wording or comments suggest that the scale of “%question%” is reversed. If so, "
                              "these results are wrong: use --scale %reversed%");
        if (score->may_be_summary)
                return PHRASE("“%question%” may contain averages or percentages. If its rows are not individual "
                              "responses, these results are wrong");
        if (score->is_top_unsure)
                return PHRASE("The scale of “%question%” is unclear from its values. It is read as %scale%, from worst "
                              "to best. Use --scale to change this");
        if (score->evidence == EVIDENCE_NONE)
                return PHRASE("It is unclear whether a low score in “%question%” is bad. If a low score is good, these "
                              "results are wrong: use --scale %reversed%");
        return NULL;
}

Text score_phrase_format(const ScoreChoice *score, Text question, const char *english, const Language *language,
                         Arena *arena)
{
        ScoreChoice reversed = *score;
        reversed.is_reversed = !score->is_reversed;
        if (!english)
                return TEXT_NONE;
        return phrase_with(arena, language, english, { "question", question },
                           { "scale", score_scale_text(score, arena) },
                           { "reversed", score_scale_text(&reversed, arena) });
}
