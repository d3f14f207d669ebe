/* prefetch.h - saves round trips to PostgreSQL: a transaction sends its look-ups together, and uses each result until it
 * writes a row that the result depends on. */
#pragma once

#include "db/statement.h"

typedef struct Ahead Ahead;

/* Which writes invalidate a prefetched result. The statement's first parameters are the `keys`: members that never change,
 * of all rows that the result depends on. Without keys it depends only on which rows exist. */
typedef struct Lookup {
        const char *table; /* NULL: the caller tracks writes itself, with ahead_note() */
        struct {
                ColumnKind kind; /* 0: none */
                size_t offset;
        } keys[2];
        bool recurs; /* not prefetched, but cached: a transaction runs it many times */
} Lookup;

#define PREFETCH(...) .prefetch = &(const Lookup){ __VA_ARGS__ }
#define BY_MEMBER(Type, member) { KIND_OF(Type, member), offsetof(Type, member) }

/* While is_asking, look-ups are only sent, and what they return means nothing. */
void ahead_set(Db *db, bool is_asking);
bool ahead_ask(Db *db, const Statement *statement, const BoundValue *marks);       /* true: it is only asked ahead now */
Cursor *ahead_answer(Db *db, const Statement *statement, const BoundValue *marks); /* NULL: none that is still true */
void ahead_end(Db *db);                                                /* after the transaction */
/* Is it known to find no other row than that, whatever was written to that one? */
bool ahead_finds_only(Db *db, const Statement *statement, const BoundValue *marks, int64_t number);
/* What it would find is known from what this turn has written or read: of a delivery that it is pending, else nothing. */
void ahead_learn(Db *db, const Statement *statement, const BoundValue *marks);
bool ahead_has_learnt(Db *db, const Statement *statement, const BoundValue *marks); /* and it is still so */
/* The rest only where there is a db->ahead. */
void ahead_written(Db *db, const Statement *statement, const void *row);
int64_t *ahead_last(Db *db, const Statement *statement);
/* That this statement has written something of that description; how often. */
void ahead_note(Db *db, const Statement *statement, const BoundValue *marks);
int ahead_notes(Db *db, const Statement *statement, const BoundValue *marks);
