/* score_counter.h - adds the scores of all responses to daily histograms, until these join the batch that has their offsets.
 * A repeat is recognised only while its id is among the last SCORE_RECENT_IDS. Satisfied and dissatisfied responses are treated
 * alike: checking only the stored ones would bias the scores upwards. Scores of sources with `updates` are passed on one by one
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
bool score_counter_is_full(const ScoreCounter *counter); /* of as many cells as one transaction should store */
void score_counter_move(ScoreCounter *counter, ScoreList *to, Arena *arena);
void score_counter_discard(ScoreCounter *counter); /* uncommitted records will be read again */
