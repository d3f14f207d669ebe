/* shared_ids.h - finds unclosed cases in which many people share one customer ID, as strangers do behind a placeholder. */
#pragma once

#include "store/connection.h"

typedef struct SharedIds {
        int cases;           /* 0: none */
        int64_t case_number; /* the one with most responses */
        int people;          /* in that case, at least */
} SharedIds;

int shared_ids_find(Store *store, SharedIds *ret) MUST_CHECK;
Text shared_ids_text(const SharedIds *found, Arena *arena); /* names no customer */
