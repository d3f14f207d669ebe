/* classifier.h - the event loop's part of the main path: classify, observe, keep.
 * Owns:    the scratch arena and the observer.
 * Called:  from one thread. */
#pragma once

#include "classify/keep.h"
#include "classify/observe.h"

typedef struct Classifier {
        Arena *scratch;     /* It is reset for each record. */
        Observer *observer; /* NULL: the records are not counted, as in an audit. */
        KeepOptions keep;   /* The owner may change them between records. */
} Classifier;

/* Takes over the observer, which may be NULL. */
Classifier *classifier_new(Observer *observer);
Classifier *classifier_free(Classifier *classifier);
DEFINE_CLEANUP(Classifier, classifier_free)

/* Passes one record through the three stages. If the writer needs the response, the caller owns ret_kept->memory; otherwise
 * that is NULL, and the rest of *ret_kept is not set. For an unreadable record, *ret_fault says why it is unreadable. */
RecordClass classifier_process(Classifier *classifier, const SurveyRecord *record, KeptResponse *ret_kept,
                               const char **ret_fault);

/* The same for a record that an operator replays, of which only the scores are observed: see observe_replayed_record(). */
RecordClass classifier_replay(Classifier *classifier, const SurveyRecord *record, bool was_read, KeptResponse *ret_kept);
