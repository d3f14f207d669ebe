/* prefetch.h - saves round trips to PostgreSQL: a transaction sends its look-ups together, and uses each result until it
 * writes a row that the result depends on. */
#pragma once

#include "db/statement.h"

typedef struct Ahead Ahead;

/* Describes which writes invalidate a prefetched result. The statement's first parameters are its `keys`: members
 * that never change, and that all rows behind the result share. Without keys, the result depends only on which rows
 * exist. */
typedef struct Lookup {
        const char *table; /* NULL: the caller tracks writes itself, with prefetch_written_key_add() */
        struct {
                ColumnKind kind; /* 0 if this key is unused */
                size_t offset;
        } keys[2];
        bool recurs; /* The result is also cached if it was not prefetched, because a transaction runs the statement many times. */
} Lookup;

#define PREFETCH(...) .prefetch = &(const Lookup){ __VA_ARGS__ }
#define BY_MEMBER(Type, member) { KIND_OF(Type, member), offsetof(Type, member) }

/* Starts or ends the prefetch phase. While is_asking, queries are only sent, and their callers get meaningless
 * results. */
void prefetch_phase_set(Db *db, bool is_asking);
/* Sends the query in the prefetch phase, or caches its result if it recurs. Returns true in the prefetch phase, when
 * the caller must not read a result. */
bool prefetch_intercept_query(Db *db, const Statement *statement, const BoundValue *marks);
/* Returns the prefetched result, or NULL if there is none or a write has invalidated it. */
Cursor *prefetch_result(Db *db, const Statement *statement, const BoundValue *marks);
/* Frees all prefetched results, when the transaction has ended. */
void ahead_end(Db *db);
/* Returns true if the query is known to find no row other than the one with this number. Writes to that row do not
 * matter. */
bool prefetch_finds_no_other_row(Db *db, const Statement *statement, const BoundValue *marks, int64_t number);
/* Records, without running the query, that this transaction knows its result: the state "pending" for
 * SQL_DELIVERY_STATE, and no rows for any other statement. */
void prefetch_assume_result(Db *db, const Statement *statement, const BoundValue *marks);
/* Returns whether such a record exists, and no write has invalidated it. */
bool prefetch_result_is_assumed(Db *db, const Statement *statement, const BoundValue *marks);
/* The functions below require db->ahead.
 *
 * Invalidates the results that this write may have changed. `row` may be NULL. */
void prefetch_invalidate(Db *db, const Statement *statement, const void *row);
/* Returns the cached result of a statement that finds a table's highest row number. The value is 0 if it is unknown. */
int64_t *prefetch_highest_number_slot(Db *db, const Statement *statement);
/* prefetch_written_key_add() records that the statement has written a row with this key, and prefetch_written_key_count() counts those records. */
void prefetch_written_key_add(Db *db, const Statement *statement, const BoundValue *marks);
int prefetch_written_key_count(Db *db, const Statement *statement, const BoundValue *marks);
