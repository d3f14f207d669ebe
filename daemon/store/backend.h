/* backend.h - what the files of the store share; nobody else includes it (but for its unit tests).
 * Every statement stands in statement_tbl.h, is prepared once and done with before a function returns: an open
 * SELECT would keep SQLite's checkpoint from finishing.
 * Errors:  negative errno, and the words in store->error. */
#pragma once

#include <stdatomic.h>

#include "statement_tbl.h"
#include "store/store.h"

#define ONE_STATEMENT(id, kind, sql) STATEMENT_##id,
typedef enum StatementId {
        STORE_STATEMENTS(ONE_STATEMENT) STATEMENT_MAX
} StatementId;

/* Texts that repeat stand in a table of their own; rows hold their numbers. Known ones are kept in memory. */
typedef struct Numbered {
        int64_t number; /* from 1 */
        Text text;
        int32_t version; /* of a policy */
} Numbered;

typedef struct NumberedList {
        Numbered *items; /* the one used last is the first */
        size_t count, capacity;
        bool is_read;
        bool may_lack; /* what others have added since */
} NumberedList;

/* What makes the process leave; the files stay as they are from then on. */
typedef struct Failure {
        atomic_bool is_claimed; /* by who writes the rest of it */
        atomic_int error;       /* -EIO, -EUCLEAN; 0 */
        char words[256];
} Failure;

typedef struct Tickets {
        int64_t *items;
        size_t count, capacity;
} Tickets;

typedef struct Table Table; /* table.h */
typedef struct Driver Driver;
typedef struct Ahead Ahead;
typedef struct Hurry Hurry;
typedef struct Shelf Shelf;

struct Store {
        const Driver *driver;
        const Table *tables[STATEMENT_MAX]; /* of whose rows each speaks; NULL: none */
        char binds[STATEMENT_MAX];          /* which of their columns it writes, if any: '?', '=', '~' */
        StoreCounts figures;                /* with the transaction's changes; those that its table has */
        StoreCounts stored;                 /* as of the last commit */
        Arena *scratch;                     /* JSON on its way into a row; reset with each row */
        Arena *numbered_memory;
        NumberedList policies, names;
        int numbered_error; /* why they could not be read, the last time that one was looked for */
        int64_t case_next; /* 0: not known */
        int64_t event_out_last; /* likewise */
        Hurry *hurry; /* since store_hurry() */
        Shelf *shelf; /* a reader's */
        bool is_reader;
        bool is_shared;
        bool has_begun;
        StoreTurn turn;
        Ahead *ahead; /* NULL: this transaction has asked nothing ahead */
        void (*asks_first)(void *asker); /* store_ask_first() */
        void *asker;
        int64_t doubt;               /* store_doubt() */
        Tickets committed_after_all; /* one for each answer to a commit that was lost */
        WallTime probed_at;          /* of a shared one: its next turn counts what is overdue by then */
        Failure *failure; /* one for all connections */
        char error[256];
        struct Pgsql *pgsql; /* pgsql.h */
        /* sqlite.h */
        struct sqlite3 *db;
        struct sqlite3_stmt *statements[STATEMENT_MAX];
        int uncompiled; /* the error, if the last one could not be compiled */
        struct BoundValue *bound[STATEMENT_MAX]; /* to each, the last time */
        struct sqlite3 *copied; /* a reader's: the moment that a copy is of lasts longer than a question */
        struct Changes *changes; /* the writer's, for the shelves */
        int log_copied; /* frames of the write-ahead log that were there when it was last brought into the file ... */
        int log_frames; /* ... and those behind them */
        struct RowWalk *walk; /* that is under way */
        struct Blanking *blanking;
        struct Gathering *gathering;
};

/* ---- store.c ---- */

/* writer: of whom it is a reader; NULL: it writes itself. */
Store *store_new(const Driver *driver, const Store *writer);
/* From now on store_failure() gives this error, with the words that store->error has. */
void store_leave(Store *store, int error);
/* Our own words for an error of ours; returns error. */
int store_refuse(Store *store, int error, const char *format, ...) PRINTF_LIKE(3, 4);

/* -EUCLEAN that we have found ourselves: as if SQLite had. */
int store_damaged(Store *store, const char *format, ...) PRINTF_LIKE(2, 3);

/* statfs(2); tests put their own here. */
struct statfs;
extern int (*store_statfs)(const char *path, struct statfs *ret);
double disk_free_bytes(const char *path); /* NAN: not known */

/* ---- statement.c ---- */

extern const char *const statement_texts[STATEMENT_MAX];

/* What is bound to the marks of a statement that no row is bound to: VALUES(V_INTEGER(number), V_TEXT(name)). */
typedef struct BoundValue {
        enum {
                BOUND_END,
                BOUND_INTEGER,
                BOUND_TIME,
                BOUND_REAL,
                BOUND_TEXT,
                BOUND_BYTES
        } kind;
        union {
                int64_t integer;
                Real real;
                Text text;
        };
} BoundValue;
#define V_INTEGER(value)                            \
        {                                           \
                BOUND_INTEGER,                      \
                {                                   \
                        .integer = (int64_t)(value) \
                }                                   \
        }
