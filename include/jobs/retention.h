/* erasing.h - who and what is forgotten. */
#pragma once

#include "txn/txn.h"

/* forget.c: more than 0 if it was erased or would have been, so that nothing of it may be kept */
int work_answer_is_forgotten(const Work *w, Response *r) MUST_CHECK;
int work_letter_is_forgotten(const Work *w, const DeadLetterRow *row) MUST_CHECK;
/* What is added to a case grows old, too, although what was there before may have been erased. */
int work_words_added(const Work *w, int64_t case_number, Text source, WallTime since) MUST_CHECK;

/* erase.c */
int work_case_forget(Work *w, int64_t case_number, Text by) MUST_CHECK;
int work_erase(Work *w, Erasing *e) MUST_CHECK; /* the next rows; gives how many */

/* ageing.c */
int turn_ageing_load(Turn *turn) MUST_CHECK;
void turn_ageing_ask(Turn *turn); /* a round begins with the next turn */
WallTime turn_ageing_at(const Turn *turn, WallTime now);
int work_ageing(Work *w) MUST_CHECK;
/* After a turn. Gives when it has to be tried again. */
WallTime turn_wipe(Turn *turn, WallTime now);
