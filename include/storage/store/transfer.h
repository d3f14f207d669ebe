/* transfer.h - copies a whole store between SQLite and PostgreSQL.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "store/connection.h"

typedef struct TableProof {
        const char *table;
        int64_t rows;
        uint64_t digest; /* a hash of all values in the table */
} TableProof;

typedef struct Transfer {
        const char *file; /* the path of the SQLite file */
        bool is_back;     /* true: from PostgreSQL into a new `file`; false: from `file` to PostgreSQL */
        TableProof *tables; /* The counts and hashes, which were equal in the source and the target before the commit. */
        size_t table_count;
        Text message; /* explains a failure */
        /* Called for each copied row, with a total of 0 because that is unknown. It may be NULL. */
        void (*progress)(int64_t rows, int64_t total);
        int64_t rows_copied;
} Transfer;
/* Copies everything or nothing. Afterwards, only store_doubt() and store_free() may be called on `shared`. Returns
 * -EBUSY if either store is in use, -EEXIST if the target is not empty, and -EUCLEAN if the copy differs from the
 * source. */
int store_transfer(Store *shared, Transfer *t, Arena *arena) MUST_CHECK;
