/* expr_derived.c - fields that are computed from a text when a clause needs them: a model's probabilities, and
 * threatens_to_leave. They are not stored and have no FieldId of their own; their clause uses the FieldId of the
 * text.
 * The properties `source` and `severity` are handled here too, and depend on no field. */
#include "expr_scan.h"
#include "text/grapheme.h"
#include "text/mask.h"

enum {
        THREAT_CHARACTERS = 100
};

/* ---- parsing ---- */

static Text label_field_names_text(const NamedModel *named, Arena *arena)
{
        Buffer b = buffer_in(arena);
        for (size_t i = 0; i < named->model.label_count; i++) {
                buffer_put(&b, i > 0 ? TEXT(", ") : TEXT_NONE);
                buffer_put(&b, expr_label_field(named->name, named->model.labels[i], arena));
        }
        return buffer_text(&b);
}

Text expr_label_field(Text model, Text label, Arena *arena)
{
        Buffer b = buffer_in(arena);
        const bool is_plain = text_is_word(label, "_-");
        buffer_putf(&b, TEXT_F ".%s", TEXT_ARG(model), is_plain ? "" : "'");
        for (size_t i = 0; i < label.len; i++)
                buffer_put(&b, label.data[i] == '\'' ? TEXT("''") : (Text){ label.data + i, 1 });
        buffer_put(&b, is_plain ? TEXT_NONE : TEXT("'"));
        return buffer_text(&b);
}

bool derived_parse(Parser *p, Node *node)
{
        node->model = field_model_find(p->fields, p->token.value);
        if (node->model) {
                const Text label = scan_label(p);
                node->field = node->model->field;
                node->type = FIELD_TYPE_NUMBER;
                if (!label.data || !model_label_find(&node->model->model, label, p->arena, &node->label))
                        scan_fault(p, p->token.start, TEXT_F " is not a label of the model; use one of " TEXT_F,
                                   TEXT_ARG(token_found(p)), TEXT_ARG(label_field_names_text(node->model, p->arena)));
        } else if (text_is(p->token.value, THREAT_FIELD)) {
                node->threats = threat_finder_new(p->arena);
                node->field = FIELD_COMMENT;
                node->type = FIELD_TYPE_FLAG;
        } else if (text_is(p->token.value, "source")) {
                node->property = PROPERTY_SOURCE;
        } else if (text_is(p->token.value, "severity") && (p->flags & EXPR_HAS_SEVERITY)) {
                node->property = PROPERTY_SEVERITY;
        }
        if (node_is_derived(node))
                node->name = (Text){ p->source.data + p->token.start, p->token.end - p->token.start };
        return node_is_derived(node);
}

/* ---- evaluation ---- */

static const double *probabilities_predict_cached(const NamedModel *named, Response *r, Text text)
{
        const double *known = response_recall(r, named);
        if (known)
                return known;
        double *probabilities = arena_array(r->arena, double, named->model.label_count);
        if (!model_predict(&named->model, text, r->arena, probabilities))
                return NULL;
        response_remember(r, named, probabilities);
        return probabilities;
}

static Text threat_find_cached(const ThreatFinder *finder, Response *r, Text text)
{
        const Text *known = response_recall(r, finder);
        if (known)
                return *known;
        Text *sentence = arena_new_of(r->arena, Text);
        *sentence = threat_find(finder, text, r->arena);
        response_remember(r, finder, sentence);
        return *sentence;
}

static Value property_value(Property property, const Response *r)
{
        if (property == PROPERTY_SEVERITY)
                return (Value){ .type = VALUE_TEXT, .text = text_from(r->severity) };
        return r->source ? (Value){ .type = VALUE_TEXT, .text = r->source->name } : (Value){ .type = VALUE_UNKNOWN };
}

Value derived_value(const Node *node, Response *r)
{
        if (node->property != PROPERTY_NONE)
                return property_value(node->property, r);
        const Value *source = response_value(r, node->field), empty = { .type = VALUE_UNKNOWN, .why = WHY_NULL };
        if (source->type != VALUE_TEXT)
                return node->missing_is_empty ? (Value){ .type = VALUE_FLAG, .flag = false } : *source;
        if (text_is(source->text, WORDS_ERASED))
                return empty;
        if (node->threats)
                return (Value){ .type = VALUE_FLAG,
                                .flag = threat_find_cached(node->threats, r, source->text).data != NULL };
        const double *probabilities = probabilities_predict_cached(node->model, r, source->text);
        return probabilities ? (Value){ .type = VALUE_NUMBER, .number = probability_round(probabilities[node->label]) }
                             : empty;
}

size_t derived_words(const Node *node, bool is_true, Response *r, Arena *arena, Text ret[static MODEL_WORDS_MAX])
{
        const Text text = response_text(r, node->field);
        if (node->kind != NODE_COMPARED)
                return 0;
        if (node->threats) {
                ret[0] = grapheme_excerpt(arena, threat_find_cached(node->threats, r, text), THREAT_CHARACTERS);
                return ret[0].len > 0;
        }
        const bool is_low = ((node->comparisons & COMPARE_LESS) != 0) == is_true;
        return model_heaviest_words(&node->model->model, text, node->label, is_low, arena, ret);
}

uint64_t expr_model_checksum(const Expr *expr)
{
        uint64_t sum = 0;
        for (const Node *clause = expr->clauses; clause; clause = clause->next)
                sum += clause->model ? clause->model->model.checksum : 0;
        return sum;
}
