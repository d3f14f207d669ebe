/* table.h - what stands in a table, or in the answer of a statement, as data: column_tbl.h has the lines, table.c goes
 * through them for whoever binds, reads, copies or writes a row. */
#pragma once

#include "backend.h"

typedef enum ColumnKind {
        COLUMN_OF_VIEW, /* in the view only, which works it out */
        COLUMN_INTEGER, /* 64 bits; also a Span */
        COLUMN_NUMBER,  /* of the row itself; 0: the store hands one out */
        COLUMN_TIME,
        COLUMN_INT32, /* also an enum */
        COLUMN_BOOL,
        COLUMN_REAL,
        COLUMN_NAME,   /* a Text; the table has its number (numbered.c) */
        COLUMN_POLICY, /* likewise name and version, which follows it */
        COLUMN_TEXT,
        COLUMN_BYTES, /* a Text that is none */
        COLUMN_ID,    /* CaseId */
        COLUMN_STEPS, /* JSON; of a Case */
        COLUMN_FOLLOW_UPS, /* likewise */
        COLUMN_EVENT, /* JSON; its kind stands in a column before */
} ColumnKind;

#define KIND_OF(Type, member)                 \
        _Generic(((Type *)0)->member, int64_t \
                 : COLUMN_INTEGER, uint64_t   \
                 : COLUMN_INTEGER, Span       \
                 : COLUMN_INTEGER, WallTime   \
                 : COLUMN_TIME, bool          \
                 : COLUMN_BOOL, Real          \
                 : COLUMN_REAL, Text          \
                 : COLUMN_TEXT, CaseId        \
                 : COLUMN_ID, default         \
                 : COLUMN_INT32)

/* Has a text anything of a customer in it? Each one that is stored says so, or tests/unit/test_schema.c fails. */
typedef enum Privacy {
        PRIVACY_UNSAID,
        PRIVACY_OURS,     /* no: it comes from the program, the configuration or people.csv, or names no single customer */
        PRIVACY_PERSONAL, /* it may: who they are, what they wrote, or what somebody wrote about them */
} Privacy;
#define OURS .privacy = PRIVACY_OURS
#define PERSONAL .privacy = PRIVACY_PERSONAL

typedef struct Column {
        const char *name; /* or an expression, where nothing is written */
        ColumnKind kind;
        size_t offset;    /* in the row's struct */
        int least, end;   /* of a number that is read back; end 0: any */
        bool is_fixed;    /* no change of the row changes it */
        bool is_seldom;   /* few changes do, and an index has it, which SQLite writes again for each that names it */
        Privacy privacy;  /* of a text, of bytes, of JSON */
        const char *back; /* in a Case: what an undo brings back, by its name in the event */
        /* the view */
        const char *meaning; /* NULL: not there */
        const char *shown;   /* its name there, if that is another */
        const char *sql;     /* what it is there; NULL: as it is */
        bool is_time;        /* like COLUMN_TIME: becomes two, text and NAME_us */
        const char *(*word_of)(int number);
} Column;

/* A member that has the column's name; one that has another. */
#define OF(Type, member) AS(#member, Type, member)
#define AS(column, Type, member) KEPT(KIND_OF(Type, member), column, Type, member)
#define KEPT(as, column, Type, member) .name = column, .kind = as, .offset = offsetof(Type, member)

struct Table {
        const char *name, *row; /* "cases", "case" */
        size_t row_bytes;
        const Column *columns;
        size_t count;
        const char *view, *meaning; /* NULL: it has none */
        const char *where;          /* which rows that has; NULL: all */
        bool is_large; /* a row may be as large as a record: of a list there are as many as there is memory for */
};

extern const Table store_tables[]; /* cases first; the last one has no name */

/* A statement's text, where "{cases}" stands for the columns of that table, "{cases?}" for a mark for each, "{cases=}"
 * for "column = ?, ..." of those that may change, and "{cases~}" for the same without those that seldom do.
 * *ret_table: that table, of which its rows are; NULL: none. *ret_how: the sign behind the last one. */
Text table_statement(Arena *arena, const char *sql, const Table **ret_table, char *ret_how);

/* What stands for the marks of "{TABLE?}" and the like, and how many they are. -ENOENT: a policy that is not kept. */
int row_bind(Store *store, const Table *t, char how, const void *row, BoundValue marks[static MARKS_MAX]) MUST_CHECK;
/* The columns of "{TABLE}", into zeros. -EUCLEAN: this program cannot have written them. */
int row_read(Store *store, Cursor *s, const Table *t, Arena *arena, void *ret) MUST_CHECK;

/* What its row would keep of it; is_change: only what a change writes. */
void delivery_row_copy(Arena *arena, const Delivery *from, bool is_change, Delivery *to);
ResponseRow response_row_copy(Arena *arena, const ResponseRow *row);

/* As an object; what is PERSONAL only if it is asked for. */
void row_write(const Table *t, const void *row, bool with_personal, JsonWriter *w);

/* Rows about a customer that belong to no case. A table with a PERSONAL column has a line in forget.c, from which
 * export, forget and retention follow; tests/unit/test_schema.c sees to it. */
typedef struct Beside {
        const char *what;
        StatementId find, forget; /* ?1: the customer; no forget: only their case says whose they are */
        StatementId age;          /* ?1: a source, ?2: what is from before then is too old, ?3: at most so many */
        Erasure erasure;          /* which period that is; none: they never grow old */
} Beside;
extern const Beside store_besides[]; /* the last one has no `what` */

/* case_codec.c */
void steps_write(StepList steps, JsonWriter *w);
bool steps_read(Arena *arena, const JsonValue *array, StepList *ret);
void follow_ups_write(FollowUpList list, JsonWriter *w);
bool follow_ups_read(Arena *arena, const JsonValue *array, FollowUpList *ret);
