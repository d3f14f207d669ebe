/* transfer.h - copies a whole store between SQLite and PostgreSQL.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "store/connection.h"

typedef struct TableProof {
        const char *table;
        int64_t rows;
        uint64_t digest; /* of all their values */
} TableProof;

typedef struct Transfer {
        const char *file; /* SQLite's */
        bool is_back;     /* into that, which is not there yet; else out of it */
        TableProof *tables; /* as they were read from the source, and again from the target before it committed */
        size_t table_count;
        Text message; /* of a failure */
        void (*progress)(int64_t rows, int64_t total); /* for each row copied; the total is not known, and 0. NULL: none */
        int64_t rows_copied;
} Transfer;
/* All or nothing; afterwards `shared` is only good for store_doubt() and store_free(). -EBUSY: either is in use; -EEXIST: the
 * target is not empty; -EUCLEAN: the proof has failed. */
int store_transfer(Store *shared, Transfer *t, Arena *arena) MUST_CHECK;
