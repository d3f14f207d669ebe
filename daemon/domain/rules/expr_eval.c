#include "expr_tree.h"
#include "text/fold.h"
#include "text/typography.h"

static const char *const truth_texts[] = { [TRUTH_FALSE] = "no", [TRUTH_TRUE] = "yes", [TRUTH_UNKNOWN] = "unknown" };
DEFINE_TEXT(Truth, truth)

static Truth truth_of(bool is_true)
{
        return is_true ? TRUTH_TRUE : TRUTH_FALSE;
}

static Truth truth_not(Truth truth)
{
        return truth == TRUTH_UNKNOWN ? truth : truth_of(truth == TRUTH_FALSE);
}

static bool number_compares(double value, unsigned comparisons, double literal)
{
        return comparisons & (value < literal ? COMPARE_LESS : value > literal ? COMPARE_GREATER : COMPARE_EQUAL);
}

const Value *literal_find(const Node *node, const Value *value)
{
        for (size_t i = 0; i < node->literal_count; i++) {
                const Value *literal = &node->literals[i];
                if (value->type == VALUE_NUMBER ? number_compares(value->number, node->comparisons, literal->number)
                    : value->type == VALUE_FLAG ? value->flag == literal->flag
                                                : text_equal(value->text, literal->text))
                        return literal;
        }
        return NULL;
}

/* Text literals were normalised when they were parsed. */
static const Value *compared_find(const Node *node, const Value *value, Arena *scratch)
{
        if (value->type != VALUE_TEXT && value->type != VALUE_LIST)
                return literal_find(node, value);
        size_t count;
        const Text *items = value_items(value, scratch, &count);
        const Value *found = NULL;
        for (size_t i = 0; !found && i < count; i++) {
                const Text normal = text_trim(typography_normalize(scratch, items[i]));
                found = literal_find(node, &(Value){ .type = VALUE_TEXT, .text = normal });
        }
        return found;
}

/* The text as written comes first, because a pattern may look for line breaks or particular characters. */
static Truth pattern_eval(const Node *node, Text text, Arena *scratch)
{
        const Truth as_written = regex_search(node->regex, text, scratch);
        if (as_written != TRUTH_FALSE)
                return as_written;
        const Text normal = typography_normalize(scratch, text);
        return normal.data == text.data && node->normal_regex == node->regex
                       ? TRUTH_FALSE
                       : regex_search(node->normal_regex, normal, scratch);
}

/* Regardless of case: the literal that the text contains or is, or that one of the list's items is. */
static const Value *folded_find(const Node *node, const Value *value, Response *r)
{
        size_t count = 1;
        const Text property = node->property != PROPERTY_NONE ? text_fold(r->arena, value->text) : TEXT_NONE;
        const Text *items = property.data ? &property : response_folded(r, node->field, &count);
        for (size_t i = 0; i < count; i++)
                for (size_t j = 0; j < node->literal_count; j++)
                        if (node->kind == NODE_COMPARED     ? text_equal(text_trim(items[i]), node->folded[j])
                            : node->type == FIELD_TYPE_LIST ? text_equal(items[i], node->folded[j])
                                                            : folded_contains(items[i], node->folded[j]))
                                return &node->literals[j];
        return NULL;
}

static const Value *match_find(const Node *node, const Value *value, Response *r, Arena *scratch)
{
        return node->kind == NODE_CONTAINS || node->ignores_case ? folded_find(node, value, r)
                                                                 : compared_find(node, value, scratch);
}

static const Value *clause_value(const Node *node, Response *r, Value *room)
{
        if (!node_is_derived(node)) {
                const Value *value = response_value(r, node->field);
                return node->kind == NODE_EXISTS ? value : value_raw(value);
        }
        *room = derived_value(node, r);
        return room;
}

/* Staff cannot enter a country or a product with a complaint, so their absence says nothing about it, unless a lookup
 * fills them. */
static bool could_be_given(const Response *r, FieldId field)
{
        return field <= FIELD_TERRITORY || !r->source || r->source->place_of[field] || !source_is_manual(r->source->name);
}

/* Without its "not". */
static Truth clause_eval(const Node *node, Response *r, Arena *scratch)
{
        Value room;
        const Value *value = clause_value(node, r, &room);
        if (node->kind == NODE_EXISTS)
                return truth_of(value->type != VALUE_UNKNOWN);
        if (value->type == VALUE_UNKNOWN)
                return node->missing_is_empty && could_be_given(r, node->field) ? TRUTH_FALSE : TRUTH_UNKNOWN;
        if (node->kind == NODE_MATCHES)
                return pattern_eval(node, value->text, scratch);
        return truth_of(match_find(node, value, r, scratch) != NULL);
}