#define V_TIME(value)                         \
        {                                     \
                BOUND_TIME,                   \
                {                             \
                        .integer = (value).us \
                }                             \
        } /* unset: NULL */
#define V_TEXT(value)                   \
        {                               \
                BOUND_TEXT,             \
                {                       \
                        .text = (value) \
                }                       \
        } /* absent: NULL; not copied */
#define VALUES(...) ((const BoundValue[]){ __VA_ARGS__, { BOUND_END, { 0 } } })

enum {
        MARKS_MAX = 96 /* of a statement */
};

/* row: of its table, or NULL; its columns come before the values, which may be NULL. */
int statement_run(Store *store, StatementId id, const void *row, const BoundValue *values) MUST_CHECK;
/* The same, and gives the number of rows that it has changed. */
int statement_change(Store *store, StatementId id, const void *row, const BoundValue *values) MUST_CHECK;
/* The same of one that has to change one row. A turn that asks ahead does not wait for it: 1, and perhaps -ESTALE later. */
int statement_change_one(Store *store, StatementId id, const void *row, const BoundValue *values) MUST_CHECK;
/* Of an INSERT. 1: the row was added, and has its number now; 0: one with its key was there already. */
int row_add(Store *store, StatementId id, void *row) MUST_CHECK;
/* The same of one that is known to be new from what was asked ahead. last: finds the highest number of its table. */
int row_add_new(Store *store, StatementId id, StatementId last, void *row) MUST_CHECK;
/* What it finds: the number of rows, which go to the arena; a pointer to the first of them is put into *ret_rows. */
int rows_find(Store *store, StatementId id, const BoundValue *values, Arena *arena, void *ret_rows) MUST_CHECK;
/* The first of them. -ENOENT: "there is no such case". */
int row_find(Store *store, StatementId id, const BoundValue *values, Arena *arena, void *ret) MUST_CHECK;
/* One number; absent or NULL: otherwise. */
int number_find(Store *store, StatementId id, const BoundValue *values, int64_t otherwise, int64_t *ret) MUST_CHECK;
/* For "LIMIT ?" of a list that somebody looks at, and for "LIMIT ? OFFSET ?". */
#define LIMIT_OF(limit) ((limit) > 0 ? MIN_OF((size_t)(limit), (size_t)STORE_LIST_MAX) : (size_t)STORE_LIST_MAX)
#define V_LIMIT(limit) V_INTEGER(LIMIT_OF(limit))
#define V_PAGE(page) V_INTEGER((page).limit > 0 ? (int64_t)(page).limit : -1), V_INTEGER((page).skip)

/* ---- what each database does in its own way ---- */

typedef struct Cursor Cursor; /* the rows that a statement has found */

typedef int (*RowVisit)(const Driver *reads, Cursor *row, void *userdata); /* below 0: the walk ends with that */

struct Driver {
        int (*begin)(Store *store);
        int (*commit)(Store *store);
        void (*rollback)(Store *store); /* also outside a transaction */
        /* The number of rows that it has changed. ret_number, unless NULL: of the row that it has added. */
        int (*change)(Store *store, StatementId id, const BoundValue *marks, int64_t *ret_number);
        /* The same without waiting, where that pays; else NULL. An error comes from a later call, at the latest from commit;
         * so does -ESTALE if it was to change one row, and has not. */
        int (*defer)(Store *store, StatementId id, const BoundValue *marks, bool changes_one);
        /* is_long: there may be more rows than memory. What goes wrong shows at the first step. */
        Cursor *(*ask)(Store *store, StatementId id, const BoundValue *marks, bool is_long);
        Cursor *(*ask_ahead)(Store *store, StatementId id, const BoundValue *marks); /* one of many; of a shared store */
        int (*step)(Store *store, Cursor *cursor); /* 1: a row is there; 0: the end */
        void (*done)(Store *store, Cursor *cursor);
        Cursor *(*again)(Cursor *cursor); /* from its first row, until one more done(); of a shared store */
        /* To its end, for a statement whose columns stand in EACH(). */
        int (*walk)(Store *store, Cursor *cursor, RowVisit visit, void *userdata);
        /* Of NULL: 0, unknown, absent. A text lasts until the next step. */
        int64_t (*integer)(Cursor *cursor, int column);
        Real (*real)(Cursor *cursor, int column);
        Text (*text)(Cursor *cursor, int column);
        /* Without the database, as statement_change() or row_add(), and as rows_find(); NULL, or -ENOTSUP: only with it. */
        int (*change_held)(Store *store, StatementId id, const void *row, const BoundValue *values, int64_t *ret_number);
        int (*find_held)(Store *store, StatementId id, const BoundValue *values, Arena *arena, void *ret_rows);
        /* Of a shared store, for each of BLOCK_SLOTS: 0 becomes a number that is another after each change to its cases. */
        int (*stamps_find)(Store *reader, int64_t *stamps);
        /* As in store.h. */
        int (*peek)(Store *store, StoreTurn *ret);
        int (*open_reader)(const Store *store, Store *reader);
        void (*interrupt)(Store *reader);
        void (*close)(Store *store);
};

