#include "regression.h"

#include <dlfcn.h>
#include <stdlib.h>

#ifndef LIBLINEAR_SONAME /* The Makefile normally defines the installed library's name. */
#define LIBLINEAR_SONAME "liblinear.so"
#endif

static const double COST = 3; /* the inverse strength of the L2 regularisation */
static const double TOLERANCE = 0.1;

static struct {
        __typeof__(train) *train;
        __typeof__(get_decfun_coef) *get_decfun_coef;
        __typeof__(get_labels) *get_labels;
        __typeof__(free_and_destroy_model) *free_and_destroy_model;
        __typeof__(set_print_string_function) *set_print_string_function;
} library;

static void print_nothing(const char *message UNUSED)
{
}

const char *regression_library_load(Arena *arena)
{
        (void)setenv("OPENBLAS_NUM_THREADS", "1", 0);
        void *handle = dlopen(LIBLINEAR_SONAME, RTLD_NOW);
#define RESOLVE(name) (library.name = dlsym(handle, #name))
        if (!handle || !RESOLVE(train) || !RESOLVE(get_decfun_coef) || !RESOLVE(get_labels) ||
            !RESOLVE(free_and_destroy_model) || !RESOLVE(set_print_string_function))
                return arena_textf(arena, "could not load LIBLINEAR, which training needs: %s", dlerror()).data;
        library.set_print_string_function(print_nothing);
        return NULL;
}

void regression_fit(const struct problem *problem, double *ret_weights)
{
        double positives = 0;
        for (int i = 0; i < problem->l; i++)
                positives += problem->y[i];
        int classes[] = { 1, 0 };
        double class_weights[] = { problem->l / 2.0 / MAX_OF(positives, 1),
                                   problem->l / 2.0 / MAX_OF(problem->l - positives, 1) };
        /* The dual solver is the faster one where there are more features than examples. */
        const struct parameter parameter = {
                .solver_type = L2R_LR_DUAL,
                .eps = TOLERANCE,
                .C = COST,
                .nr_weight = positives > 0 && positives < problem->l ? 2 : 0,
                .weight_label = classes,
                .weight = class_weights,
        };
        srand(1); /* LIBLINEAR shuffles with rand() */
        struct model *model = library.train(problem, &parameter);
        library.get_labels(model, classes);
        for (int i = 0; i < problem->n; i++)
                ret_weights[i] = library.get_decfun_coef(model, i + 1, 0) * (classes[0] == 1 ? 1 : -1);
        library.free_and_destroy_model(&model);
}
