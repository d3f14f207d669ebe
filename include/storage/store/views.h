/* views.h - documentation of the SQL views.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "store/connection.h"

/* A column of a view. store_view_column() gives the one at `index`, or returns false after the last. */
typedef struct StoreViewColumn {
        const char *view, *view_meaning;
        const char *column, *meaning;
        bool is_time; /* there is a second column, NAME_us, in microseconds since 1970 */
} StoreViewColumn;
bool store_view_column(size_t index, StoreViewColumn *ret);
