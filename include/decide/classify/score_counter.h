/* score_counter.h - collects the scores of all responses in daily histograms, until they move to the batch that
 * commits their offsets. A repeated or edited response is recognised only while its ID is among the last RECENT_IDS.
 * Satisfied and dissatisfied responses are treated alike, because checking only the stored ones would bias the scores.
 * An edited score moves within the cell that counted it. Only a hash of that cell is remembered, so the first score
 * stays if the response would now count for another owner, unit, territory or department, or for another value of a
 * field by which scores are counted (math/field_score.h).
 * The scores of sources with `updates` or polling are passed to the writer one by one instead: see cases/corrections.h.
 * Called:  from one thread. */
#pragma once

#include "classify/recent_ids.h"
#include "config/config.h"
#include "math/score.h"

typedef struct ScoreCounter ScoreCounter;

ScoreCounter *score_counter_new(void);
ScoreCounter *score_counter_free(ScoreCounter *counter);

ScoreHistory score_counter_add(ScoreCounter *counter, const Config *config, Response *r, WallTime now);
/* Remembers that the response was read but not counted, so that a replay can count it. */
void score_counter_pass_over(ScoreCounter *counter, Response *r, WallTime now);
/* Counts a replayed response only if it is certain that it does not count twice. was_read: the daemon had read its record. */
void score_counter_replay(ScoreCounter *counter, const Config *config, Response *r, bool was_read, WallTime now);
/* Records that the response counts in the tallies. Returns whether it did so before. */
bool score_counter_note_tallied(ScoreCounter *counter, Response *r, WallTime now);
/* Returns whether the counter holds as many cells or IDs as one transaction should store. */
bool score_counter_is_full(const ScoreCounter *counter);
void score_counter_move(ScoreCounter *counter, ScoreList *to, Arena *arena);
/* Discards the counts and the recent IDs, because the uncommitted records will be read again. */
void score_counter_discard(ScoreCounter *counter);
void score_counter_load_ids(ScoreCounter *counter, const StoredIds *stored);
