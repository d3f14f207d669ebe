/* silences.h - silences and the cases that they hold back.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "case/silence.h"
#include "store/connection.h"

int store_silence_add(Store *store, Silence *s) MUST_CHECK;
int store_silence_save(Store *store, const Silence *s) MUST_CHECK;
/* Lists the silences, newest first; ended ones only if with_over. It also works outside a transaction. */
int store_silences(Store *store, bool with_over, Arena *arena, Silence **ret_rows) MUST_CHECK;
/* Lists the numbers of the cases that this silence holds back. */
int store_cases_silenced(Store *store, int64_t silence, size_t limit, Arena *arena, int64_t **ret_rows) MUST_CHECK;
int store_count_silenced(Store *store, int64_t silence, int64_t *ret) MUST_CHECK;
