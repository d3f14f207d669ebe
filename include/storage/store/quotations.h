/* quotations.h - records which of a customer's messages a team channel was sent. It holds event numbers, never text.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "store/connection.h"

typedef struct Quotation {
        int64_t case_number;
        Text channel;
        int32_t sequence; /* the sequence of the quoted event */
} Quotation;

int store_quotation_add(Store *store, const Quotation *row) MUST_CHECK; /* a repeat is no error */
int store_quotations(Store *store, int64_t case_number, Text channel, Arena *arena, Quotation **ret_rows) MUST_CHECK;
