/* dialect.h - SQL is written once for both databases; where they cannot be told the same, the text has both wordings.
 * Owns:    nothing; texts go to the arena, and end in a NUL. */
#pragma once

#include "base/arena.h"

typedef enum Dialect {
        DIALECT_SQLITE,
        DIALECT_PGSQL,
} Dialect;

/* In a statement, a view or a migration; not within each other. */
#define EITHER(sqlite, pgsql) "\001" sqlite "\002" pgsql "\003"
#define IN_PGSQL(sql) EITHER("", sql)

/* Where PostgreSQL cannot tell the type from the place, or would take 32 bits or decimals. Each mark, and each column that
 * a statement finds, is then a bigint, a float8, a text or a bytea. */
#define TYPED(sql, type) IN_PGSQL("(") sql IN_PGSQL(")::" type)

/* An entry of an index has room for 2700 bytes in PostgreSQL, and the id of a customer is as long as its answer says. */
#define INDEXED(text) "left(" text ", 512)"

/* A member of a JSON text. PostgreSQL reads no member of one that has \u0000 anywhere. */
#define MEMBER(json, key)                                                                                   \
        EITHER("json_extract(" json ", '$." key "')",                                                       \
               "(replace(replace(" json ", E'\\\\\\\\', E'\\\\u005c'), E'\\\\u0000', E'\\\\ufffd')::json ->> '" key "')")

/* Of V_PAGE(); a limit of -1 is none. */
#define PAGED " LIMIT " EITHER("?", "nullif(?::bigint, -1)") " OFFSET ?"
/* To PostgreSQL all ways through a table that is still empty are alike. These leave it one: the rows are not to be found by
 * this column; they are looked up one by one, not joined. */
#define NOT_BY(column) EITHER(column, "coalesce(" column ")")
#define AMONG(select) EITHER(" IN (", " = ANY (ARRAY(") select EITHER(")", "))")
/* For a number that is usually 0, in a long scan. NULL is read as 0, and PostgreSQL sorts and sends it faster. */
#define MOSTLY_ZERO(column) EITHER(column, "nullif(" column ", 0)")
#define NEXT_NUMBER(table) "(SELECT coalesce(max(number), 0) + 1 FROM " table ")"
/* The mark is NULL for any. */
#define ANY_OR(column, mark) "(" TYPED(mark, "text") " IS NULL OR " column " = " mark ")"
#define IS_OFF(mark) TYPED(mark, "bigint") " = 0"

/* As that database is told it. */
Text sql_in(Dialect dialect, const char *sql, Arena *arena);
/* Of one statement of a migration: a new store can do without it. */
bool sql_is_about_old_rows(Text sql);

/* A plan is made once, perhaps while its table is empty, and has to be right for millions of rows. With these it follows
 * the indexes, as SQLite's does. */
#define PGSQL_PLANNING(X)                          \
        X("plan_cache_mode", "force_generic_plan") \
        X("enable_seqscan", "off")                 \
        X("enable_bitmapscan", "off")              \
        X("enable_hashjoin", "off")                \
        X("enable_mergejoin", "off")               \
        X("max_parallel_workers_per_gather", "0")  \
        X("jit", "off")
