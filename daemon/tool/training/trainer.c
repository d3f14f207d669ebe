#include "training/trainer.h"

#include <math.h>
#include <stdlib.h>

#include "model/model_file.h"
#include "regression.h"

enum {
        /* A feature that occurs in only one comment predicts nothing, and may be someone's name. */
        FEATURE_COMMENTS_MIN = 2,
        /* Equal texts of at least this length are duplicates. Shorter ones, such as "Nothing.", recur in real
         * responses. */
        DUPLICATE_BYTES_MIN = 40
};

typedef struct Trainer {
        const Examples *examples;
        Arena *arena, *scratch;
        Model model;
        struct feature_node **vectors; /* Each example's feature vector. */
        uint8_t *folds;                /* Each example's cross-validation fold. */
        double *scores;
} Trainer;

/* ---- vocabulary ---- */

typedef struct FeatureCount {
        uint32_t hash, comments;
} FeatureCount;

static int hash_order(const void *a, const void *b)
{
        const uint32_t x = *(const uint32_t *)a, y = *(const uint32_t *)b;
        return (x > y) - (x < y);
}

static int frequency_order(const void *a, const void *b)
{
        const FeatureCount *x = a, *y = b;
        return x->comments != y->comments ? hash_order(&y->comments, &x->comments) : hash_order(a, b);
}

/* Sets *ret to the sorted feature hashes, with one entry for each comment that has the feature. Returns their
 * number. */
static size_t feature_occurrences_collect(Trainer *t, Arena *arena, uint32_t **ret)
{
        size_t count = 0, capacity = 0;
        uint32_t *hashes = arena_grow(arena, NULL, 0, &capacity, sizeof(uint32_t));
        for (size_t i = 0; i < t->examples->count; i++) {
                arena_reset(t->scratch);
                const Features features = features_extract(t->examples->items[i].text, t->scratch);
                for (size_t j = 0; j < features.count; j++) {
                        if (j > 0 && features.items[j].hash == features.items[j - 1].hash)
                                continue;
                        hashes = arena_grow(arena, hashes, count, &capacity, sizeof(uint32_t));
                        hashes[count++] = features.items[j].hash;
                }
        }
        qsort(hashes, count, sizeof(uint32_t), hash_order);
        *ret = hashes;
        return count;
}

static int16_t fixed_point(double value)
{
        return (int16_t)lround(fmax(INT16_MIN, fmin(INT16_MAX, value * MODEL_FIXED_ONE)));
}

static void vocabulary_build(Trainer *t)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1 << 20);
        Model *model = &t->model;
        uint32_t *hashes = NULL;
        const size_t total = feature_occurrences_collect(t, arena, &hashes);
        FeatureCount *features = arena_array(arena, FeatureCount, total / FEATURE_COMMENTS_MIN + 1);
        size_t count = 0;
        for (size_t start = 0, end = 0; start < total; start = end) {
                while (end < total && hashes[end] == hashes[start])
                        end++;
                if (end - start >= FEATURE_COMMENTS_MIN)
                        features[count++] = (FeatureCount){ hashes[start], (uint32_t)(end - start) };
        }
        qsort(features, count, sizeof(FeatureCount), frequency_order);
        model->feature_count = count = MIN_OF(count, model_features_max(model->label_count));
        qsort(features, count, sizeof(FeatureCount), hash_order);
        model->hashes = arena_array(t->arena, uint32_t, count + 1);
        model->idf = arena_array(t->arena, int16_t, count + 1);
        model->weights = arena_array(t->arena, int16_t, (count + 1) * model->label_count);
        for (size_t i = 0; i < count; i++) {
                model->hashes[i] = features[i].hash;
                model->idf[i] = fixed_point(1 + log(((double)t->examples->count + 1) / (features[i].comments + 1)));
        }
}

/* Returns the text's feature vector in LIBLINEAR's format: indexes start at 1, the bias is the last feature, and the
 * index -1 ends it. */
static struct feature_node *vector_build(Trainer *t, Text text, Arena *arena)
{
        arena_reset(t->scratch);
        const Features features = features_extract(text, t->scratch);
        ModelTerm *terms = arena_array(t->scratch, ModelTerm, features.count + 1);
        const size_t count = model_tf_idf_terms(&t->model, &features, terms);
        struct feature_node *vector = arena_array(arena, struct feature_node, count + 2);
        for (size_t i = 0; i < count; i++)
                vector[i] = (struct feature_node){ (int)terms[i].feature + 1, terms[i].value };
        vector[count] = (struct feature_node){ (int)t->model.feature_count + 1, 1 };
        vector[count + 1].index = -1;
        return vector;
}

/* ---- folds ---- */

static int example_order(const void *a, const void *b)
{
        const Example *x = *(const Example *const *)a, *y = *(const Example *const *)b;
        if (x->labels != y->labels)
                return x->labels < y->labels ? -1 : 1;
        const uint64_t of_x = text_hash(x->text), of_y = text_hash(y->text);
        return of_x != of_y ? (of_x < of_y ? -1 : 1) : (x > y) - (x < y);
}

