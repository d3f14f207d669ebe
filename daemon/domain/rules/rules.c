#include "rules/rules.h"

#include "text/phrase.h"

static const char *const severity_texts[SEVERITY_MAX] = {
        [SEVERITY_LOW] = PHRASE("low"),
        [SEVERITY_NORMAL] = PHRASE("normal"),
        [SEVERITY_HIGH] = PHRASE("high"),
        [SEVERITY_CRITICAL] = PHRASE("critical"),
};
DEFINE_TEXT(Severity, severity)
DEFINE_PARSE(Severity, severity)

static const char *const rule_then_texts[THEN_MAX] = {
        [THEN_CALL] = "call",
        [THEN_THANK] = "thank",
        [THEN_NOTE] = "note",
        [THEN_REVIEW] = "review",
};
DEFINE_PARSE(RuleThen, rule_then)

static const char *const verdict_kind_texts[VERDICT_MAX] = {
        [VERDICT_SATISFIED] = "satisfied",
        [VERDICT_CALL] = "call",
        [VERDICT_THANK] = "thank",
        [VERDICT_NOTE] = "note",
        [VERDICT_UNJUDGEABLE] = "cannot be judged",
};
DEFINE_TEXT(VerdictKind, verdict_kind)

/* Higher decides: what overrides, then calls by severity, then thanks, then notes. */
static int rule_rank(const Rule *rule)
{
        int rank = rule->then == THEN_CALL ? 2 + (int)rule->severity : rule->then == THEN_THANK ? 1 : 0;
        return rank + (rule->overrides ? 2 + SEVERITY_MAX : 0);
}

static bool some_is_known(Response *r, uint64_t fields)
{
        for (; fields; fields &= fields - 1)
                if (response_value(r, (FieldId)__builtin_ctzll(fields))->type != VALUE_UNKNOWN)
                        return true;
        return false;
}

/* Of an answer for which no rule is true. "value >= 250000 and nps <= 6" is no for a small account, but without its
 * score that says nothing of the customer. */
static bool is_judged(const RuleSet *rules, const Verdict *verdict, Response *r, Arena *scratch)
{
        bool reads_scores = false;
        for (size_t i = 0; i < rules->count; i++) {
                const Expr *when = rules->rules[i].when;
                uint64_t scores = rules->rules[i].then == THEN_REVIEW ? 0 : expr_reads(when) & rules->scaled_fields;
                if (scores && (verdict->truths[i] == TRUTH_UNKNOWN ? expr_is_denied(when, scores, r, scratch)
                                                                   : some_is_known(r, scores)))
                        return true;
                reads_scores |= scores != 0;
        }
        return !reads_scores;
}

/* Of the rules that decided or could have decided instead, as far as a call depends on them. */
static uint64_t unreadable_fields(const RuleSet *rules, const Verdict *verdict, Response *r, Arena *scratch)
{
        const Rule *decided = verdict->rule;
        uint64_t of_calls = 0, of_exclusions = 0;
        bool may_call = false;
        for (size_t i = 0; i < rules->count; i++) {
                const Rule *rule = &rules->rules[i];
                may_call |= rule->then == THEN_CALL && verdict->truths[i] == TRUTH_TRUE;
                if (decided && rule_rank(rule) + (rule <= decided) <= rule_rank(decided))
                        continue;
                if (rule->then == THEN_CALL)
                        of_calls |= expr_unreadable_fields(rule->when, r, scratch);
                else if (rule->overrides)
                        of_exclusions |= expr_unreadable_fields(rule->when, r, scratch);
        }
        return of_calls | (may_call ? of_exclusions : 0);
}

/* An exclusion that depends on an unreadable value, as "not exists value" does, must not suppress a call. */
static Truth rule_eval(const Rule *rule, Response *r, Arena *scratch)
{
        const Truth truth = rule->then == THEN_REVIEW ? TRUTH_FALSE : expr_eval(rule->when, r, scratch);
        const bool excludes = truth == TRUTH_TRUE && rule->overrides && rule->then != THEN_CALL;
        return excludes && r->has_doubt && expr_unreadable_fields(rule->when, r, scratch) != 0 ? TRUTH_UNKNOWN : truth;
}

static void classify(const RuleSet *rules, Response *r, Arena *scratch, Verdict *ret)
{
        const Rule *decided = NULL;
        must(rules->count <= RULES_MAX);
        for (size_t i = 0; i < rules->count; i++) {
                const Rule *rule = &rules->rules[i];
                Truth truth = rule_eval(rule, r, scratch);
                ret->truths[i] = (uint8_t)truth;
                if (truth == TRUTH_TRUE && (!decided || rule_rank(rule) > rule_rank(decided)))
                        decided = rule;
        }
        ret->rule = decided;
        bool is_final = decided && (decided->then == THEN_CALL || decided->overrides);
        ret->unreadable_fields = r->has_doubt ? unreadable_fields(rules, ret, r, scratch) : 0;
        if (!is_final && ret->unreadable_fields != 0) {
                ret->rule = NULL;
                ret->kind = VERDICT_UNJUDGEABLE;
                return;
        }
        if (decided)
                ret->kind = decided->then == THEN_CALL    ? VERDICT_CALL
                            : decided->then == THEN_THANK ? VERDICT_THANK
                                                          : VERDICT_NOTE;
        else
                ret->kind = is_judged(rules, ret, r, scratch) ? VERDICT_SATISFIED : VERDICT_UNJUDGEABLE;
}

