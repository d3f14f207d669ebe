/* score_counter.h - collects the scores of all responses in daily histograms, until they move to the batch that
 * commits their offsets. A repeated response is recognised only while its ID is among the last SCORE_RECENT_IDS.
 * Satisfied and dissatisfied responses are treated alike, because checking only the stored ones for repeats would
 * bias the scores upwards. The scores of sources with `updates` or polling are passed to the writer one by one
 * instead: see cases/corrections.h.
 * Called:  from one thread. */
#pragma once

#include "config/config.h"
#include "math/score.h"

enum {
        SCORE_RECENT_IDS = 8192
};

typedef struct ScoreCounter ScoreCounter;

ScoreCounter *score_counter_new(void);
ScoreCounter *score_counter_free(ScoreCounter *counter);

void score_counter_add(ScoreCounter *counter, const Config *config, Response *r, WallTime now);
/* Returns whether the counter holds as many cells as one transaction should store. */
bool score_counter_is_full(const ScoreCounter *counter);
void score_counter_move(ScoreCounter *counter, ScoreList *to, Arena *arena);
/* Discards the counts and the recent IDs, because the uncommitted records will be read again. */
void score_counter_discard(ScoreCounter *counter);
