#include "detect/score_detect.h"

#include <math.h>

#include "detect/answer_columns.h"
#include "detect/scale_wording.h"
#include "detect/tone.h"
#include "detect/verbal_scale.h"
#include "files/field_guess.h"
#include "text/name_index.h"
#include "values/number.h"
#include "values/spelling.h"

enum {
        SOME_VALUES = 5,      /* If this many values are all 5 or less, the scale is unlikely to go up to 10. */
        MANY_VALUES = 20,     /* This many values outweigh the wording of a question. */
        SCALE_END_MAX = 1000, /* The largest absolute value for an end of a scale that the user types. */
};

/* ---- Values ---- */

typedef struct ScoreValues {
        size_t count, fractions, negative, elevens, above_100;
        size_t points[11], above_10; /* The number of values at each score from 0 to 10, and above 10. */
} ScoreValues;

static ScoreValues score_histogram_build(const ResponseSample *s, const SampleLeaf *leaf)
{
        ScoreValues v = { 0 };
        for (size_t i = 0; i < s->count; i++) {
                double number;
                if (!score_parse(leaf->values[i], 10, &number) && !score_parse(leaf->values[i], 5, &number))
                        continue;
                v.count++;
                v.fractions += number != floor(number);
                v.elevens += number == 11;
                v.above_100 += number > 100;
                if (number < 0)
                        v.negative++;
                else if (number > 10)
                        v.above_10++;
                else if (number > 5 && number < 5.5) /* A value such as 5.2 is no evidence that the scale has a 6. */
                        v.points[5]++;
                else
                        v.points[(size_t)ceil(number)]++;
        }
        return v;
}

static size_t values_count_between(const ScoreValues *v, size_t from, size_t to)
{
        size_t count = 0;
        for (size_t i = from; i <= to; i++)
                count += v->points[i];
        return count;
}

/* Returns true if the values look like scores from 1 to 5 or 0 to 10. Most must be in the upper half: customers
 * mostly give high scores, whereas counters are mostly low. */
static bool values_look_like_scores(const SampleLeaf *leaf, const ScoreValues *v)
{
        const size_t top = values_count_between(v, 9, 10) > 0 ? 10 : 5;
        if (v->count < SOME_VALUES || leaf->distinct < 4 || v->fractions > 0)
                return false;
        return values_count_between(v, top == 5, top) == v->count &&
               values_count_between(v, top / 2 + 1, top) * 2 > v->count;
}

/* Recognises a spreadsheet's helper column for computing NPS, which holds 1, 0 and -1, or 100, 0 and -100, or the
 * groups 1 to 3. */
static bool holds_nps_groups(const SampleLeaf *leaf, const ScoreValues *v)
{
        if (leaf->distinct > 3 || leaf->distinct < 2 || v->fractions > 0)
                return false;
        const bool has_no_value_from_2_to_10 = v->negative + v->above_10 + values_count_between(v, 0, 1) == v->count;
        if (has_no_value_from_2_to_10)
                return v->negative > 0 || v->count >= SOME_VALUES;
        return v->count >= MANY_VALUES && values_count_between(v, 1, 3) == v->count;
}

/* Some exports write the label in place of the number at either end of a scale: "Not at all likely", 1 ... 9, "Extremely
 * likely". Each end has one word or none. */
typedef struct EndWords {
        Text words[2]; /* The labels of the worst and the best score. */
        size_t counts[2];
} EndWords;

static EndWords end_words_find(const ResponseSample *s, const SampleLeaf *leaf)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        EndWords ends = { 0 };
        if (leaf->lowest >= leaf->highest || leaf->numbers == leaf->filled || leaf->distinct > MANY_VALUES)
                return ends;
        for (const Text *value = leaf->values; value < leaf->values + s->count; value++) {
                const int sign = scale_is_worded_answer(*value) ? tone_sign(tone_of(*value, scratch)) : 0;
                if (sign == 0)
                        continue;
                if (ends.counts[sign > 0]++ > 0 && !names_match(ends.words[sign > 0], *value))
                        return (EndWords){ 0 };
                ends.words[sign > 0] = *value;
        }
        const size_t count = ends.counts[0] + ends.counts[1];
        return count > 1 && count_is_majority_of_values(leaf, leaf->numbers + count) ? ends : (EndWords){ 0 };
}

