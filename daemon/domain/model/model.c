#include "model/model.h"

#include <math.h>

#include "base/buffer.h"
#include "text/fold.h"
#include "text/name_index.h"
#include "text/unaccent.h"
#include "values/spelling.h"

/* ---- prediction ---- */

size_t model_tf_idf_terms(const Model *model, const Features *features, ModelTerm *ret)
{
        double squares[FEATURE_KIND_MAX] = { 0 };
        size_t count = 0;
        for (uint32_t first = 0, end = 0; first < features->count; first = end) {
                const uint32_t hash = features->items[first].hash;
                while (end < features->count && features->items[end].hash == hash)
                        end++;
                const size_t at = FIRST_INDEX(model->feature_count, i, model->hashes[i] >= hash);
                if (at == model->feature_count || model->hashes[at] != hash)
                        continue;
                const double value = (end - first > 1 ? 1 + log(end - first) : 1) * model->idf[at];
                squares[feature_kind(hash)] += value * value;
                ret[count++] = (ModelTerm){ (uint32_t)at, first, end - first, (float)value };
        }
        const double lengths[FEATURE_KIND_MAX] = { sqrt(squares[0]), sqrt(squares[1]) };
        for (size_t i = 0; i < count; i++)
                ret[i].value /= (float)lengths[feature_kind(model->hashes[ret[i].feature])];
        return count;
}

void model_scores_to_probabilities(const Model *model, double *scores)
{
        double sum = 0;
        for (size_t i = 0; i < model->label_count; i++) {
                scores[i] = 1 / (1 + exp(-MAX_OF(scores[i], -100))); /* the bound keeps the sum above zero */
                sum += scores[i];
        }
        for (size_t i = 0; i < model->label_count && !model->is_multi_label; i++)
                scores[i] /= sum;
}

static double weight_of(const Model *model, size_t feature, size_t label)
{
        return (double)model->weights[feature * model->label_count + label] / MODEL_FIXED_ONE;
}

bool model_predict(const Model *model, Text text, Arena *scratch, double *ret_probabilities)
{
        const ArenaMark start = arena_mark(scratch);
        const Features features = features_extract(text, scratch);
        ModelTerm *terms = arena_array(scratch, ModelTerm, features.count + 1);
        const size_t count = model_tf_idf_terms(model, &features, terms);
        double *scores = ret_probabilities;
        for (size_t label = 0; label < model->label_count; label++)
                scores[label] = features.count > 0 ? weight_of(model, model->feature_count, label) : 0;
        for (size_t i = 0; i < count; i++)
                for (size_t label = 0; label < model->label_count; label++)
                        scores[label] += terms[i].value * weight_of(model, terms[i].feature, label);
        if (features.count > 0)
                model_scores_to_probabilities(model, scores);
        arena_rewind(scratch, start);
        return features.count > 0;
}

double probability_round(double probability)
{
        return (double)lround(probability * 10000) / 10000;
}

uint64_t model_labels_choose(const Model *model, const double *probabilities)
{
        uint64_t labels = 0;
        size_t best = 0;
        for (size_t i = 0; i < model->label_count; i++) {
                if (model->is_multi_label && probabilities[i] >= 0.5)
                        labels |= UINT64_C(1) << i;
                if (probabilities[i] > probabilities[best])
                        best = i;
        }
        return labels | UINT64_C(1) << best;
}

/* ---- explanation ---- */

/* Returns each piece's contribution to the label's score. A term's contribution is divided among the pieces that it
 * covers. */
static double *pieces_weigh(const Model *model, const Features *features, size_t label, double sign, Arena *arena)
{
        double *weights = arena_array(arena, double, features->piece_count + 1);
        ModelTerm *terms = arena_array(arena, ModelTerm, features->count + 1);
        const size_t count = model_tf_idf_terms(model, features, terms);
        for (const ModelTerm *term = terms; term < terms + count; term++) {
                const double half = sign * term->value * weight_of(model, term->feature, label) / term->count / 2;
                for (size_t i = term->first; i < term->first + term->count; i++) {
                        weights[features->items[i].first] += half;
                        weights[features->items[i].last] += half;
                }
        }
        return weights;
}

