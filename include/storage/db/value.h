/* value.h - the parameters of a statement. */
#pragma once

#include "case/case.h"

/* A parameter that does not come from a row's struct. Write a list as VALUES(V_INTEGER(number), V_TEXT(name)). */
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
#define V_TIME(value) { BOUND_TIME, { .integer = (value).us } } /* An unset time is bound as NULL. */
#define V_TEXT(value) { BOUND_TEXT, { .text = (value) } }       /* An absent text is bound as NULL. It is not copied. */
#define VALUES(...) ((const BoundValue[]){ __VA_ARGS__, { BOUND_END, { 0 } } })

enum {
        MARKS_MAX = 96 /* the most parameters that a statement may have */
};