static bool leaf_is_on_numeric_scale(const ResponseSample *s, const SampleLeaf *leaf)
{
        if (count_is_majority_of_values(leaf, leaf->numbers))
                return true;
        const EndWords ends = end_words_find(s, leaf);
        return ends.counts[0] + ends.counts[1] > 0 && (leaf->highest > 5 || !verbal_scale_find(s, leaf));
}

/* ---- Names ---- */

FieldId score_kind_from_words(Text words)
{
        static const struct {
                FieldId field;
                const char *words;
        } KINDS[] = {
                { FIELD_CES, "ces" },
                { FIELD_CSAT, "csat|osat|smileys|thumbs" },
                { FIELD_NPS,
                  "nps|enps|ltr|net "
                  "promoter|recommend*|*recommend|*empfehl*|recomend*|recomiend*|recommand*|aanbevel*|توصي|التوصيه" },
                { FIELD_CSAT, "satisf*|*zufrieden*|tevreden*|stars|رضا*|الرضا|راض" },
                { FIELD_CES, "effort|*aufwand|esfuerzo|esforco|*جهد" },
        };
        for (size_t i = 0; i < COUNT_OF(KINDS); i++)
                if (words_have(words, KINDS[i].words))
                        return KINDS[i].field;
        return FIELD_KNOWN_MAX;
}

bool score_kind_varies_by_response(const SampleLeaf *leaf)
{
        for (Text rest = leaf->about, line; text_split(&rest, '\n', &line);)
                if (line.len > 0 && score_kind_from_words(line) != score_kind_from_words(leaf->about))
                        return true;
        return false;
}

FieldId score_kind(const SampleLeaf *leaf)
{
        if (score_kind_from_words(leaf->words) != FIELD_KNOWN_MAX)
                return score_kind_from_words(leaf->words);
        if (score_kind_from_words(leaf->about) != FIELD_KNOWN_MAX)
                return score_kind_from_words(leaf->about);
        for (FieldId field = FIELD_NPS; field <= (FieldId)FIELD_CES; field++)
                if (field_name_rank(field, leaf->parent) > 1)
                        return field;
        /* SurveyMonkey's NPS scale is recognised by the label of its low end. */
        return leaf->filled > 0 && strstr(leaf->example.data, "t all likely - 0") ? FIELD_NPS : FIELD_KNOWN_MAX;
}

static bool has_score_keyword(const SampleLeaf *leaf)
{
        static const char WORDS[] = "*score|*rating|ratings|rate|star|stars|opinion scale|linear scale|control scale|"
                                    "*bewertung|bewerten|note|nota|cijfer|puntuacion|calificacion|valoracion|avaliacao|"
                                    "schulnote|*تقييم*";
        return words_have(leaf->words, WORDS) || words_have(leaf->about, WORDS);
}

static bool is_technical_field(const SampleLeaf *leaf)
{
        return text_ends(leaf->name, TEXT(" - Group")) ||
               (!words_are_question(leaf->words) &&
                (words_have(words_last(leaf->words),
                            "id|version|count|status|group|category|type|seconds|duration|time|finished|*page|index|"
                            "weight|partition|offset|min|max|threshold|retries|tries|attempt|attempts") ||
                 words_have(words_first(leaf->words), "count|num|is|has|min|max")));
}

/* Returns true if the field seems to hold an earlier score, somebody else's, or one that a program has computed. */
static bool is_unrelated_score(const SampleLeaf *leaf)
{
        if (leaf->owner == REFERENT_STAFF || leaf->owner == REFERENT_ACCOUNT || text_is(leaf->parent, "calculated"))
                return true;
        return !words_are_question(leaf->words) &&
               words_have(leaf->words, "prev*|prior|last|avg|average|mean|total|predicted|sentiment|spam|lead|credit|"
                                       "health|risk|churn|fraud|confidence|*captcha|engagement|priority");
}