static bool are_adjacent_ideographs(const TextPiece *a, const TextPiece *b)
{
        return a->kind == PIECE_IDEOGRAPH && b->kind == PIECE_IDEOGRAPH &&
               a->written.data + a->written.len == b->written.data;
}

/* Returns the text of the heaviest piece, and clears its weight. A single ideograph says little, so adjacent
 * ideographs of similar weight are included and cleared too. */
static Text heaviest_word_take(const Features *features, size_t heaviest, double *weights)
{
        const TextPiece *pieces = features->pieces;
        const double least = weights[heaviest] / 3;
        size_t first = heaviest, last = heaviest;
        while (heaviest - first < 3 && first > 0 && are_adjacent_ideographs(&pieces[first - 1], &pieces[first]) &&
               weights[first - 1] > least)
                first--;
        while (last - heaviest < 3 && last + 1 < features->piece_count &&
               are_adjacent_ideographs(&pieces[last], &pieces[last + 1]) && weights[last + 1] > least)
                last++;
        for (size_t i = first; i <= last; i++)
                weights[i] = 0;
        const char *start = pieces[first].written.data;
        return text_cut((Text){ start, (size_t)(pieces[last].written.data - start) + pieces[last].written.len }, 60);
}

size_t model_heaviest_words(const Model *model, Text text, size_t label, bool is_against, Arena *arena,
                            Text ret[static MODEL_WORDS_MAX])
{
        const Features features = features_extract(text, arena);
        double *weights = pieces_weigh(model, &features, label, is_against ? -1 : 1, arena), least = 0;
        size_t count = 0;
        for (int round = 0; round < 4 * MODEL_WORDS_MAX && count < MODEL_WORDS_MAX; round++) {
                size_t heaviest = 0, same = 0;
                for (size_t i = 1; i < features.piece_count; i++)
                        if (weights[i] > weights[heaviest])
                                heaviest = i;
                if (weights[heaviest] <= least)
                        break;
                least = MAX_OF(least, weights[heaviest] / 4);
                ret[count] = heaviest_word_take(&features, heaviest, weights);
                while (!text_fold_equal(arena, ret[same], ret[count]))
                        same++;
                count += same == count;
        }
        return count;
}

/* ---- labels ---- */

Text model_label_key(Text label, Arena *arena)
{
        const Text key = text_unaccent(name_key(arena, label), arena);
        Buffer b = buffer_in(arena);
        for (size_t i = 0; i < key.len; i++) {
                const char c = key.data[i];
                const bool joins_words = (c == '_' || c == '-') && char_is_letter(key.data[i + 1]);
                if (i == 0 || !(joins_words || (c == '.' && i + 1 == key.len)))
                        buffer_put_char(&b, c);
        }
        return buffer_text(&b);
}

bool model_label_parse_as_boolean(Text label, bool *ret_value)
{
        /* "Yes - billing" and "Yes - staff" are different labels. */
        return !memchr(label.data, ' ', label.len) && !memchr(label.data, ',', label.len) &&
               flag_parse(label, ret_value);
}

bool model_label_find(const Model *model, Text name, Arena *scratch, size_t *ret)
{
        const Text key = model_label_key(name, scratch);
        const bool is_yes = text_is(key, "yes"), is_flag = (is_yes || text_is(key, "no")) && model->label_count == 2;
        size_t found = model->label_count;
        bool value = false;
        for (size_t i = 0; i < model->label_count; i++) {
                const bool accepts_synonym = is_flag && found == model->label_count;
                const bool is_same = text_equal(model_label_key(model->labels[i], scratch), key);
                const bool is_boolean = accepts_synonym && model_label_parse_as_boolean(model->labels[i], &value);
                if (is_same || (is_boolean && value == is_yes))
                        found = i;
        }
        if (found < model->label_count)
                *ret = found;
        return found < model->label_count;
}
