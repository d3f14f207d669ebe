/* shift.h - the control charts of the signals job. */
#pragma once

#include "store/tallies.h"
#include "txn/txn.h"

/* Examines the days after first_day up to last_day. known: the unit's current shift, or NULL. */
int shift_check(Txn *tx, int64_t first_day, int64_t last_day, TallyList history, const SignalRow *known) MUST_CHECK;
Party unit_leader(Txn *tx, Text unit);        /* or their stand-in; always somebody */
int unit_cases_hand_over(Txn *tx) MUST_CHECK; /* from leaders who have left */
