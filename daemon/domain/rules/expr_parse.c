#include <errno.h>

#include "expr_scan.h"
#include "text/fold.h"
#include "text/typography.h"
#include "values/datetime.h"

enum {
        SOURCE_BYTES_MAX = 4096,
        LEVELS_MAX = 64,
        NODES_MAX = 512
};

static Node *parse_expression(Parser *p);

static bool is_word(const Parser *p, const char *word)
{
        return p->token.kind == TOKEN_WORD && text_is(p->token.value, word);
}

static bool is_sign(const Parser *p, char sign)
{
        return p->token.kind == TOKEN_SIGN && p->token.value.data[0] == sign;
}

static bool accept_word(Parser *p, const char *word)
{
        bool is_here = is_word(p, word);
        if (is_here)
                scan_next(p);
        return is_here;
}

static bool accept_sign(Parser *p, char sign)
{
        bool is_here = is_sign(p, sign);
        if (is_here)
                scan_next(p);
        return is_here;
}

/* Reports what stands here instead of what should. */
static void expected(Parser *p, const char *what)
{
        const Token *t = &p->token;
        Text found = token_found(p);
        if (t->kind == TOKEN_WORD && !word_is_reserved(t->value) && word_is_reserved(arena_lower(p->arena, t->value)))
                scan_fault(p, t->start, TEXT_F " must be written in lower case", TEXT_ARG(found));
        else if (is_sign(p, ',') && t->start > 0 && t->end < p->source.len &&
                 char_is_digit(p->source.data[t->start - 1]) && char_is_digit(p->source.data[t->end]))
                scan_fault(p, t->start, "a number cannot contain a comma; write 6.5 for a decimal, or 5000 for thousands");
        else
                scan_fault(p, t->start, "expected %s, found " TEXT_F, what, TEXT_ARG(found));
}

static Node *node_new(Parser *p, NodeKind kind)
{
        if (++p->nodes > NODES_MAX)
                scan_fault(p, p->last_end, "too many conditions (limit: %d)", NODES_MAX);
        Node *node = arena_new_of(p->arena, Node);
        node->kind = kind;
        return node;
}

static void field_unknown(Parser *p)
{
        Text name = p->token.value, found = token_found(p);
        Suggestion nearest = suggestion_for(name);
        for (size_t i = 0; i < p->fields->count; i++)
                suggestion_offer(&nearest, p->fields->fields[i].name);
        for (size_t i = 0; i < p->fields->model_count; i++)
                suggestion_offer(&nearest, p->fields->models[i].name);
        suggestion_offer(&nearest, TEXT(THREAT_FIELD));
        if (word_is_reserved(arena_lower(p->arena, name)))
                scan_fault(p, p->token.start, TEXT_F " must be written in lower case", TEXT_ARG(found));
        else if (nearest.nearest.data)
                scan_fault(p, p->token.start, "unknown field " TEXT_F "; did you mean \"" TEXT_F "\"?", TEXT_ARG(found),
                           TEXT_ARG(nearest.nearest));
        else
                scan_fault(p, p->token.start, "unknown field " TEXT_F, TEXT_ARG(found));
}

/* The field's name, with which a clause begins. */
static void parse_field(Parser *p, Node *node, const char *what)
{
        if (p->token.kind != TOKEN_WORD || word_is_reserved(p->token.value))
                expected(p, what);
        else if (!field_find(p->fields, p->token.value, &node->field) && !derived_parse(p, node))
                field_unknown(p);
        if (!node_is_derived(node)) {
                node->type = p->fields->fields[node->field].type;
                node->name = p->fields->fields[node->field].name;
        }
        if (node->property == PROPERTY_NONE)
                p->reads |= UINT64_C(1) << node->field;
        scan_next(p);
}

/* What does not go with the type of the clause's field. */
static void type_fault(Parser *p, const Node *node, size_t offset, const char *why)
{
        scan_fault(p, offset, "\"" TEXT_F "\" is a %s field: %s", TEXT_ARG(node->name), field_type_text(node->type), why);
}

static void type_expected(Parser *p, const Node *node, const char *wanted)
{
        Text why = arena_textf(p->arena, "expected %s, found " TEXT_F, wanted, TEXT_ARG(token_found(p)));
        type_fault(p, node, p->token.start, why.data);
}

