/* shift.h - uses control charts to detect a lasting rise in complaints (a shift), for the signals job. */
#pragma once

#include "store/tallies.h"
#include "txn/txn.h"

/* Raises a signal if a shift begins on a day after first_day, up to last_day. If the series already has a shift,
 * pass it as `known`; the function then only ends that signal once the chart is back to normal. */
int shift_check(Txn *tx, int64_t first_day, int64_t last_day, TallyList history, const SignalRow *known) MUST_CHECK;
/* Returns the unit's leader or their substitute. It falls back on the catch-all owner, so there is always somebody. */
Party unit_leader(Txn *tx, Text unit);
int unit_cases_hand_over(Txn *tx) MUST_CHECK; /* Reassigns the cases about whole units whose owner has left. */
