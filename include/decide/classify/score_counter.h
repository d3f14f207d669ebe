/* score_counter.h - collects the scores of all responses in daily histograms, until they move to the batch that
 * commits their offsets. A repeated response is recognised only while its ID is among the last RECENT_IDS.
 * Satisfied and dissatisfied responses are treated alike, because checking only the stored ones for repeats would
 * bias the scores upwards. The scores of sources with `updates` or polling are passed to the writer one by one
 * instead: see cases/corrections.h.
 * Called:  from one thread. */
#pragma once

#include "classify/recent_ids.h"
#include "config/config.h"
#include "math/score.h"

typedef struct ScoreCounter ScoreCounter;

ScoreCounter *score_counter_new(void);
ScoreCounter *score_counter_free(ScoreCounter *counter);

void score_counter_add(ScoreCounter *counter, const Config *config, Response *r, WallTime now);
/* Records that the response counts in the tallies. Returns whether it did so before. */
bool score_counter_note_tallied(ScoreCounter *counter, const Response *r);
/* Returns whether the counter holds as many cells or IDs as one transaction should store. */
bool score_counter_is_full(const ScoreCounter *counter);
void score_counter_move(ScoreCounter *counter, ScoreList *to, Arena *arena);
/* Discards the counts and the recent IDs, because the uncommitted records will be read again. */
void score_counter_discard(ScoreCounter *counter);
void score_counter_load_ids(ScoreCounter *counter, const StoredIds *stored);