static bool is_computed_nps(const SampleLeaf *leaf, const ScoreValues *v)
{
        return (!words_are_question(leaf->words) && holds_nps_groups(leaf, v)) ||
               (v->count >= SOME_VALUES && (v->negative + v->above_10 + v->fractions) * 2 > v->count);
}

/* ---- Candidates ---- */

typedef enum ScoreRank {
        RANK_NONE,
        RANK_POSSIBLE,
        RANK_NAMED,
        RANK_NPS, /* NPS ranks highest, because a survey asks for it once but has many detail ratings. */
} ScoreRank;

static ScoreRank score_rank(const ResponseSample *s, const SampleLeaf *leaf)
{
        if (leaf->is_label || leaf_is_in_envelope(leaf) || is_technical_field(leaf))
                return RANK_NONE;
        const FieldId kind = score_kind(leaf);
        const bool is_named = kind != FIELD_KNOWN_MAX || has_score_keyword(leaf);
        if (!leaf_is_on_numeric_scale(s, leaf)) {
                const VerbalScale *scale = verbal_scale_find(s, leaf);
                if (!scale)
                        return RANK_NONE;
                return is_named || verbal_scale_identifies_score(scale) ? RANK_NAMED : RANK_POSSIBLE;
        }
        const ScoreValues v = score_histogram_build(s, leaf);
        if (!is_named)
                return values_count_between(&v, 0, 10) == v.count ? RANK_POSSIBLE : RANK_NONE;
        if (is_unrelated_score(leaf) || (kind == FIELD_NPS && is_computed_nps(leaf, &v)))
                return RANK_POSSIBLE;
        const bool is_mostly_fractions = v.fractions * 2 > v.count;
        if (kind == FIELD_KNOWN_MAX && (is_mostly_fractions || leaf->owner == REFERENT_PERSON))
                return RANK_POSSIBLE;
        return kind == FIELD_NPS && leaf->owner != REFERENT_PERSON ? RANK_NPS : RANK_NAMED;
}

bool leaf_is_labelled_as_score(const ResponseSample *s, const SampleLeaf *leaf)
{
        return score_rank(s, leaf) >= RANK_NAMED;
}

/* Returns true if both leaves hold the same score. Some platforms repeat it outside the list of answers. */
static bool is_duplicate_score(const ResponseSample *s, const SampleLeaf *a, const SampleLeaf *b)
{
        if (score_kind(a) != score_kind(b) || text_equal(a->holder, b->holder))
                return false;
        for (size_t i = 0; i < s->count; i++)
                if (!text_equal(a->values[i], b->values[i]))
                        return false;
        return score_kind(a) == FIELD_NPS || a->distinct > 2;
}

static void candidate_add_unless_duplicate(const ResponseSample *s, LeafList *list, const SampleLeaf *leaf)
{
        for (size_t i = 0; i < list->count; i++) {
                if (!is_duplicate_score(s, list->items[i], leaf))
                        continue;
                if (list->items[i]->owner != REFERENT_RESPONSE && leaf->owner == REFERENT_RESPONSE)
                        list->items[i] = leaf;
                return;
        }
        leaves_add(s->arena, list, leaf);
}

/* Returns true if the values alone identify the leaf as a score. A leaf with a full question does not qualify: if it
 * were a score, its question would have shown that. */
static bool is_score_by_values(const ResponseSample *s, const SampleLeaf *leaf)
{
        const ScoreValues v = score_histogram_build(s, leaf);
        if (!values_look_like_scores(leaf, &v) || is_unrelated_score(leaf) || words_are_question(leaf->about))
                return false;
        if (leaf->is_question || leaf->owner == REFERENT_RESPONSE || v.count >= MANY_VALUES)
                return true;
        return words_have(words_first(leaf->words), "q|qid|question|answer|value") || text_is(leaf->parent, "data");
}

