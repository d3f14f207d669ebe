/* value.h - the parameters of a statement. */
#pragma once

#include "case/case.h"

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
#define V_INTEGER(value) { BOUND_INTEGER, { .integer = (int64_t)(value) } }
#define V_TIME(value) { BOUND_TIME, { .integer = (value).us } } /* unset: NULL */
#define V_TEXT(value) { BOUND_TEXT, { .text = (value) } }       /* absent: NULL; not copied */
#define VALUES(...) ((const BoundValue[]){ __VA_ARGS__, { BOUND_END, { 0 } } })

enum {
        MARKS_MAX = 96 /* of a statement */
};
