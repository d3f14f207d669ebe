/* observe.h - the stage "observe": what is learnt from every record, flagged or not.
 *
 *     mapping health   Does the source's mapping still fit its records? `status` reports it if not (rules/fit.h).
 *     scores           The daily histograms behind NPS, CSAT and CES (classify/score_counter.h).
 *     tallies          Daily counts of responses by source, territory, account, unit and rule, for signals and the audit.
 *
 * Owns:    the scores and tallies, until they move to the batch that commits their records' offsets.
 * Called:  from one thread. */
#pragma once

#include "classify/classify.h"
#include "classify/recent_ids.h"
#include "rules/fit.h"
#include "txn/batch.h"

typedef struct Observer Observer;

Observer *observer_new(void);
Observer *observer_free(Observer *observer);

/* Checks the mapping and counts the scores. Returns the response's tallies, in the scratch arena, without adding them: if the
 * response is kept, only the writer can tell whether it is new. Otherwise, pass them to observer_add_tallies(). */
TallyList observe_record(Observer *observer, Classification *c, Arena *scratch);
void observer_add_tallies(Observer *observer, TallyList tallies);

/* Counts the scores of a replayed record if they were not counted before. was_read: the daemon had read the record. */
void observe_replayed_record(Observer *observer, Classification *c, bool was_read);

/* Sets where the mapping's health is recorded: one Fit for each source, in the configuration's order, or NULL for nowhere.
 * The full check costs more than classifying does, so only the next `samples` records get it. */
void observer_sample_mapping(Observer *observer, Fit *fits, int samples);

/* Set this while records are read whose scores have been counted before. */
void observer_skip_scores(Observer *observer, bool skips);

/* Returns whether the observer holds as many counts as one transaction should store. */
bool observer_is_full(const Observer *observer);

void observer_move_counts(Observer *observer, Batch *batch);

/* Discards the collected counts. Call it when the uncommitted records are going to be read again. */
void observer_discard_counts(Observer *observer);

/* Tells the observer which responses the database has counted. Call it before the first record, and after a discard. */
void observer_load_ids(Observer *observer, const StoredIds *stored);