void rules_judge(const RuleSet *rules, Response *r, Arena *scratch, Verdict *ret)
{
        classify(rules, r, scratch, ret);
        for (size_t i = 0; ret->kind == VERDICT_UNJUDGEABLE && i < rules->count; i++) {
                const Rule *rule = &rules->rules[i];
                if (rule->then != THEN_REVIEW)
                        continue;
                ret->truths[i] = (uint8_t)expr_eval(rule->when, r, scratch);
                ret->unreadable_fields |= r->has_doubt ? expr_unreadable_fields(rule->when, r, scratch) : 0;
                if (ret->truths[i] == TRUTH_TRUE && (!ret->rule || rule->severity > ret->rule->severity))
                        ret->rule = rule;
        }
        const Rule *fallback = ret->kind == VERDICT_UNJUDGEABLE ? rules->default_review : NULL;
        if (fallback && expr_eval(fallback->when, r, scratch) == TRUTH_TRUE)
                ret->rule = fallback;
}

Text rules_explain_near_miss(const RuleSet *rules, const Verdict *verdict, Response *r, Arena *arena)
{
        if (verdict->unreadable_fields != 0) {
                const FieldId field = (FieldId)__builtin_ctzll(verdict->unreadable_fields);
                return arena_textf(arena, "a rule needs " TEXT_F ", which is " TEXT_F "; %s",
                                   TEXT_ARG(r->fields->fields[field].name),
                                   TEXT_ARG(response_explain_unknown(r, field, arena)), response_remedy(r, field));
        }
        for (size_t i = 0; i < rules->count && !(verdict->rule && verdict->rule->overrides); i++) {
                const Rule *rule = &rules->rules[i];
                const uint64_t scores = expr_reads(rule->when) & rules->scaled_fields;
                const bool is_undecided = verdict->truths[i] == TRUTH_UNKNOWN && some_is_known(r, scores) &&
                                          !expr_is_denied(rule->when, scores, r, arena);
                if (rule->then == THEN_CALL && is_undecided)
                        return arena_join(arena, TEXT("rule \""), rule->name, TEXT("\" cannot be decided at "),
                                          expr_explain(rule->when, r, arena));
        }
        return TEXT_NONE;
}

TextList rules_words(const RuleSet *rules, const Response *r, Arena *arena)
{
        Response copy = *r; /* its own arena may be gone, or belong to another thread */
        copy.arena = arena;
        copy.folded = NULL;
        TextList found = { 0 };
        for (const Rule *rule = rules->rules, *best = NULL; rule < rules->rules + rules->count; rule++) {
                if (rule->then != THEN_CALL || (best && rule_rank(rule) <= rule_rank(best)))
                        continue;
                const TextList words = expr_words(rule->when, &copy, arena);
                if (words.count > 0) {
                        found = words;
                        best = rule;
                }
        }
        return found;
}

void rules_write_words(TextList words, JsonWriter *w)
{
        if (words.count == 0)
                return;
        json_field_open(w, "words", '[');
        for (size_t i = 0; i < words.count; i++)
                json_put_text(w, words.texts[i]);
        json_close(w, ']');
}

void rules_write_trail(const RuleSet *rules, const Verdict *verdict, Response *r, Arena *scratch, JsonWriter *w)
{
        json_open(w, '[');
        for (size_t i = 0; i < rules->count; i++) {
                const Rule *rule = &rules->rules[i];
                json_open(w, '{');
                json_field_text(w, "rule", rule->name);
                json_field_text(w, "result", text_from(truth_text((Truth)verdict->truths[i])));
                json_field_text(w, "clause",
                                rule->then == THEN_REVIEW && verdict->kind != VERDICT_UNJUDGEABLE
                                        ? TEXT("only for unclassified responses")
                                        : expr_explain(rule->when, r, scratch));
                json_field_bool(w, "decided", rule == verdict->rule);
                if (verdict->truths[i] == TRUTH_TRUE)
                        rules_write_words(expr_words(rule->when, r, scratch), w);
                json_close(w, '}');
        }
        if (verdict->rule && verdict->rule == rules->default_review)
                json_object(w, J_TEXT("rule", verdict->rule->name), J_WORD("result", truth_text(TRUTH_TRUE)),
                            J_TEXT("clause", expr_explain(verdict->rule->when, r, scratch)), J_BOOL("decided", true));
        json_close(w, ']');
}

Text rules_trail_json(const RuleSet *rules, const Verdict *verdict, Response *r, Arena *scratch, Arena *memory)
{
        Buffer b = buffer_in(memory);
        JsonWriter w = json_writer(&b);
        rules_write_trail(rules, verdict, r, scratch, &w);
        return buffer_text(&b);
}
