#include "training/evaluation.h"

#include <math.h>

#include "values/spelling.h"

typedef struct Confusion {
        size_t actual, predicted, correct;
        size_t more_cases; /* The predicted examples that are not already flagged. */
} Confusion;

/* Adds one label's cross-validation results to *c. The label is predicted if its probability reaches `threshold` or,
 * if that is NAN, if the model chooses it. */
static void confusion_add(const Examples *examples, const Training *t, size_t label, double threshold, Confusion *c)
{
        for (size_t i = 0; i < examples->count; i++) {
                const double *probabilities = &t->probabilities[i * examples->label_count];
                const bool is_actual = examples->items[i].labels >> label & 1;
                const bool is_predicted = isnan(threshold) ? model_labels_choose(&t->model, probabilities) >> label & 1
                                                           : probabilities[label] >= threshold;
                c->actual += is_actual;
                c->predicted += is_predicted;
                c->correct += is_actual && is_predicted;
                c->more_cases += is_predicted && !examples->items[i].has_case;
        }
}

/* Writes the ratio rounded to two decimals, or null if `whole` is 0. */
static void ratio_write(JsonWriter *w, const char *key, size_t part, size_t whole)
{
        json_field_number(w, key, whole > 0 ? round((double)part / (double)whole * 100) / 100 : NAN);
}

static void precision_recall_f1_write(const Confusion *c, JsonWriter *w)
{
        ratio_write(w, "precision", c->correct, c->predicted);
        ratio_write(w, "recall", c->correct, c->actual);
        ratio_write(w, "f1", 2 * c->correct, c->predicted + c->actual);
}

/* Returns the label that a rule would use: the one most associated with flagged responses, or else one named like
 * "yes" or "negative", or else the rarer of two. */
static size_t positive_label_choose(const Examples *examples)
{
        size_t best = examples->label_count == 2 ? 1 : 0, flagged = 0;
        double highest = 0;
        bool is_yes = false;
        for (size_t label = 0; label < examples->label_count; label++)
                if ((model_label_parse_as_boolean(examples->labels[label], &is_yes) && is_yes) ||
                    spelling_is_one_of(examples->labels[label], "negative|negativ|negativo|negatif|complaint|bad"))
                        best = label;
        for (size_t i = 0; i < examples->count; i++)
                flagged += examples->items[i].has_case;
        for (size_t label = 0; label < examples->label_count; label++) {
                double excess = 0;
                for (size_t i = 0; i < examples->count; i++)
                        if (examples->items[i].labels >> label & 1)
                                excess += examples->items[i].has_case - (double)flagged / (double)examples->count;
                /* The excess must be larger than chance would explain. */
                if (excess > MAX_OF(highest, sqrt((double)flagged))) {
                        highest = excess;
                        best = label;
                }
        }
        return best;
}

static void label_evaluation_write(const Examples *examples, const Training *t, size_t label, bool is_main,
                                   JsonWriter *w)
{
        Confusion c = { 0 };
        confusion_add(examples, t, label, NAN, &c);
        json_open(w, '{');
        json_members(w, J_TEXT("label", examples->labels[label]), J_INTEGER("comments", c.actual),
                     J_TEXT("field", expr_label_field(TEXT("MODEL"), examples->labels[label], examples->arena)),
                     J_BOOL("is_main", is_main));
        precision_recall_f1_write(&c, w);
        json_field_open(w, "thresholds", '[');
        for (int tenths = 5; tenths <= 9; tenths++) {
                c = (Confusion){ 0 };
                confusion_add(examples, t, label, tenths / 10.0, &c);
                json_open(w, '{');
                json_field_number(w, "threshold", tenths / 10.0);
                precision_recall_f1_write(&c, w);
                json_members(w, J_INTEGER("flagged", c.predicted), J_INTEGER("more_cases", c.more_cases));
                json_close(w, '}');
        }
        json_close(w, ']');
        json_close(w, '}');
}

void evaluation_write(const Examples *examples, const Training *training, JsonWriter *w)
{
        const size_t main = positive_label_choose(examples);
        const bool is_binary = examples->label_count == 2 && !examples->is_multi_label;
        Confusion all = { 0 };
        size_t cases = 0;
        for (size_t i = 0; i < examples->count; i++)
                cases += examples->items[i].has_case;
        json_members(w, J_INTEGER("comments", examples->count), J_INTEGER("without_text", examples->without_text),
                     J_INTEGER("without_label", examples->without_label), J_INTEGER("folds", TRAINING_FOLDS),
                     J_BOOL("multi_label", examples->is_multi_label), J_BOOL("binary", is_binary),
                     J_TEXT("flagged_by", examples->flagged_by), J_INTEGER("cases", cases));
        json_field_open(w, "labels", '[');
        for (size_t label = 0; label < examples->label_count; label++) {
                label_evaluation_write(examples, training, label, label == main, w);
                if (!is_binary || label == main)
                        confusion_add(examples, training, label, NAN, &all);
        }
        json_close(w, ']');
        precision_recall_f1_write(&all, w);
}