bool score_is_nearly_empty(const ResponseSample *s, const SampleLeaf *leaf)
{
        return leaf->filled < MANY_VALUES && leaf->filled * 5 < s->count;
}

/* Returns true if the only candidate can be used without asking. It may just rate a detail, if the main question is
 * spread over several columns. */
static bool candidate_is_certain(const ResponseSample *s, const SampleLeaf *leaf, bool is_named)
{
        if (score_is_nearly_empty(s, leaf))
                return false;
        const Text spread = answer_columns_first_question(s);
        if (spread.data && score_kind(leaf) == FIELD_KNOWN_MAX && !text_equal(leaf->name, spread))
                return false;
        return is_named || is_score_by_values(s, leaf);
}

ScoreCandidates score_candidates(const ResponseSample *s)
{
        ScoreRank *ranks = arena_array(s->arena, ScoreRank, s->leaf_count + 1), best = RANK_POSSIBLE;
        ScoreCandidates found = { 0 };
        for (size_t i = 0; i < s->leaf_count; i++) {
                ranks[i] = score_rank(s, &s->leaves[i]);
                if (ranks[i] > RANK_NONE && answer_columns_question(s, &s->leaves[i]).data)
                        ranks[i] = RANK_NONE;
                best = MAX_OF(best, ranks[i]);
        }
        for (size_t i = 0; i < s->leaf_count; i++) {
                const SampleLeaf *leaf = &s->leaves[i];
                if (ranks[i] == best || (ranks[i] == RANK_NAMED && words_have(leaf->words, "csat|osat")))
                        candidate_add_unless_duplicate(s, &found.leaves, leaf);
        }
        found.is_named = best >= RANK_NAMED;
        found.is_certain = found.leaves.count == 1 && candidate_is_certain(s, found.leaves.items[0], found.is_named);
        return found;
}

/* Ranks a leaf by its values, best first: 0 for a scale up to 10, 1 for a verbal or well-filled shorter scale, 2 for
 * other numbers from 0 to 10, and 3 for the rest. */
static int leaf_rank_by_values(const ResponseSample *s, const SampleLeaf *leaf)
{
        const ScoreValues v = score_histogram_build(s, leaf);
        if (!count_is_majority_of_values(leaf, leaf->numbers))
                return verbal_scale_find(s, leaf) ? 1 : 3;
        if (values_count_between(&v, 0, 10) * 10 < v.count * 9 || leaf->distinct < 3)
                return 3;
        if (values_count_between(&v, 9, 10) > 0 && values_count_between(&v, 6, 8) > 0)
                return 0;
        return values_look_like_scores(leaf, &v) ? 1 : 2;
}

/* Returns true if the leaf could be a rating, even if its values are words from no known scale. */
static bool may_be_rating(const ResponseSample *s, const SampleLeaf *leaf)
{
        enum {
                ANSWERS_MAX = 12 /* The scores 0 to 10, and "don't know". */
        };
        if (score_rank(s, leaf) > RANK_NONE)
                return true;
        const bool is_counter =
                is_technical_field(leaf) && leaf->numbers == leaf->filled && leaf->lowest < 1 && leaf->highest < 9;
        const bool has_few_repeated_values =
                leaf->distinct > 1 && leaf->distinct <= ANSWERS_MAX && leaf->distinct < leaf->filled;
        return has_few_repeated_values && leaf->times == 0 && !is_counter;
}

static bool is_called_rating(const SampleLeaf *leaf)
{
        return !is_technical_field(leaf) && (score_kind(leaf) != FIELD_KNOWN_MAX || has_score_keyword(leaf));
}

bool leaf_looks_like_rating(const ResponseSample *s, const SampleLeaf *leaf)
{
        return may_be_rating(s, leaf) && (is_called_rating(leaf) || leaf_rank_by_values(s, leaf) <= 1);
}

