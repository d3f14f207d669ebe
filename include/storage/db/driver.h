/* driver.h - what each database implements. */
#pragma once

#include "db/db.h"
#include "db/value.h"

typedef struct Cursor Cursor; /* the rows that a statement has found */

struct Driver {
        int (*begin)(Db *db);
        int (*commit)(Db *db);
        void (*rollback)(Db *db); /* also outside a transaction */
        /* The number of rows that it has changed. ret_number, unless NULL: of the row that it has added. */
        int (*change)(Db *db, const Statement *statement, const BoundValue *marks, int64_t *ret_number);
        /* The same without waiting, where that pays; else NULL. An error comes from a later call, at the latest from commit;
         * so does -ESTALE if it was to change one row, and has not. */
        int (*defer)(Db *db, const Statement *statement, const BoundValue *marks, bool changes_one);
        /* is_long: there may be more rows than memory. What goes wrong shows at the first step. */
        Cursor *(*ask)(Db *db, const Statement *statement, const BoundValue *marks, bool is_long);
        Cursor *(*ask_ahead)(Db *db, const Statement *statement, const BoundValue *marks); /* one of many; of a shared store */
        int (*step)(Db *db, Cursor *cursor); /* 1: a row is there; 0: the end */
        void (*done)(Db *db, Cursor *cursor);
        Cursor *(*again)(Cursor *cursor); /* from its first row, until one more done(); of a shared store */
        /* Of NULL: 0, unknown, absent. A text lasts until the next step. */
        int64_t (*integer)(Cursor *cursor, int column);
        Real (*real)(Cursor *cursor, int column);
        Text (*text)(Cursor *cursor, int column);
        /* As in store/connection.h. */
        int (*peek)(Db *db, DbSnapshot *ret);
        int (*open_reader)(const Db *db, Db *reader);
        void (*interrupt)(Db *reader);
        void (*close)(Db *db);
};