/* Values are read without white space at their ends, and an empty one is unknown: such a text could never be equal. */
static void check_text(Parser *p, const Node *node)
{
        Text text = p->token.value;
        if (p->token.kind != TOKEN_TEXT)
                type_expected(p, node, "a quoted string");
        else if (node->kind == NODE_CONTAINS && text.len == 0)
                scan_fault(p, p->token.start, "an empty search string would match everything");
        else if (text.len == 0)
                scan_fault(p, p->token.start, "an empty string counts as a missing value; write \"%sexists " TEXT_F "\"",
                           node->is_negated ? "" : "not ", TEXT_ARG(node->name));
        else if (node->kind == NODE_COMPARED && text_trim(text).len != text.len)
                scan_fault(p, p->token.start, "values are trimmed, so leading or trailing spaces never match");
}

static Value parse_literal(Parser *p, const Node *node)
{
        Value literal;
        if (node->type == FIELD_TYPE_NUMBER) {
                literal = (Value){ .type = VALUE_NUMBER, .number = p->token.number };
                if (p->token.kind != TOKEN_NUMBER)
                        type_expected(p, node, "a number");
                else if (node->model && !(literal.number >= 0 && literal.number <= 1))
                        scan_fault(p, p->token.start, "a probability must be between 0 and 1; write 0.8 for 80%%");
        } else if (node->type == FIELD_TYPE_FLAG) {
                literal = (Value){ .type = VALUE_FLAG, .flag = is_word(p, "yes") || is_word(p, "true") };
                if (!literal.flag && !is_word(p, "no") && !is_word(p, "false"))
                        type_expected(p, node, "yes or no");
        } else {
                literal = (Value){ .type = VALUE_TEXT, .text = p->token.value };
                check_text(p, node);
                const Text normal = p->has_fault ? TEXT_NONE : typography_normalize(p->arena, literal.text);
                if (normal.len > 0) /* an empty text would stand in every text */
                        literal.text = normal;
        }
        scan_next(p);
        return literal;
}

/* One, or "[ one, ... ]". */
static void parse_literals(Parser *p, Node *node, bool is_list)
{
        Value *literals = NULL;
        size_t room = 0;
        if (is_list && is_sign(p, ']'))
                scan_fault(p, p->token.start, "a list needs at least one value");
        do {
                literals = arena_grow(p->arena, literals, node->literal_count, &room, sizeof(Value));
                literals[node->literal_count++] = parse_literal(p, node);
        } while (is_list && accept_sign(p, ','));
        if (is_list && !accept_sign(p, ']'))
                expected(p, "\",\" or \"]\"");
        node->literals = literals;
        Text *folded = node_is_text(node) && !p->has_fault ? arena_array(p->arena, Text, node->literal_count) : NULL;
        for (size_t i = 0; folded && i < node->literal_count; i++)
                folded[i] = text_fold(p->arena, literals[i].text);
        node->folded = folded;
}

static void parse_compared(Parser *p, Node *node)
{
        node->kind = NODE_COMPARED;
        node->comparisons = p->token.comparisons;
        node->is_negated = text_is(p->token.value, "!=");
        if (node->type == FIELD_TYPE_LIST)
                type_fault(p, node, p->token.start, "use \"in\" or \"contains\"");
        else if (node->property != PROPERTY_NONE && node->comparisons != COMPARE_EQUAL)
                type_fault(p, node, p->token.start, "use =, != or \"in\"");
        else if (node->type == FIELD_TYPE_FLAG && node->comparisons != COMPARE_EQUAL)
                type_fault(p, node, p->token.start, "use = or !=");
        const size_t sign_start = p->token.start;
        scan_next(p);
        if (node->type == FIELD_TYPE_TEXT && node->comparisons != COMPARE_EQUAL)
                type_fault(p, node, sign_start,
                           p->token.kind == TOKEN_TEXT && datetime_parse(p->token.value, DATE_ORDER_DAY_FIRST, &(DateTime){ 0 })
                                   ? "dates cannot be compared; use \"matches\", as in matches /^2027-0[1-3]/"
                                   : "use = or !=, or set type = \"number\" for the field in its source");
        parse_literals(p, node, false);
}

static void parse_in(Parser *p, Node *node, size_t word_start)
{
        node->kind = NODE_COMPARED;
        node->comparisons = COMPARE_EQUAL;
        if (node->type == FIELD_TYPE_FLAG)
                type_fault(p, node, word_start, "compare it with = yes or = no");
        if (!accept_sign(p, '['))
                expected(p, node->type == FIELD_TYPE_NUMBER ? "a list, such as [1, 2]" : "a list, such as ['a', 'b']");
        parse_literals(p, node, true);
}

