/* row.h - maps the columns of a table or of a result to the members of a struct. */
#pragma once

#include "db/driver.h"

typedef enum ColumnKind {
        COLUMN_OF_VIEW, /* in the view only, which works it out */
        COLUMN_INTEGER, /* 64 bits; also a Span */
        COLUMN_NUMBER,  /* of the row itself; 0: the store hands one out */
        COLUMN_TIME,
        COLUMN_INT32, /* also an enum */
        COLUMN_BOOL,
        COLUMN_REAL,
        COLUMN_TEXT,
        COLUMN_BYTES, /* a Text that is none */
        COLUMN_ID,    /* CaseId */
        COLUMN_CODED, /* converted by Column.codec */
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

/* For a member that is stored in another form than it has in memory. */
typedef struct Codec {
        int (*bind)(Db *db, const void *row, const void *member, BoundValue *ret);
        /* 1: done; 0: the stored value is invalid. */
        int (*read)(Db *db, Cursor *cursor, int column, Arena *arena, void *row, void *member);
} Codec;

typedef struct Column {
        const char *name; /* or an expression, where nothing is written */
        ColumnKind kind;
        const Codec *codec;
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
#define CODED(with, column, Type, member) KEPT(COLUMN_CODED, column, Type, member), .codec = &(with)

struct Table {
        const char *name, *row; /* "cases", "case" */
        size_t row_bytes;
        const Column *columns;
        size_t count;
        const char *view, *meaning; /* NULL: it has none */
        const char *where;          /* which rows that has; NULL: all */
        bool is_large; /* a row may be as large as a record: of a list there are as many as there is memory for */
};

/* Declares the rows of a result that is no stored table; a statement refers to it as "{name}" with `.rows = &id`. */
#define ROW_TYPE(id, name, Type, ...)                          \
        static const Column id##_COLUMNS[] = { __VA_ARGS__ }; \
        static const Table id = { name, name, sizeof(Type), id##_COLUMNS, COUNT_OF(id##_COLUMNS) }

/* A statement's text, where "{cases}" stands for the columns of that table, "{cases?}" for a mark for each, "{cases=}"
 * for "column = ?, ..." of those that may change, and "{cases~}" for the same without those that seldom do. In an upsert,
 * "{score+}" adds the new values of the columns that may change to the stored ones.
 * *ret_table: that table, looked up in `tables` unless it is set already. *ret_how: the sign behind the last one. */
Text table_statement(Arena *arena, const Table *tables, const char *sql, const Table **ret_table, char *ret_how);

/* What stands for the marks of "{TABLE?}" and the like, and how many they are. -ENOENT: a policy that is not kept. */
int row_bind(Db *db, const Table *t, char how, const void *row, BoundValue marks[static MARKS_MAX]) MUST_CHECK;
/* The columns of "{TABLE}", into zeros. -EUCLEAN: this program cannot have written them. */
int row_read(Db *db, Cursor *s, const Table *t, Arena *arena, void *ret) MUST_CHECK;