/* ---- ahead.c ---- */

bool ahead_ask(Store *store, StatementId id, const BoundValue *marks);       /* true: it is only asked ahead now */
Cursor *ahead_answer(Store *store, StatementId id, const BoundValue *marks); /* NULL: none that is still true */
void ahead_end(Store *store);                                                /* after the transaction */
/* Is it known to find no other row than that, whatever was written to that one? */
bool ahead_finds_only(Store *store, StatementId id, const BoundValue *marks, int64_t number);
/* What it would find is known from what this turn has written or read: of a delivery that it is pending, else nothing. */
void ahead_learn(Store *store, StatementId id, const BoundValue *marks);
bool ahead_has_learnt(Store *store, StatementId id, const BoundValue *marks); /* and it is still so */
/* The rest only where there is a store->ahead. */
void ahead_written(Store *store, StatementId id, const void *row);
int64_t *ahead_last(Store *store, StatementId id);
/* That this statement has written something of that description; how often. */
void ahead_note(Store *store, StatementId id, const BoundValue *marks);
int ahead_notes(Store *store, StatementId id, const BoundValue *marks);

/* ---- hurry.c: only where there is a store->hurry ---- */

const Case *hurry_case(const Store *store, int64_t number); /* NULL: there is none */

/* ---- shelf.c: only of a reader ---- */

#define BLOCK_CASES 256  /* the block of a case is its number divided by this */
#define BLOCK_SLOTS 8192 /* blocks that leave the same remainder are made anew together */

void shelf_open(const Store *store, Store *reader);
void shelf_begin(Shelf *shelf);     /* before the reader's transaction */
void shelf_interrupt(Shelf *shelf); /* from any thread */
void shelf_free(Shelf *shelf);
int shelf_catch_up(Store *reader) MUST_CHECK; /* in each transaction, before any of the rest */
/* These three within a transaction that has read something. */
bool shelf_has(Shelf *shelf, int64_t block); /* and none of its cases has changed since */
Text shelf_get(Shelf *shelf, int64_t block, Arena *arena); /* absent: it has not */
void shelf_put(Shelf *shelf, int64_t block, Text bytes);   /* as this transaction sees them; what goes wrong empties it */
bool shelf_is_interrupted(Shelf *shelf);                   /* since the transaction began */
/* Around a round that puts what it lacks. False: it lacks nothing. */
bool shelf_round_begin(Shelf *shelf);
void shelf_round_end(Shelf *shelf);
const char *shelf_fault(const Shelf *shelf); /* why it takes nothing until the next round; NULL: it does */

/* ---- numbered.c ---- */

/* 0 stands for an absent name, and back. -ENOENT: unknown. */
int number_of_policy(Store *store, Text name, int version, int64_t *ret) MUST_CHECK;
int number_of_name(Store *store, Text name, int64_t *ret) MUST_CHECK;
int number_for_name(Store *store, Text name, int64_t *ret) MUST_CHECK; /* adds it */
int policy_add(Store *store, const Policy *policy, WallTime now) MUST_CHECK;
/* False: this number was never given. Without an arena a name lasts as long as the transaction. */
bool name_of_number(Store *store, int64_t number, Arena *arena, Text *ret);
bool policy_of_number(Store *store, int64_t number, Arena *arena, Text *ret_name, int32_t *ret_version);
/* The error for a row that could not be read, be it for that. */
int row_unreadable(Store *store, const char *row, int64_t number);
void numbered_forget(Store *store);
void numbered_doubt(Store *store); /* others have written */

/* ---- figures.c ---- */

int figures_load(Store *store) MUST_CHECK;
int figures_save(Store *store) MUST_CHECK;
int figures_move(Store *store, WallTime now) MUST_CHECK; /* to what is overdue now */
void figures_count_case(StoreCounts *f, int64_t by, const Case *c);
void figures_count_delivery(StoreCounts *f, int64_t by, DeliveryState state);

/* ---- sqlite_open.c ---- */

/* A store that is being opened, or looked at; what an administrator should know of it goes to *message. */
typedef struct Opening {
        const char *path;
        Arena *arena;
        Text *message;
        Store *store; /* NULL: only looked at */
} Opening;
void store_library_configure(void); /* before the first connection to any database of SQLite */
/* Its schema is not one that this program knows. */
int store_refuse_newer(const Opening *o, long long version);

/* ---- sqlite_file.c ---- */

/* Makes the file, or refuses one that is not as it has to be. */
int store_file_prepare(const Opening *o) MUST_CHECK;
int store_file_refuse(const Opening *o, int error, const char *why);
const char *folder_of(const char *path, Arena *arena);
/* A new name must still be in its folder after a power cut. */
int store_folder_sync(const char *path) MUST_CHECK;

/* ---- schema.c, schema_view.c ---- */

/* The migrations, oldest first; the schema's version is how many have been applied. */
extern const char *const schema_migrations[];
extern const int schema_version;

/* The statement that makes the view of a table that has one. */
Text view_sql(const Table *t, Arena *arena);
