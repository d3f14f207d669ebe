/* What an expression compares with, and whether it can be true at all. That is a search over what would have to hold
 * together: each `or` is tried one alternative after another, each clause with those that were needed before it. It is
 * exact for numbers, flags and equal texts; searches in texts and lists count as possible. Past STEPS_MAX it gives up and
 * says yes. The same search tells whether it can be false. */
#include <math.h>

#include "expr_tree.h"
#include "text/fold.h"

enum {
        STEPS_MAX = 20000
};

/* A clause and what it has to be. */
typedef struct Premise Premise;
struct Premise {
        const Node *clause;
        bool wanted;
        const Premise *before;
};

/* What is still to be made true or false: child after child of a node, then the rest. */
typedef struct Goal Goal;
struct Goal {
        const Node *const *nodes;
        size_t count;
        bool wanted;
        const Goal *rest;
};

typedef struct Search {
        const FieldRange *ranges;
        size_t steps;
        const Source *source; /* only its responses count; NULL: any response */
        Text folded_source_name;
} Search;

/* Do both clauses test the same value? A derived field shares its FieldId with the text that it is computed from. */
static bool has_same_subject(const Node *a, const Node *b)
{
        const bool is_same_derivation = a->model == b->model && a->label == b->label && !a->threats == !b->threats;
        return a->field == b->field && a->property == b->property && is_same_derivation;
}

static const FieldRange *range_of(const Search *s, const Node *clause)
{
        static const FieldRange PROBABILITY = { true, 0, 1 };
        return clause->model ? &PROBABILITY : &s->ranges[clause->field];
}

static bool is_whole(const Node *clause)
{
        return clause->field == FIELD_NPS;
}

static bool has_literal(const Node *clause, const Value *value)
{
        if (!clause->ignores_case)
                return literal_find(clause, value) != NULL;
        return text_is_among(value->text, clause->folded, clause->literal_count);
}

/* The clause's literal, as has_literal() compares it. */
static Value literal_at(const Node *clause, size_t i)
{
        Value literal = clause->literals[i];
        if (clause->ignores_case)
                literal.text = clause->folded[i];
        return literal;
}

static bool is_off(const FieldRange *range, double number)
{
        return range->is_known && (number < range->min || number > range->max);
}

static bool fact_allows(const Premise *fact, const Value *value)
{
        const Node *clause = fact->clause;
        bool is_there = value->type != VALUE_UNKNOWN;
        if (clause->kind == NODE_EXISTS)
                return is_there == fact->wanted;
        if (!is_there && clause->missing_is_empty)
                return !fact->wanted;
        bool is_exact = clause->kind == NODE_COMPARED && clause->type != FIELD_TYPE_LIST;
        return is_there && (!is_exact || has_literal(clause, value) == fact->wanted);
}

/* Is there room in the newest fact's field for this value? */
static bool value_is_possible(const Search *s, const Premise *newest, Value value)
{
        const Node *clause = newest->clause;
        if (value.type == VALUE_NUMBER && (!isfinite(value.number) || is_off(range_of(s, clause), value.number)))
                return false;
        if (value.type == VALUE_NUMBER && is_whole(clause) && floor(value.number) < value.number)
                return false;
        for (const Premise *f = newest; f; f = f->before)
                if (has_same_subject(f->clause, clause) && !fact_allows(f, &value))
                        return false;
        return true;
}

static bool number_is_possible(const Search *s, const Premise *newest, double number)
{
        return value_is_possible(s, newest, (Value){ .type = VALUE_NUMBER, .number = number });
}

static bool neighbour_is_possible(const Search *s, const Premise *newest, double number)
{
        if (is_whole(newest->clause))
                return number_is_possible(s, newest, floor(number) + 1) || number_is_possible(s, newest, ceil(number) - 1);
        return number_is_possible(s, newest, nextafter(number, INFINITY)) ||
               number_is_possible(s, newest, nextafter(number, -INFINITY));
}

/* Is the same search in a text needed with both results? */
static bool search_is_contradicted(const Premise *newest)
{
        const Node *a = newest->clause;
        for (const Premise *f = newest->before; f && a->kind >= NODE_CONTAINS; f = f->before) {
                const Node *b = f->clause;
                if (f->wanted == newest->wanted || a->kind != b->kind || !has_same_subject(a, b))
                        continue;
                bool is_same = a->kind == NODE_MATCHES ? text_equal(a->written, b->written) : a->literal_count == b->literal_count;
                for (size_t i = 0; is_same && i < a->literal_count; i++)
                        is_same = text_equal(a->folded[i], b->folded[i]);
                if (is_same)
                        return true;
        }
        return false;
}

/* A clause changes its result only at its own literals: so those, for numbers their neighbours on both sides, and one value
 * that no clause names stand for all. */