/* One child of this truth decides. */
static Truth decisive_truth(const Node *node)
{
        return node->kind == NODE_AND ? TRUTH_FALSE : TRUTH_TRUE;
}

static Truth node_eval(const Node *node, Response *r, Arena *scratch);

static Truth children_eval(const Node *node, Response *r, Arena *scratch)
{
        Truth decisive = decisive_truth(node), all = truth_not(decisive);
        for (size_t i = 0; i < node->child_count; i++) {
                Truth truth = node_eval(node->by_cost[i], r, scratch);
                if (truth == decisive)
                        return truth;
                if (truth == TRUTH_UNKNOWN)
                        all = truth;
        }
        return all;
}

/* As deep as the expression is nested: at most 64 levels. */
static Truth node_eval(const Node *node, Response *r, Arena *scratch)
{
        Truth truth = node_is_clause(node) ? clause_eval(node, r, scratch) : children_eval(node, r, scratch);
        return node->is_negated ? truth_not(truth) : truth;
}

Truth expr_eval(const Expr *expr, Response *r, Arena *scratch)
{
        return node_eval(expr->root, r, scratch);
}

static bool clause_is_doubtful(const Node *node, Response *r)
{
        return node->property == PROPERTY_NONE && value_is_unreadable(response_value(r, node->field));
}

/* As node_eval(), but a doubtful clause is unknown. If the node is then unknown, adds the fields of those clauses. */
static Truth node_doubt(const Node *node, Response *r, Arena *scratch, uint64_t *fields)
{
        if (node_is_clause(node) && !clause_is_doubtful(node, r))
                return node_eval(node, r, scratch);
        const Truth decisive = decisive_truth(node);
        Truth all = node_is_clause(node) ? TRUTH_UNKNOWN : truth_not(decisive);
        uint64_t found = node_is_clause(node) ? UINT64_C(1) << node->field : 0;
        for (size_t i = 0; i < node->child_count && all != decisive; i++) {
                const Truth truth = node_doubt(node->by_cost[i], r, scratch, &found);
                all = truth == truth_not(decisive) ? all : truth;
        }
        *fields |= all == TRUTH_UNKNOWN ? found : 0;
        return node->is_negated ? truth_not(all) : all;
}

uint64_t expr_unreadable_fields(const Expr *expr, Response *r, Arena *scratch)
{
        uint64_t fields = 0;
        (void)node_doubt(expr->root, r, scratch, &fields);
        return fields;
}

/* Is there a clause about one of these fields that is known, and that speaks for `truth` of the whole? */
static bool node_speaks(const Node *node, Truth truth, uint64_t fields, Response *r, Arena *scratch)
{
        if (node_is_clause(node))
                return node->kind != NODE_EXISTS && (fields >> node->field & 1) && node_eval(node, r, scratch) == truth;
        for (size_t i = 0; i < node->child_count; i++)
                if (node_speaks(node->children[i], node->is_negated ? truth_not(truth) : truth, fields, r, scratch))
                        return true;
        return false;
}

bool expr_is_denied(const Expr *expr, uint64_t fields, Response *r, Arena *scratch)
{
        return node_speaks(expr->root, TRUTH_FALSE, fields, r, scratch);
}

enum {
        EXPLAINED_CLAUSES_MAX = 3,
        EXPLAINED_BYTES_MAX = 80,
        EXPLAINED_LITERAL_BYTES_MAX = 40
};

typedef struct Explanation {
        Response *r;
        Arena *arena;
        Buffer out;
        size_t clauses;
} Explanation;

