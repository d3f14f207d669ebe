/* tallies.h - daily counts, and the signals and shifts detected in them.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "math/tally.h"
#include "store/connection.h"

int store_tally_add(Store *store, const Tally *more) MUST_CHECK; /* Adds to that day's stored counts. */
int store_tallies(Store *store, TallyKind kind, Text name, size_t limit, Arena *arena, TallyList *ret) MUST_CHECK;
/* Finds the next name after `name` that has counts of this kind. Returns -ENOENT if there is none. */
int store_tally_after(Store *store, TallyKind kind, Text name, Arena *arena, Text *ret) MUST_CHECK;

/* An active signal. The row is deleted when its condition ends. */
typedef struct SignalRow {
        TallyKind kind;
        Text name;
        int64_t day; /* the day on which it was detected */
        Text words;
} SignalRow;
int store_signal_add(Store *store, const SignalRow *row) MUST_CHECK;
int store_signal_remove(Store *store, TallyKind kind, Text name) MUST_CHECK;
int store_signal_load(Store *store, TallyKind kind, Text name, Arena *arena, SignalRow *ret) MUST_CHECK; /* -ENOENT */
int store_signals(Store *store, Arena *arena, SignalRow **ret_rows) MUST_CHECK; /* the newest first */
/* Lists the signals that nobody has been notified of, and marks them as notified. */
int store_signals_take(Store *store, TallyKind kind, Arena *arena, SignalRow **ret_rows) MUST_CHECK;
/* Deletes a key account's counts and signal, and erases its displayed name from the messages about signals. */
int store_account_erase(Store *store, Text name, Text shown) MUST_CHECK;
/* The point on a control chart that has opened a case about a unit. */
typedef struct Shift {
        int64_t case_number;
        Text unit, cause; /* `cause` is one of outcomes.causes, or absent for all flagged responses together. */
        int64_t first_day, last_day;
} Shift;

int store_shift_add(Store *store, const Shift *shift) MUST_CHECK;
/* Lists the unit's shifts up to that case, newest first. */
int store_shifts(Store *store, Text unit, int64_t case_number, size_t limit, Arena *arena, Shift **ret_rows) MUST_CHECK;
