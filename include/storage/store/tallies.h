/* tallies.h - daily counts, and the signals and shifts detected in them.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "math/tally.h"
#include "store/connection.h"

int store_tally_add(Store *store, const Tally *more) MUST_CHECK; /* to what that day has */
int store_tallies(Store *store, TallyKind kind, Text name, size_t limit, Arena *arena, TallyList *ret) MUST_CHECK;
/* The next name of which something was counted. -ENOENT */
int store_tally_after(Store *store, TallyKind kind, Text name, Arena *arena, Text *ret) MUST_CHECK;

/* There as long as it holds. */
typedef struct SignalRow {
        TallyKind kind;
        Text name;
        int64_t day; /* on which it was found */
        Text words;
} SignalRow;
int store_signal_add(Store *store, const SignalRow *row) MUST_CHECK;
int store_signal_remove(Store *store, TallyKind kind, Text name) MUST_CHECK;
int store_signal_load(Store *store, TallyKind kind, Text name, Arena *arena, SignalRow *ret) MUST_CHECK; /* -ENOENT */
int store_signals(Store *store, Arena *arena, SignalRow **ret_rows) MUST_CHECK; /* the newest first */
/* Those that were not told yet; from now on they were. */
int store_signals_take(Store *store, TallyKind kind, Arena *arena, SignalRow **ret_rows) MUST_CHECK;
/* A key account's counts and its signal go, and its name, as it was shown, from the messages of signals. */
int store_account_erase(Store *store, Text name, Text shown) MUST_CHECK;
/* The point of a chart that has opened a unit's case. */
typedef struct Shift {
        int64_t case_number;
        Text unit, cause; /* one of outcomes.causes; absent: unhappy answers as a whole */
        int64_t first_day, last_day;
} Shift;

int store_shift_add(Store *store, const Shift *shift) MUST_CHECK;
/* Back from that case. */
int store_shifts(Store *store, Text unit, int64_t case_number, size_t limit, Arena *arena, Shift **ret_rows) MUST_CHECK;
