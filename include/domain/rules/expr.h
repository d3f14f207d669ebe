/* expr.h - the rule language: an expression over fields, true, false or unknown.
 *
 *   expression  = conjunction { "or" conjunction }
 *   conjunction = negation { "and" negation }
 *   negation    = "not" negation | "(" expression ")" | comparison
 *   comparison  = "exists" FIELD
 *               | FIELD                                      a flag on its own: = yes
 *               | FIELD ( "=" | "!=" | "<" | "<=" | ">" | ">=" ) literal
 *               | FIELD [ "not" ] "in" list                  number, text; a list field: any of its items
 *               | FIELD [ "not" ] "contains" ( TEXT | list ) text: a part of it; list field: an item; case folded
 *               | FIELD "matches" REGEX                      text; PCRE2, UTF, /.../ with flag i
 *   literal     = NUMBER | TEXT | "yes" | "no" | "true" | "false"
 *   list        = "[" literal { "," literal } "]"
 *   FIELD       = letter { letter | digit | "_" } [ "." label ]    with a label: a model's probability
 *   TEXT        = "'" ... "'" with '' for a quote, or the same with double quotes
 *
 * Logic:   Kleene's strong three-valued logic: unknown or true = true, unknown and false = false, not unknown = unknown.
 *          A comparison with an unknown field is unknown; `exists` is never unknown.
 * Owns:    an Expr lives in the arena it was compiled into, regular expressions too; immutable, so threads may share.
 * Bounds:  an expression has at most 4,096 bytes, 64 levels, 512 conditions.
 * Errors:  compile: -EINVAL and where. Evaluation has none: a regex over its bounds (regex.h) is unknown and says so.
 * Source:  PCRE2 10.42; Kleene 1952; Unicode default case folding. */
#pragma once

#include "rules/response.h"
#include "text/regex.h"

typedef struct Expr Expr;

const char *truth_text(Truth truth); /* "no", "yes", "unknown" */

/* Can a field of that name stand in an expression? A letter, then letters, digits and "_"; no word of the language. */
enum {
        FIELD_NAME_BYTES_MAX = 64
};
bool expr_is_field_name(Text name);

/* The audit stores these bits, and compiles the rules of past periods with those that they had. */
typedef enum ExprFlag {
        EXPR_IGNORES_CASE = 1 << 0,          /* in =, != and in, except for id and customer */
        EXPR_MISSING_TEXT_IS_EMPTY = 1 << 1, /* it equals, contains and matches nothing, instead of being unknown */
        EXPR_HAS_SEVERITY = 1 << 2,          /* the rules have decided, so "severity" can be tested */
} ExprFlag;

/* Typed against the table: an ordering of a text, a comparison of a number with 'x', an unknown name (with the nearest
 * known one), a number off a scale that can never match, are errors. Messages say what is allowed. */
int expr_compile(Arena *arena, Text source, const FieldTable *fields, unsigned flags, Expr **ret, TextFault *reterr) MUST_CHECK;
unsigned expr_flags(const Expr *expr);

/* One of our own, in static memory; its patterns are compiled by regex_builtin(). */
const Expr *expr_builtin(Arena *arena, Text source, const FieldTable *fields);

/* What it can match at all, for "rule that can never match": checks scales, e.g. nps > 10 when the scale is 0..10, and
 * contradictions within one `and` (nps <= 3 and nps >= 9). ranges: for each field its smallest and largest value. */
typedef struct FieldRange {
        bool is_known;
        double min, max;
} FieldRange;
bool expr_can_match(const Expr *expr, const FieldRange ranges[static FIELDS_MAX]);

/* The same for a response of this source, in which the fields that it does not map are missing. */
bool expr_can_match_source(const Expr *expr, const FieldRange ranges[static FIELDS_MAX], const Source *source, Arena *scratch);

/* Is it never false, such as "nps <= 10", or a group of alternatives in it? It may still be unknown. *ret_part is the first
 * clause of that group, or absent for the whole expression. */
bool expr_is_always_true(const Expr *expr, const FieldRange ranges[static FIELDS_MAX], Text *ret_part);

/* The first number that a field is compared with and that its scale does not have: nps <= 11. */
typedef struct OffScale {
        Text clause; /* as written */
        FieldId field;
        double number;
} OffScale;
bool expr_is_off_scale(const Expr *expr, const FieldRange ranges[static FIELDS_MAX], OffScale *ret);

/* The texts that a field is compared with as a whole: = != in. */
TextList expr_texts(const Expr *expr, const char *field, Arena *arena);

/* Stops as soon as the result is certain; within an `and` or `or` what costs little comes first (numbers before texts,
 * searches last), which no result depends on. The arena is scratch, used only by regular expressions that go deep. */
Truth expr_eval(const Expr *expr, Response *r, Arena *scratch);

/* Of an expression that is unknown: does one of these fields (bit n: field n) say "no" to its part of it? "nps <= 6 or
 * csat <= 2" is denied by an nps of 9 where there is no csat; "nps <= 6 and value >= 1000" by an nps of 3 it is not. */
bool expr_is_denied(const Expr *expr, uint64_t fields, Response *r, Arena *scratch);

/* Bit n: field n is unreadable, and the result depends on what it means. */
uint64_t expr_unreadable_fields(const Expr *expr, Response *r, Arena *scratch);

/* Bit n: reads field n. */
uint64_t expr_reads(const Expr *expr);

/* The customer's words that weighed most, if a model or threatens_to_leave made the expression true; otherwise none. */
TextList expr_words(const Expr *expr, Response *r, Arena *arena);

/* The part of the text that an expression of one `matches` clause finds; otherwise absent. */
Text expr_match(const Expr *expr, Text text, Arena *scratch);

uint64_t expr_model_checksum(const Expr *expr); /* changes with the models that it reads; 0: it reads none */
Text expr_label_field(Text model, Text label, Arena *arena); /* "complaint.yes", "topic.'Food & diet'" */

/* The clause that decided, as written in the source ("nps <= 6"), with the value it saw: "nps <= 6 (nps is 2)".
 * For unknown: the clause that was unknown and why. */
Text expr_explain(const Expr *expr, Response *r, Arena *arena);