static void search_fault(Parser *p, const Node *node, size_t word_start, const char *what_it_does)
{
        scan_fault(p, word_start, "%s, but \"" TEXT_F "\" is a %s field", what_it_does, TEXT_ARG(node->name),
                   field_type_text(node->type));
}

static void parse_contains(Parser *p, Node *node, size_t word_start)
{
        node->kind = NODE_CONTAINS;
        if (node->type != FIELD_TYPE_TEXT && node->type != FIELD_TYPE_LIST)
                search_fault(p, node, word_start, "\"contains\" needs a text or list field");
        parse_literals(p, node, accept_sign(p, '['));
}

static void parse_matches(Parser *p, Node *node, size_t word_start)
{
        bool ignores_case = false;
        TextFault fault;
        node->kind = NODE_MATCHES;
        if (node->type != FIELD_TYPE_TEXT)
                search_fault(p, node, word_start, "\"matches\" needs a text field");
        if (!is_sign(p, '/'))
                expected(p, "a regular expression, such as /refund/i");
        Text pattern = scan_regex(p, &ignores_case);
        if (p->is_builtin)
                node->regex = regex_builtin(
                        p->arena, arena_join(p->arena, ignores_case ? TEXT("(*UCP)(?i)") : TEXT(""), pattern).data);
        else if (!p->has_fault && regex_compile(p->arena, pattern, ignores_case, &node->regex, &fault) < 0)
                scan_fault(p, (size_t)(pattern.data - p->source.data) + fault.offset,
                           "invalid regular expression: " TEXT_F, TEXT_ARG(fault.message));
        const Text normal = p->has_fault ? pattern : typography_normalize_pattern(p->arena, pattern);
        if (normal.len == 0 || text_equal(normal, pattern) ||
            regex_compile(p->arena, normal, ignores_case, &node->normal_regex, &fault) < 0)
                node->normal_regex = node->regex;
        scan_next(p);
}

/* A field on its own is a flag; anything else needs to be compared. */
static void parse_alone(Parser *p, Node *node)
{
        static const char *const needs[FIELD_TYPE_MAX] = {
                [FIELD_TYPE_NUMBER] = "=, !=, <, <=, >, >= or \"in\" after it",
                [FIELD_TYPE_TEXT] = "=, !=, \"in\", \"contains\" or \"matches\" after it",
                [FIELD_TYPE_LIST] = "\"in\" or \"contains\" after it",
        };
        static const Value yes = { .type = VALUE_FLAG, .flag = true };
        if (node->type != FIELD_TYPE_FLAG)
                type_expected(p, node, needs[node->type]);
        node->kind = NODE_COMPARED;
        node->literals = &yes;
        node->literal_count = 1;
}

static void parse_test(Parser *p, Node *node)
{
        bool is_compared = p->token.kind == TOKEN_COMPARISON;
        node->is_negated = accept_word(p, "not");
        size_t word_start = p->token.start;
        if (is_compared)
                parse_compared(p, node);
        else if (accept_word(p, "in"))
                parse_in(p, node, word_start);
        else if (accept_word(p, "contains"))
                parse_contains(p, node, word_start);
        else if (node->is_negated)
                expected(p, "\"in\" or \"contains\" after \"not\"");
        else if (accept_word(p, "matches"))
                parse_matches(p, node, word_start);
        else
                parse_alone(p, node);
}

/* Numbers and flags before texts that are compared, those before texts that are searched; derived fields last. */
static int clause_cost(const Node *node)
{
        bool is_text = node_is_text(node);
        return node->model || node->threats             ? COST_DERIVED
               : node->kind == NODE_MATCHES             ? 3
               : node->kind == NODE_CONTAINS            ? 2
               : node->kind == NODE_COMPARED && is_text ? 1
                                                        : 0;
}

static bool clause_may_ignore_case(const Node *node)
{
        return node->kind == NODE_COMPARED && node_is_text(node) && node->field != FIELD_ID &&
               node->field != FIELD_CUSTOMER;
}

static bool clause_examines_text(const Node *node)
{
        return node->kind != NODE_EXISTS && (node_is_text(node) || node->threats);
}

