/* expr_tree.h - what the rule language is compiled to; private to expr_*.c.
 * A tree of nodes in the expression's arena, immutable. */
#pragma once

#include "rules/expr.h"
#include "rules/threat.h"
#include "text/regex.h"

typedef enum NodeKind {
        NODE_AND,
        NODE_OR,
        NODE_EXISTS,   /* this and all that follow are clauses: they have a field */
        NODE_COMPARED, /* with one of the literals; a list field: any of its items */
        NODE_CONTAINS,
        NODE_MATCHES,
} NodeKind;

/* How a number may stand to a literal; "<=" is two of them. Anything else than a number is equal or not. */
typedef enum Comparison {
        COMPARE_LESS = 1,
        COMPARE_EQUAL = 2,
        COMPARE_GREATER = 4,
} Comparison;

/* What a clause can test besides the response's content. */
typedef enum Property {
        PROPERTY_NONE,
        PROPERTY_SOURCE,
        PROPERTY_SEVERITY,
} Property;

typedef struct Node Node;
struct Node {
        NodeKind kind;
        bool is_negated; /* "not" before it or in it, or != */
        FieldId field;
        FieldType type;       /* of the field */
        Text name;            /* likewise */
        /* A derived field has one of these; `field` is then the text that it is computed from. */
        const ThreatFinder *threats;
        const NamedModel *model;
        size_t label;
        Property property; /* instead of a field */
        bool ignores_case, missing_is_empty;
        unsigned comparisons; /* NODE_COMPARED: bits */
        const Value *literals;
        size_t literal_count;
        const Text *folded;          /* the literals, if they are texts */
        const Regex *regex;          /* NODE_MATCHES */
        const Regex *normal_regex;   /* the same with normalised typography; often the same object */
        Text written;                /* of a clause, without a "not" before it */
        Node *next;            /* of a clause: the one written behind it */
        const Node *const *children; /* NODE_AND, NODE_OR: as written */
        const Node *const *by_cost;  /* the same, what costs little first */
        size_t child_count;
        int cost; /* of the dearest clause */
};

struct Expr {
        const Node *root;
        const Node *clauses; /* the first as written */
        uint64_t reads;
        unsigned flags;
};

static inline bool node_is_clause(const Node *node)
{
        return node->kind >= NODE_EXISTS;
}

enum {
        COST_DERIVED = 4
};

static inline bool node_is_derived(const Node *node)
{
        return node->model || node->threats || node->property != PROPERTY_NONE;
}

static inline bool node_is_text(const Node *node)
{
        return node->type == FIELD_TYPE_TEXT || node->type == FIELD_TYPE_LIST;
}

Value derived_value(const Node *node, Response *r);
/* The words that made the clause true, or false; its value is known. Returns how many. */
size_t derived_words(const Node *node, bool is_true, Response *r, Arena *arena, Text ret[static MODEL_WORDS_MAX]);

/* The whole text, or its beginning and "...". */
Text text_clip(Arena *arena, Text text, size_t bytes_max);

/* The literal that a number, flag or text compares with as NODE_COMPARED asks; NULL: none. */
const Value *literal_find(const Node *node, const Value *value);
