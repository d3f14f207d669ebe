/* rounds.h - what is done when its time has come, whatever has arrived. */
#pragma once

#include "txn/txn.h"

/* clock_turn.c */
int turn_clock_load(Turn *turn) MUST_CHECK;
void turn_clock(Turn *turn, Batch *batch); /* first of all in a turn: may its time be believed? */
WallTime turn_clock_wake_at(const Turn *turn, const Batch *batch);
bool turn_clock_writes(const Turn *turn, const Batch *batch);
int turn_clock_follow(Turn *turn) MUST_CHECK; /* from now on clock_wall() is the database's */
int work_clock(Work *w) MUST_CHECK;
void turn_clock_committed(Turn *turn);
/* In doubt of the clock: not later than it would be had nobody set it. Nobody waits longer for a clock that runs ahead. */
WallTime work_now_at_least(const Work *w);

/* silences.c */
WallTime silences_wake_at(const Turn *turn);
int work_silences(Work *w) MUST_CHECK;

/* digests.c */
int work_digests(Work *w) MUST_CHECK;
int work_digest_hand_out(Work *w, Delivery *row) MUST_CHECK;

/* drill.c */
int work_drill(Work *w) MUST_CHECK;
int work_drill_read(Work *w, const DeadLetterRow *record) MUST_CHECK;

/* signals.c */
int work_tallies(Work *w, TallyList list) MUST_CHECK; /* stored; but for those without a name */
int work_signals(Work *w) MUST_CHECK;

/* shift.c */
/* known: the shift that the unit is in; NULL: none. */
int work_shift_look(Work *w, Round *round, TallyList history, const SignalRow *known) MUST_CHECK;
Party work_unit_leader(Work *w, Text unit); /* or who stands in; always somebody */
int work_cause_tally(Work *w, const Case *before, const Case *next) MUST_CHECK;
int work_unit_cases_hand_over(Work *w) MUST_CHECK; /* of those who have left */
