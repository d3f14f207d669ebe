/* shared_ids.h - finds unclosed cases in which many people share one customer ID, as happens when the ID is a
 * placeholder. */
#pragma once

#include "store/connection.h"

typedef struct SharedIds {
        int cases;           /* the number of such cases */
        int64_t case_number; /* the case with the most responses */
        int people;          /* a lower bound on the number of people in that case */
} SharedIds;

int shared_customer_ids_find(Store *store, SharedIds *ret) MUST_CHECK;
Text shared_customer_ids_text(const SharedIds *found, Arena *arena); /* the text contains no customer data */
