/* trainer.h - fits a Model to examples and cross-validates it. The same examples always give the same model.
 * Owns:    nothing; results are in the arena.
 * Called:  by closedloopctl only: it blocks for seconds, and loads LIBLINEAR. */
#pragma once

#include "training/examples.h"

enum {
        TRAINING_FOLDS = 5
};

typedef struct Training {
        Model model;
        /* The cross-validated predictions: label_count values per example, from a model that was fitted without that
         * example. */
        double *probabilities;
} Training;

/* Trains and cross-validates a model. examples_prepare() must have succeeded, and `progress` may be NULL. Returns
 * NULL, or an error message. */
const char *trainer_run(const Examples *examples, void (*progress)(int64_t done, int64_t total), Arena *arena,
                        Training *ret) MUST_CHECK;