/* The leaves keep their menu numbers despite this sorting, because scripts choose columns by number. */
LeafList score_menu_leaves(const ResponseSample *s, ScoreCandidates candidates)
{
        const LeafList all = sample_menu_leaves(s);
        LeafList by_order[3 * 4] = { 0 }, sorted = { 0 };
        for (size_t i = 0; i < all.count; i++) {
                const SampleLeaf *leaf = all.items[i];
                if (answer_columns_question(s, leaf).data)
                        continue;
                int group = 2;
                if (candidates.is_named && leaves_have(candidates.leaves, leaf))
                        group = 0;
                else if (is_called_rating(leaf) && may_be_rating(s, leaf))
                        group = 1;
                if (candidates.leaves.count == 0 || may_be_rating(s, leaf))
                        leaves_add(s->arena, &by_order[4 * group + leaf_rank_by_values(s, leaf)], leaf);
        }
        for (const LeafList *list = by_order; list < by_order + COUNT_OF(by_order); list++)
                for (size_t i = 0; i < list->count; i++)
                        leaves_add(s->arena, &sorted, list->items[i]);
        return sorted;
}

void score_menu_renumber_if_uncertain(ResponseSample *s)
{
        const ScoreCandidates found = score_candidates(s);
        if (!found.is_certain)
                sample_renumber_leaves(s, found.leaves);
}

const char *score_uncertainty_message(const ResponseSample *s, ScoreCandidates candidates)
{
        const Text spread = answer_columns_first_question(s);
        if (spread.data)
                return arena_textf(s->arena, "%s. Or use another field as the score",
                                   answer_columns_message(spread, s->arena))
                        .data;
        if (candidates.leaves.count == 1 && score_is_nearly_empty(s, candidates.leaves.items[0]))
                return arena_textf(s->arena, "one field could be the score, but only %zu of %zu responses have it",
                                   candidates.leaves.items[0]->filled, s->count)
                        .data;
        if (candidates.leaves.count > 1)
                return "several fields could be the score";
        if (candidates.leaves.count == 1)
                return "one field could be the score, but neither its name nor its values confirm that";
        for (size_t i = 0; i < s->leaf_count; i++)
                if (text_starts(s->leaves[i].example, TEXT("{\"")))
                        return "no field looks like a score (if the sample is from kcat -J, take it again without -J)";
        return "no field looks like a score";
}

/* ---- The scale ---- */

static const char TOO_FEW[] = "its values fit several scales";

static ScoreChoice score_choice_make(const SampleLeaf *leaf, int64_t min, int64_t max, const char *doubt)
{
        const FieldId kind = score_kind(leaf);
        const bool is_nps =
                /* Some exports number the eleven NPS points from 1. */
                kind != FIELD_CSAT && max - min == 10 && (min == 0 || min == 1);
        FieldId field = is_nps ? FIELD_NPS : FIELD_CSAT;
        if (kind == FIELD_CES)
                field = FIELD_CES;
        return (ScoreChoice){ leaf,
                              field,
                              min,
                              max,
                              .doubt = doubt,
                              .needs_answer = doubt && !(doubt == TOO_FEW && max == 10),
                              .is_range_guessed = true };
}

/* Builds a scale with one point for each label, counted from 1. As an exception, "never|1|2|3|4|5|6|7|8|9|surely"
 * runs from 0 to 10. */
static ScoreChoice scale_from_labels(const SampleLeaf *leaf, const char *labels)
{
        int64_t points = 1;
        for (const char *c = labels; *c; c++)
                points += *c == '|';
        const bool starts_at_0 = points == 11 && label_position_or_zero(TEXT("5"), labels) == 6 &&
                                 label_position_or_zero(TEXT("6"), labels) == 7;
        ScoreChoice score = score_choice_make(leaf, !starts_at_0, points - starts_at_0, NULL);
        score.labels = labels;
        score.labels_start_at_0 = starts_at_0;
        score.is_range_guessed = false;
        score.evidence = EVIDENCE_STATED;
        return score;
}

static bool is_declared_nps(const SampleLeaf *leaf)
{
        return words_have(leaf->words, "nps|ltr") || words_have(leaf->about, "nps|enps");
}

