#include "classify/classifier.h"

#include <stdlib.h>

enum {
        SCRATCH_BYTES = 64 * 1024
};

Classifier *classifier_new(Observer *observer)
{
        Classifier *classifier = malloc(sizeof(*classifier));
        must(classifier != NULL);
        *classifier = (Classifier){ .scratch = arena_new(SCRATCH_BYTES), .observer = observer };
        return classifier;
}

Classifier *classifier_free(Classifier *classifier)
{
        if (!classifier)
                return NULL;
        (void)arena_free(classifier->scratch);
        (void)observer_free(classifier->observer);
        free(classifier);
        return NULL;
}

RecordClass classifier_process(Classifier *classifier, const SurveyRecord *record, KeptResponse *ret_kept,
                               const char **ret_fault)
{
        Observer *observer = classifier->observer;
        Classification c;
        TallyList tallies = { 0 };

        arena_reset(classifier->scratch);
        classify_record(record, classifier->scratch, &c);

        if (observer)
                tallies = observe_record(observer, &c, classifier->scratch);

        /* A kept response takes its tallies to the writer, which adds them only if the response is new. */
        if (!keep_response(&classifier->keep, &c, tallies, ret_kept)) {
                ret_kept->memory = NULL;
                if (observer)
                        observer_add_tallies(observer, tallies);
        }

        *ret_fault = c.fault;
        return c.kind;
}

RecordClass classifier_replay(Classifier *classifier, const SurveyRecord *record, bool was_read, KeptResponse *ret_kept)
{
        Classification c;
        arena_reset(classifier->scratch);
        classify_record(record, classifier->scratch, &c);
        observe_replayed_record(classifier->observer, &c, was_read);
        if (!keep_response(&classifier->keep, &c, (TallyList){ 0 }, ret_kept))
                ret_kept->memory = NULL;
        return c.kind;
}