/* What the clause saw. What the customer wrote never stands in it: of texts only literals of the expression do. */
static Text explain_value(const Explanation *e, const Node *node, Truth truth)
{
        Value room;
        const Value *value = clause_value(node, e->r, &room);
        const Text name = node->name;
        if (node->property != PROPERTY_NONE)
                return arena_join(e->arena, name, TEXT(" is "), value->type == VALUE_TEXT ? value->text : TEXT("unknown"));
        if (value->type == VALUE_UNKNOWN)
                return arena_join(e->arena, e->r->fields->fields[node->field].name, TEXT(" is "),
                                  text_from(value_why_text(value->why)));
        if (node->kind == NODE_EXISTS)
                return TEXT("it has a value");
        if (node->kind == NODE_MATCHES)
                return truth == TRUTH_UNKNOWN ? TEXT("the search timed out")
                       : truth == TRUTH_TRUE  ? TEXT("it matches")
                                              : TEXT("it does not match");
        if (value->type == VALUE_FLAG)
                return arena_join(e->arena, name, TEXT(" is "), value->flag ? TEXT("yes") : TEXT("no"));
        if (value->type == VALUE_NUMBER)
                return arena_join(e->arena, name, TEXT(" is "), number_written(value->number, e->arena));
        bool is_search = node->kind == NODE_CONTAINS, is_list = value->type == VALUE_LIST;
        const Value *found = match_find(node, value, e->r, e->arena);
        if (found)
                return arena_join(e->arena,
                                  is_search ? TEXT("'")
                                  : is_list ? TEXT("it contains '")
                                            : TEXT("it is '"),
                                  text_clip(e->arena, found->text, EXPLAINED_LITERAL_BYTES_MAX),
                                  is_search ? TEXT("' was found") : TEXT("'"));
        if (is_search)
                return node->literal_count == 1 ? TEXT("not found") : TEXT("none was found");
        if (folded_find(node, value, e->r))
                return TEXT("only the letter case differs");
        return is_list ? TEXT("no item matches") : TEXT("the value differs");
}

/* "nps <= 6 (nps is 2)", "csat <= 2: csat is missing from the record" */
static void explain_clause(Explanation *e, const Node *node, Truth truth)
{
        bool is_unknown = truth == TRUTH_UNKNOWN;
        if (++e->clauses > EXPLAINED_CLAUSES_MAX)
                return;
        if (e->clauses > 1)
                buffer_put_literal(&e->out, "; ");
        buffer_put(&e->out, text_clip(e->arena, node->written, EXPLAINED_BYTES_MAX));
        buffer_put(&e->out, is_unknown ? TEXT(": ") : TEXT(" ("));
        buffer_put(&e->out, explain_value(e, node, truth));
        if (!is_unknown)
                buffer_put_char(&e->out, ')');
}

/* One child decided, the first of its kind as written; or all of them together did. */
static void explain_node(Explanation *e, const Node *node, Truth truth)
{
        if (node->is_negated)
                truth = truth_not(truth);
        if (node_is_clause(node))
                explain_clause(e, node, truth);
        bool by_all = truth != decisive_truth(node) && truth != TRUTH_UNKNOWN;
        /* No derived field is computed only to be explained. */
        const Node *const *children = by_all || node->cost < COST_DERIVED ? node->children : node->by_cost;
        for (size_t i = 0; i < node->child_count; i++) {
                if (node_eval(children[i], e->r, e->arena) != truth)
                        continue;
                explain_node(e, children[i], truth);
                if (!by_all)
                        return;
        }
}

Text expr_explain(const Expr *expr, Response *r, Arena *arena)
{
        Explanation e = { .r = r, .arena = arena, .out = buffer_in(arena) };
        explain_node(&e, expr->root, node_eval(expr->root, r, arena));
        if (e.clauses > EXPLAINED_CLAUSES_MAX)
                buffer_putf(&e.out, "; and %zu more", e.clauses - EXPLAINED_CLAUSES_MAX);
        return buffer_text(&e.out);
}

/* Of the first derived clause that helped to give the node this truth. */
static size_t node_words(const Node *node, bool is_true, Response *r, Arena *arena, Text *ret)
{
        if (node->cost < COST_DERIVED || node_eval(node, r, arena) != truth_of(is_true))
                return 0;
        if (node_is_clause(node))
                return derived_words(node, is_true != node->is_negated, r, arena, ret);
        size_t count = 0;
        for (size_t i = 0; i < node->child_count && count == 0; i++)
                count = node_words(node->children[i], is_true != node->is_negated, r, arena, ret);
        return count;
}

Text expr_match(const Expr *expr, Text text, Arena *scratch)
{
        Text match = TEXT_NONE;
        if (expr->root->kind == NODE_MATCHES)
                (void)regex_find(expr->root->regex, text, scratch, &match);
        return match;
}

TextList expr_words(const Expr *expr, Response *r, Arena *arena)
{
        if (expr->root->cost < COST_DERIVED)
                return (TextList){ 0 };
        Text *words = arena_array(arena, Text, MODEL_WORDS_MAX);
        return (TextList){ words, node_words(expr->root, true, r, arena, words) };
}