/* Guesses the scale if no value is above 7. In doubt it proposes the widest scale, because that misses no
 * dissatisfied customer. */
static ScoreChoice short_scale_guess(const SampleLeaf *leaf, const ScoreValues *v)
{
        const FieldId kind = score_kind(leaf);
        const bool has_many = v->count >= MANY_VALUES, has_high = values_count_between(v, 6, 7) > 0;
        if (kind == FIELD_NPS &&
            (is_declared_nps(leaf) || (v->count < SOME_VALUES && !words_have(leaf->about, "star*|5"))))
                return score_choice_make(leaf, 0, 10, NULL);
        const bool is_binary = values_count_between(v, 0, 1) == v->count && v->points[0] > 0;
        if (is_binary && (has_many || words_have(leaf->about, "thumbs")))
                return score_choice_make(leaf, 0, 1, has_many ? "it has only the values 0 and 1" : NULL);
        if (v->points[0] > 0)
                return has_many && !has_high ? score_choice_make(leaf, 1, 5, "0 may be a score or mean no answer")
                                             : score_choice_make(leaf, 0, 10, TOO_FEW);
        if (words_have(leaf->about, "csat 3|three") && values_count_between(v, 1, 3) == v->count)
                return score_choice_make(leaf, 1, 3, NULL);
        if (words_have(leaf->about, "ces 7") || (has_many && v->points[7] > 0))
                return score_choice_make(leaf, 1, 7, NULL);
        if (has_high)
                return has_many ? score_choice_make(leaf, 1, 6, "6 may be the best score, the worst, or mean no answer")
                                : score_choice_make(leaf, kind == FIELD_CES, kind == FIELD_CES ? 7 : 10, TOO_FEW);
        if (kind == FIELD_CSAT && has_many && v->points[5] == 0) {
                ScoreChoice score = score_choice_make(leaf, 1, v->points[4] > 0 ? 4 : v->points[3] > 0 ? 3 : 5, NULL);
                score.is_top_unsure = true;
                return score;
        }
        const bool tops_out_at_5 = v->count >= SOME_VALUES && v->points[5] > 0;
        if (kind == FIELD_CSAT || (tops_out_at_5 && (has_many || kind != FIELD_NPS)))
                return score_choice_make(leaf, 1, 5, NULL);
        return kind == FIELD_CES || has_many ? score_choice_make(leaf, 1, 5, TOO_FEW)
                                             : score_choice_make(leaf, 0, 10, TOO_FEW);
}

/* Surveys code "don't know" as 8 or 9. Removes a few such values that a gap sets apart from the scores. */
static void no_answer_codes_remove(ScoreValues *v)
{
        size_t top = 5;
        while (top < 7 && v->points[top + 1] > 0)
                top++;
        const size_t codes = values_count_between(v, top + 1, 10);
        const bool is_wide_gap = top == 5 && v->points[7] == 0;
        const size_t count_min = is_wide_gap ? 2 * SOME_VALUES : MANY_VALUES;
        const size_t values_per_code_min = v->points[10] > 0 ? 20 : 5;
        if (v->points[top + 1] > 0 || v->count < count_min || codes * values_per_code_min > v->count)
                return;
        memset(v->points + top + 1, 0, (10 - top) * sizeof(size_t));
        v->count -= codes;
}

static ScoreChoice scale_from_question(const ResponseSample *s, const SampleLeaf *leaf, StatedScale stated,
                                       const ScoreValues *v)
{
        ScoreChoice score = score_choice_make(leaf, stated.min, stated.max, NULL);
        size_t within = v->count - leaf->numbers; /* The end labels count as values within the scale. */
        for (size_t i = 0; i < s->count; i++)
                within += isnan(score_parse_and_mirror(&score, leaf->values[i])) ? 0 : 1;
        if (within * 3 < v->count * 2)
                score = score_choice_make(leaf, stated.min, stated.max,
                                          "its values do not fit the scale in its question");
        else if (stated.max == 10 && stated.direction >= 0) /* 1-10 has the same promoters and detractors as 0-10 */
                score = score_choice_make(leaf, 0, 10, NULL);
        score.min = stated.max == 10 && v->points[0] > 0 ? 0 : stated.min;
        score.is_range_guessed = false;
        return score;
}