/* Assigns each example to a fold, stratified by label. Duplicates share a fold, because they would otherwise inflate
 * the measured accuracy. */
static void folds_assign(Trainer *t, Arena *arena)
{
        const Example *items = t->examples->items, **sorted = arena_array(arena, const Example *, t->examples->count);
        for (size_t i = 0; i < t->examples->count; i++)
                sorted[i] = &items[i];
        qsort((void *)sorted, t->examples->count, sizeof(const Example *), example_order);
        t->folds = arena_array(arena, uint8_t, t->examples->count);
        for (size_t i = 1, fold = 0; i < t->examples->count; i++) {
                fold += sorted[i]->text.len < DUPLICATE_BYTES_MIN || !text_equal(sorted[i]->text, sorted[i - 1]->text);
                t->folds[sorted[i] - items] = (uint8_t)(fold % TRAINING_FOLDS);
        }
}

/* ---- fitting ---- */

/* Fits one label's regression to all examples outside `fold`; TRAINING_FOLDS excludes none. Returns the weights,
 * which are in the scratch arena. */
static const double *label_fit_without_fold(Trainer *t, size_t label, int fold)
{
        arena_reset(t->scratch);
        struct problem problem = {
                .n = (int)t->model.feature_count + 1,
                .y = arena_array(t->scratch, double, t->examples->count),
                .x = arena_array(t->scratch, struct feature_node *, t->examples->count),
                .bias = -1, /* The vectors already contain a bias feature. */
        };
        for (size_t i = 0; i < t->examples->count; i++) {
                if (t->folds[i] == fold)
                        continue;
                problem.x[problem.l] = t->vectors[i];
                problem.y[problem.l++] = (double)(t->examples->items[i].labels >> label & 1);
        }
        double *weights = arena_array(t->scratch, double, (size_t)problem.n);
        regression_fit(&problem, weights);
        return weights;
}

static void label_cross_validate_and_train(Trainer *t, size_t label)
{
        const size_t stride = t->model.label_count;
        for (int fold = 0; fold < TRAINING_FOLDS; fold++) {
                const double *weights = label_fit_without_fold(t, label, fold);
                for (size_t i = 0; i < t->examples->count; i++)
                        for (const struct feature_node *x = t->vectors[i]; t->folds[i] == fold && x->index > 0; x++)
                                t->scores[i * stride + label] += x->value * weights[x->index - 1];
        }
        const double *weights = label_fit_without_fold(t, label, TRAINING_FOLDS);
        for (size_t i = 0; i <= t->model.feature_count; i++)
                t->model.weights[i * stride + label] = fixed_point(weights[i]);
}

/* Derives the second of two mutually exclusive labels by negating the scores and weights of the first. */
static void second_label_derive_from_first(Trainer *t)
{
        for (size_t i = 0; i < t->examples->count; i++)
                t->scores[2 * i + 1] = -t->scores[2 * i];
        for (size_t i = 0; i <= t->model.feature_count; i++)
                t->model.weights[2 * i + 1] = fixed_point((double)-t->model.weights[2 * i] / MODEL_FIXED_ONE);
}

const char *trainer_run(const Examples *examples, void (*progress)(int64_t done, int64_t total), Arena *arena,
                        Training *ret)
{
        CLEANUP(arena_freep) Arena *memory = arena_new(1 << 20);
        CLEANUP(arena_freep) Arena *scratch = arena_new(1 << 20);
        const size_t labels = examples->label_count;
        const char *error = regression_library_load(arena);
        if (error)
                return error;
        Trainer t = {
                .examples = examples,
                .arena = arena,
                .scratch = scratch,
                .model = { .is_multi_label = examples->is_multi_label, .label_count = labels },
                .vectors = arena_array(memory, struct feature_node *, examples->count),
                .scores = arena_array(arena, double, (examples->count) * labels),
        };
        memcpy(t.model.labels, examples->labels, sizeof(t.model.labels));
        vocabulary_build(&t);
        if (t.model.feature_count == 0)
                return "the comments have no words in common";
        for (size_t i = 0; i < examples->count; i++)
                t.vectors[i] = vector_build(&t, examples->items[i].text, memory);
        folds_assign(&t, memory);
        for (size_t label = 0; label < labels; label++) {
                if (progress)
                        progress((int64_t)label, (int64_t)labels);
                if (label == 1 && labels == 2 && !examples->is_multi_label)
                        second_label_derive_from_first(&t);
                else
                        label_cross_validate_and_train(&t, label);
        }
        for (size_t i = 0; i < examples->count; i++)
                model_scores_to_probabilities(&t.model, &t.scores[i * labels]);
        *ret = (Training){ t.model, t.scores };
        return NULL;
}
