/* driver.h - the operations that the SQLite and PostgreSQL drivers implement. `marks` are a statement's parameters. */
#pragma once

#include "db/db.h"
#include "db/value.h"

typedef struct Cursor Cursor; /* An iterator over the result of a query. */

struct Driver {
        int (*begin)(Db *db);
        int (*commit)(Db *db);
        void (*rollback)(Db *db); /* May also be called outside a transaction. */
        /* Runs a write, and returns the number of changed rows. ret_number, unless NULL, receives the number of an
         * inserted row. */
        int (*change)(Db *db, const Statement *statement, const BoundValue *marks, int64_t *ret_number);
        /* Sends a write without waiting for its result; NULL if the driver gains nothing by that. A later call, at
         * the latest commit(), returns its error, or -ESTALE if `changes_one` is set and no row changed. */
        int (*defer)(Db *db, const Statement *statement, const BoundValue *marks, bool changes_one);
        /* Starts a query. is_long: the result may not fit in memory. The first step() returns any error. */
        Cursor *(*ask)(Db *db, const Statement *statement, const BoundValue *marks, bool is_long);
        /* Queues a query to be sent with others in one round trip. PostgreSQL only. */
        Cursor *(*ask_ahead)(Db *db, const Statement *statement, const BoundValue *marks);
        int (*step)(Db *db, Cursor *cursor); /* 1: a row is there; 0: the end */
        void (*done)(Db *db, Cursor *cursor);
        Cursor *(*again)(Cursor *cursor); /* Rewinds the cursor, which then needs one more done(). PostgreSQL only. */
        /* These read a column of the current row. SQL NULL gives 0, an unknown Real or an absent Text. A text is
         * valid until the next step(). */
        int64_t (*integer)(Cursor *cursor, int column);
        Real (*real)(Cursor *cursor, int column);
        Text (*text)(Cursor *cursor, int column);
        /* These implement store_peek(), store_open_reader(), store_interrupt() and store_free(). */
        int (*peek)(Db *db, DbSnapshot *ret);
        int (*open_reader)(const Db *db, Db *reader);
        void (*interrupt)(Db *reader);
        void (*close)(Db *db);
};