static ScoreChoice scale_from_values(const SampleLeaf *leaf, ScoreValues v)
{
        const FieldId kind = score_kind(leaf);
        if (kind == FIELD_NPS && is_computed_nps(leaf, &v))
                return score_choice_make(leaf, 0, 10,
                                         "its values look like groups or results computed from the scores");
        /* A few values such as -1 or 99 are codes for "no answer". */
        if ((v.negative + v.above_10) * 4 > v.count && kind != FIELD_NPS)
                return score_choice_make(
                        leaf, 0, 100, v.negative + v.above_100 > 0 ? "its values do not fit any common scale" : NULL);
        v.count = values_count_between(&v, 0, 10);
        if (kind != FIELD_NPS && v.points[0] == 0)
                no_answer_codes_remove(&v);
        ScoreChoice score = values_count_between(&v, 8, 10) > 0 ? score_choice_make(leaf, 0, 10, NULL)
                                                                : short_scale_guess(leaf, &v);
        score.is_top_unsure |= score.max == 10 && v.count >= MANY_VALUES && v.points[10] == 0 && !is_declared_nps(leaf);
        /* Averages have no promoters. */
        if (score.field == FIELD_NPS && kind != FIELD_NPS && v.fractions * 2 > v.count)
                score.field = FIELD_CSAT;
        score.is_range_guessed = kind != FIELD_NPS || score.field != FIELD_NPS;
        return score;
}

/* Returns the number that the label of the best score stands for, or 0 if the other values do not determine it. */
static size_t top_score_infer_for_label(const SampleLeaf *leaf, const ScoreValues *v, StatedScale stated)
{
        size_t highest = 10;
        while (highest > 0 && v->points[highest] == 0)
                highest--;
        size_t top = 0;
        if (stated.max > 0)
                top = (size_t)stated.max;
        else if (highest <= 4)
                top = 5;
        else if (highest >= 8 || (highest > 5 && score_kind(leaf) == FIELD_NPS))
                top = 10;
        else if (highest == 6)
                top = 7;
        return highest < top && top <= 10 ? top : 0;
}

static ScoreChoice numeric_scale_detect(const ResponseSample *s, const SampleLeaf *leaf, ScoreValues v,
                                        StatedScale stated)
{
        const EndWords ends = stated.direction < 0 ? (EndWords){ 0 } : end_words_find(s, leaf);
        const size_t top = ends.counts[1] > 0 ? top_score_infer_for_label(leaf, &v, stated) : 0;
        ScoreValues all = v; /* Count the worst label as 1: it stands for 0 or 1, and every scale has a 1. */
        all.points[1] += ends.counts[0];
        all.points[top] += top > 0 ? ends.counts[1] : 0;
        all.count += ends.counts[0] + (top > 0 ? ends.counts[1] : 0);
        ScoreChoice score = stated.max > 0 ? scale_from_question(s, leaf, stated, &all) : scale_from_values(leaf, all);
        if (score.field == FIELD_NPS && score.max == 10 && v.elevens > 0 && v.points[0] == 0)
                return score_choice_make(leaf, 1, 11, "it has 11 but no 0, so the scores may be coded from 1 to 11");
        if (score.max <= 10 && v.points[score.min] == 0)
                score.end_words[0] = ends.words[0];
        if (top > 0)
                score.end_words[1] = ends.words[1];
        return score;
}

