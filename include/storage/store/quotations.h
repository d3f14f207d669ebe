/* quotations.h - records which of a customer's messages a team channel was sent. It holds event numbers, never text.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "store/connection.h"

int store_quotation_add(Store *store, int64_t case_number, Text channel, int32_t sequence) MUST_CHECK;
/* Returns their number. */
int store_quotations(Store *store, int64_t case_number, Text channel, Arena *arena, int64_t **ret_sequences) MUST_CHECK;