static Node *parse_clause(Parser *p)
{
        size_t start = p->token.start;
        Node *node = node_new(p, NODE_EXISTS);
        if (accept_word(p, "exists")) {
                parse_field(p, node, "a field after \"exists\"");
        } else {
                parse_field(p, node, "a condition, such as nps <= 6");
                parse_test(p, node);
        }
        node->written = (Text){ p->source.data + start, p->last_end - start };
        node->cost = clause_cost(node);
        node->ignores_case = node->property != PROPERTY_NONE || ((p->flags & EXPR_IGNORES_CASE) && clause_may_ignore_case(node));
        node->missing_is_empty = (p->flags & EXPR_MISSING_TEXT_IS_EMPTY) && clause_examines_text(node);
        *(p->last_clause ? &p->last_clause->next : &p->clauses) = node;
        p->last_clause = node;
        return node;
}

/* Stable, so that what costs the same stays in the order written. */
static const Node **sorted_by_cost(Arena *arena, const Node *const *children, size_t count)
{
        const Node **sorted = arena_array(arena, const Node *, count);
        for (size_t i = 0; i < count; i++) {
                size_t at = i;
                for (; at > 0 && sorted[at - 1]->cost > children[i]->cost; at--)
                        sorted[at] = sorted[at - 1];
                sorted[at] = children[i];
        }
        return sorted;
}

static Node *parse_negation(Parser *p)
{
        bool is_not = is_word(p, "not");
        if (!is_not && !is_sign(p, '('))
                return parse_clause(p);
        if (++p->levels > LEVELS_MAX)
                scan_fault(p, p->token.start, "the condition is nested too deeply (limit: %d levels)", LEVELS_MAX);
        scan_next(p);
        Node *node = is_not ? parse_negation(p) : parse_expression(p);
        if (is_not)
                node->is_negated = !node->is_negated;
        else if (!accept_sign(p, ')'))
                expected(p, "\"and\", \"or\" or \")\"");
        p->levels--;
        return node;
}

/* part { word part }; one part stays what it is. */
static Node *parse_chain(Parser *p, const char *word, NodeKind kind, Node *(*part)(Parser *))
{
        const Node **parts = NULL;
        size_t count = 0, room = 0;
        Node *node;
        do {
                node = part(p);
                parts = arena_grow(p->arena, parts, count, &room, sizeof(Node *));
                parts[count++] = node;
        } while (accept_word(p, word));
        if (count == 1)
                return node;
        node = node_new(p, kind);
        node->children = parts;
        node->by_cost = sorted_by_cost(p->arena, parts, count);
        node->child_count = count;
        node->cost = node->by_cost[count - 1]->cost;
        return node;
}

static Node *parse_conjunction(Parser *p)
{
        return parse_chain(p, "and", NODE_AND, parse_negation);
}

static Node *parse_expression(Parser *p)
{
        return parse_chain(p, "or", NODE_OR, parse_conjunction);
}

static void check_source(Parser *p)
{
        if (p->source.len > SOURCE_BYTES_MAX)
                scan_fault(p, SOURCE_BYTES_MAX, "the condition is too long (limit: %d bytes)", SOURCE_BYTES_MAX);
        for (Text rest = p->source; rest.len > 0 && !p->has_fault;)
                if (text_next(&rest).is_broken)
                        scan_fault(p, p->source.len - rest.len - 1, "the condition is not valid UTF-8");
}

static int parse_all(Parser p, Expr **ret, TextFault *reterr)
{
        check_source(&p);
        scan_next(&p);
        const Node *root = parse_expression(&p);
        if (p.token.kind != TOKEN_END)
                expected(&p, "\"and\", \"or\" or the end of the condition");
        if (p.has_fault) {
                *reterr = p.fault;
                return -EINVAL;
        }
        Expr *expr = arena_new_of(p.arena, Expr);
        *expr = (Expr){ root, p.clauses, p.reads, p.flags };
        *ret = expr;
        return 0;
}

int expr_compile(Arena *arena, Text source, const FieldTable *fields, unsigned flags, Expr **ret, TextFault *reterr)
{
        return parse_all((Parser){ arena, arena_text(arena, source), fields, flags }, ret, reterr);
}

const Expr *expr_builtin(Arena *arena, Text source, const FieldTable *fields)
{
        Expr *expr = NULL;
        TextFault fault;
        must(parse_all((Parser){ arena, source, fields, .is_builtin = true }, &expr, &fault) == 0);
        return expr;
}

uint64_t expr_reads(const Expr *expr)
{
        return expr->reads;
}

unsigned expr_flags(const Expr *expr)
{
        return expr->flags;
}