static bool fact_is_possible(Search *s, const Premise *newest)
{
        static const ValueType types[FIELD_TYPE_MAX] = { [FIELD_TYPE_TEXT] = VALUE_TEXT,
                                                         [FIELD_TYPE_NUMBER] = VALUE_NUMBER,
                                                         [FIELD_TYPE_FLAG] = VALUE_FLAG,
                                                         [FIELD_TYPE_LIST] = VALUE_LIST };
        const Node *clause = newest->clause;
        if (search_is_contradicted(newest))
                return false;
        if (s->source && clause->property == PROPERTY_SOURCE)
                return value_is_possible(s, newest, (Value){ .type = VALUE_TEXT, .text = s->folded_source_name });
        if (s->source && clause->property == PROPERTY_NONE && !s->source->place_of[clause->field])
                return value_is_possible(s, newest, (Value){ .type = VALUE_UNKNOWN });
        const FieldRange *range = range_of(s, clause);
        Value other = { .type = types[newest->clause->type] };
        if (other.type == VALUE_NUMBER && range->is_known)
                other.number = range->min;
        if (value_is_possible(s, newest, (Value){ .type = VALUE_UNKNOWN }) || value_is_possible(s, newest, other))
                return true;
        if (other.type == VALUE_FLAG)
                return value_is_possible(s, newest, (Value){ .type = VALUE_FLAG, .flag = true });
        for (const Premise *f = newest; f; f = f->before)
                for (size_t i = 0; has_same_subject(f->clause, clause) && i < f->clause->literal_count; i++) {
                        const Value literal = literal_at(f->clause, i);
                        s->steps++;
                        if (value_is_possible(s, newest, literal) ||
                            (literal.type == VALUE_NUMBER && neighbour_is_possible(s, newest, literal.number)))
                                return true;
                }
        return false;
}

/* As deep as the expression has nodes: at most 512 times this small frame. */
static bool goals_are_possible(Search *s, const Goal *goal, const Premise *facts)
{
        while (goal && goal->count == 0)
                goal = goal->rest;
        if (!goal || ++s->steps > STEPS_MAX)
                return true;
        const Node *node = goal->nodes[0];
        bool wanted = goal->wanted != node->is_negated;
        Goal rest = { goal->nodes + 1, goal->count - 1, goal->wanted, goal->rest };
        if (node_is_clause(node)) {
                Premise fact = { node, wanted, facts };
                return fact_is_possible(s, &fact) && goals_are_possible(s, &rest, &fact);
        }
        if ((node->kind == NODE_AND) == wanted)
                return goals_are_possible(s, &(Goal){ node->children, node->child_count, wanted, &rest }, facts);
        for (size_t i = 0; i < node->child_count; i++)
                if (goals_are_possible(s, &(Goal){ &node->children[i], 1, wanted, &rest }, facts))
                        return true;
        return false;
}

bool expr_can_match(const Expr *expr, const FieldRange ranges[static FIELDS_MAX])
{
        Search search = { .ranges = ranges };
        return goals_are_possible(&search, &(Goal){ &expr->root, 1, true, NULL }, NULL);
}

bool expr_can_match_source(const Expr *expr, const FieldRange ranges[static FIELDS_MAX], const Source *source, Arena *scratch)
{
        Search search = { .ranges = ranges, .source = source, .folded_source_name = text_fold(scratch, source->name) };
        return goals_are_possible(&search, &(Goal){ &expr->root, 1, true, NULL }, NULL);
}

/* Returns the node, or else a group of alternatives in it, if that is never false. A single clause within an `and` is left
 * alone, because "nps >= 0 and nps <= 6" is a fair way to write a range. */
static const Node *tautology_find(Search *s, const Node *node, bool is_root)
{
        const bool is_alternatives = node->kind == NODE_OR && !node->is_negated;
        if ((is_root || is_alternatives) && !goals_are_possible(s, &(Goal){ &node, 1, false, NULL }, NULL))
                return node;
        const Node *found = NULL;
        for (size_t i = 0; !found && i < node->child_count; i++)
                found = tautology_find(s, node->children[i], false);
        return found;
}

bool expr_is_always_true(const Expr *expr, const FieldRange ranges[static FIELDS_MAX], Text *ret_part)
{
        Search search = { .ranges = ranges };
        const Node *found = tautology_find(&search, expr->root, true);
        if (!found)
                return false;
        const Node *first = found;
        while (!node_is_clause(first))
                first = first->children[0];
        *ret_part = found == expr->root ? TEXT_NONE : first->written;
        return true;
}

bool expr_is_off_scale(const Expr *expr, const FieldRange ranges[static FIELDS_MAX], OffScale *ret)
{
        for (const Node *clause = expr->clauses; clause; clause = clause->next)
                for (size_t i = 0; clause->type == FIELD_TYPE_NUMBER && i < clause->literal_count; i++)
                        if (is_off(&ranges[clause->field], clause->literals[i].number)) {
                                *ret = (OffScale){ clause->written, clause->field, clause->literals[i].number };
                                return true;
                        }
        return false;
}

TextList expr_texts(const Expr *expr, const char *field, Arena *arena)
{
        TextList list = { 0 };
        size_t room = 0;
        for (const Node *clause = expr->clauses; clause; clause = clause->next)
                for (size_t i = 0; text_is(clause->name, field) && clause->kind == NODE_COMPARED && i < clause->literal_count;
                     i++) {
                        list.texts = arena_grow(arena, list.texts, list.count, &room, sizeof(Text));
                        list.texts[list.count++] = clause->literals[i].text;
                }
        return list;
}