ScoreChoice score_scale_detect(const ResponseSample *s, const SampleLeaf *leaf)
{
        const VerbalScale *verbal = leaf_is_on_numeric_scale(s, leaf) ? NULL : verbal_scale_find(s, leaf);
        if (verbal)
                return scale_from_labels(leaf, verbal_scale_labels(verbal, s->arena));
        if (leaf->filled > 0 && leaf->numbers == 0)
                return score_choice_make(leaf, 1, 5, "its values are not numbers");
        if (score_kind_varies_by_response(leaf))
                return score_choice_make(leaf, 0, 10, "it holds the answers to different kinds of question");
        const ScoreValues v = score_histogram_build(s, leaf);
        const StatedScale stated = scale_read_from_wording(s, leaf);
        ScoreChoice score = numeric_scale_detect(s, leaf, v, stated);
        score.is_reversed = stated.direction < 0;
        score.may_be_summary =
                (v.count >= SOME_VALUES && v.fractions * 2 > v.count) || (score.max == 100 && score.is_range_guessed);
        if (stated.direction != 0 || (score.field == FIELD_NPS && score_kind(leaf) == FIELD_NPS))
                score.evidence = EVIDENCE_STATED;
        return score;
}

bool score_scale_set(ScoreChoice *score, Text scale)
{
        const char *dash = scale.len > 1 ? memchr(scale.data + 1, '-', scale.len - 1) : NULL;
        const size_t at = dash ? (size_t)(dash - scale.data) : 0;
        const ScoreChoice detected = *score;
        int64_t worst, best;
        if (memchr(scale.data, '|', scale.len)) {
                *score = scale_from_labels(score->leaf, scale.data);
                return true;
        }
        if (!dash || !text_integer((Text){ scale.data, at }, &worst) ||
            !text_integer(text_from_offset(scale, at + 1), &best))
                return false;
        if (worst == best || MIN_OF(worst, best) < -SCALE_END_MAX || MAX_OF(worst, best) > SCALE_END_MAX)
                return false;
        if (detected.labels && (MIN_OF(worst, best) > detected.min || MAX_OF(worst, best) < detected.max))
                return false;
        *score = score_choice_make(score->leaf, MIN_OF(worst, best), MAX_OF(worst, best), NULL);
        if (worst == 1 && best == 10 && score_kind(score->leaf) == FIELD_NPS) /* NPS may also run from 1 to 10. */
                score->field = FIELD_NPS;
        score->labels = detected.labels;
        memcpy(score->end_words, detected.end_words, sizeof(score->end_words));
        score->is_reversed = worst > best;
        score->is_range_guessed = false;
        score->evidence = detected.evidence == EVIDENCE_STATED && detected.is_reversed != score->is_reversed
                                  ? EVIDENCE_AGAINST
                                  : EVIDENCE_STATED;
        return true;
}

Text score_scale_text(const ScoreChoice *score, Arena *arena)
{
        return arena_textf(arena, "%.0f-%.0f", score_mirror_if_reversed(score, (double)score->min),
                           score_mirror_if_reversed(score, (double)score->max));
}

double score_mirror_if_reversed(const ScoreChoice *score, double value)
{
        return score->is_reversed ? (double)(score->min + score->max) - value : value;
}

double score_parse_and_mirror(const ScoreChoice *score, Text cell)
{
        const bool may_be_label = cell.len > 0 && cell.len < PLAIN_BYTES;
        for (size_t i = 0; i < COUNT_OF(score->end_words); i++)
                if (score->end_words[i].data && may_be_label && names_match(score->end_words[i], cell))
                        return (double)(i == 0 ? score->min : score->max);
        const int label = score->labels ? label_position_or_zero(cell, score->labels) : 0;
        double value = label - score->labels_start_at_0;
        if (label == 0 && !score_parse(cell, (double)score->max, &value))
                return NAN;
        return value >= (double)score->min && value <= (double)score->max ? score_mirror_if_reversed(score, value)
                                                                          : NAN;
}

int64_t score_dissatisfied_max(const ScoreChoice *score)
{
        if (score->field == FIELD_NPS)
                return score->max - 4; /* The top two scores are promoters, and the next two passives. */
        return score->max >= 10 && score->min >= 0 ? score->max * 6 / 10 : (score->min + score->max - 1) / 2;
}
