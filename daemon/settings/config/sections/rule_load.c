/* Rules: conditions over fields, and what follows. */
#include "config/loader.h"

#include "config/condition_check.h"
#include "text/fold.h"

const char *loader_mapped_text(const Loader *l)
{
        Buffer b = buffer_in(l->scratch);
        for (size_t i = 0; i < l->config->fields.count; i++)
                if (l->mapped_fields & UINT64_C(1) << i)
                        buffer_putf(&b, "%s" TEXT_F, b.len > 0 ? ", " : "; the mapped fields are ",
                                    TEXT_ARG(l->config->fields.fields[i].name));
        return buffer_text(&b).data;
}

bool loader_fields_are_mapped(Loader *l, const Setting *where, uint64_t reads)
{
        uint64_t missing = reads & ~(l->mapped_fields | l->unsure_fields);
        if (l->is_incomplete[SECTION_SOURCE])
                return true;
        for (size_t i = 0; i < l->config->fields.count; i++)
                if (missing & UINT64_C(1) << i)
                        setting_error(l, where,
                                      "field %s in \"" TEXT_F "\" is not mapped by any source%s",
                                      quoted(l, l->config->fields.fields[i].name), TEXT_ARG(where->name),
                                      loader_mapped_text(l));
        return missing == 0;
}

/* Of "source" and "severity", unless a mapped field has that name: a misspelt value would never match. */
static void property_check(Loader *l, const Setting *where, const Expr *expr, const char *property, TextList known)
{
        FieldId field;
        if (field_find(&l->config->fields, text_from(property), &field))
                return;
        const TextList used = expr_texts(expr, property, l->scratch);
        for (const Text *text = used.texts; text && text < used.texts + used.count; text++) {
                Buffer names = buffer_in(l->scratch);
                size_t i = 0;
                for (; i < known.count && !text_fold_equal(l->scratch, known.texts[i], *text); i++)
                        buffer_putf(&names, "%s%s", i > 0 ? ", " : "", quoted(l, known.texts[i]));
                if (i == known.count)
                        setting_error(l, where, "unknown %s %s; use one of %s", property, quoted(l, *text), buffer_text(&names).data);
        }
}

static void properties_check(Loader *l, const Setting *where, const Expr *expr)
{
        const size_t count = l->config->source_count;
        Text severities[SEVERITY_MAX], *sources = arena_array(l->scratch, Text, count + 1);
        for (Severity s = 0; s < SEVERITY_MAX; s++)
                severities[s] = text_from(severity_text(s));
        for (size_t i = 0; i <= count; i++)
                sources[i] = i < count ? l->config->sources[i].name : SOURCE_MANUAL.name;
        property_check(l, where, expr, "severity", (TextList){ severities, SEVERITY_MAX });
        if (!l->is_incomplete[SECTION_SOURCE])
                property_check(l, where, expr, "source", (TextList){ sources, count + 1 });
}

static Expr *expression_compile(Loader *l, const Setting *setting, unsigned flags)
{
        Expr *expr;
        TextFault fault;
        if (expr_compile(l->arena, setting->text, &l->config->fields, flags | EXPR_IGNORES_CASE, &expr, &fault) < 0) {
                const bool is_unknown = text_starts(fault.message, TEXT("unknown field"));
                const bool lists_fields = is_unknown && !text_ends(fault.message, TEXT("?"));
                /* Where a source or a model could not be read, its fields are unknown for that reason. */
                if (!(l->is_incomplete[SECTION_SOURCE] || l->has_unusable_model) || !is_unknown)
                        setting_error(l, setting, TEXT_F "%s%s", TEXT_ARG(fault.message),
                                      lists_fields ? loader_mapped_text(l) : "",
                                      report_caret(l->scratch, setting->text, fault.offset));
                return NULL;
        }
        properties_check(l, setting, expr);
        return loader_fields_are_mapped(l, setting, expr_reads(expr)) ? expr : NULL;
}

Expr *loader_expression(Loader *l, const Setting *setting, const Source *only)
{
        Expr *expr = expression_compile(l, setting, 0);
        if (expr)
                condition_warn_if_always_true(l, setting, expr, only);
        return expr;
}

/* ---- what the scales allow -------------------------------------------------------------------------------------- */

const char *loader_scales_text(const Loader *l, const FieldRange ranges[static FIELDS_MAX], uint64_t reads)
{
        Buffer b = buffer_in(l->scratch);
        for (size_t i = 0; i < l->config->fields.count; i++)
                if ((reads & UINT64_C(1) << i) && ranges[i].is_known)
                        buffer_putf(&b, "%s" TEXT_F " ranges from %g to %g", b.len > 0 ? ", " : "; ",
                                    TEXT_ARG(l->config->fields.fields[i].name), ranges[i].min, ranges[i].max);
        return buffer_text(&b).data;
}

static void check_scales(Loader *l, const Setting *when, const Expr *expr)
{
        OffScale off;
        if (l->is_incomplete[SECTION_SOURCE] || l->unsure_fields & expr_reads(expr))
                return;
        if (expr_is_off_scale(expr, l->ranges, &off)) {
                /* At the beginning if the clause was written with other spaces. */
                const char *found = memmem(when->text.data, when->text.len, off.clause.data, off.clause.len);
                setting_error(l, when, "threshold %g is outside the scale of %g to %g%s", off.number, l->ranges[off.field].min,
                              l->ranges[off.field].max,
                              report_caret(l->scratch, when->text, found ? (size_t)(found - when->text.data) : 0));
        } else if (!expr_can_match(expr, l->ranges)) {
                setting_error(l, when, "this condition can never match%s%s", loader_scales_text(l, l->ranges, expr_reads(expr)),
                              report_caret(l->scratch, when->text, 0));
        } else {
                condition_warn_if_always_true(l, when, expr, NULL);
        }
}

Expr *loader_condition(Loader *l, const Setting *group, unsigned flags)
{
        const Setting *when = setting_get(group, "when");
        Expr *expr = when ? expression_compile(l, when, flags) : NULL;
        if (expr)
                check_scales(l, when, expr);
        return expr;
}

/* ---- rules ------------------------------------------------------------------------------------------------------ */

static const Policy *rule_policy(const Loader *l, const Setting *group)
{
        const Setting *setting = setting_child(group, "policy");
        const Policy *policy = config_policy(l->config, setting_text(group, "policy"));
        if (!setting)
                policy = l->config->policy_count == 1 ? &l->config->policies[0] : config_policy(l->config, TEXT("default"));
        if (policy || l->is_incomplete[SECTION_POLICY] || (setting && setting->is_bad))
                return policy;
        if (setting)
                setting_error(l, setting, "unknown policy %s%s", quoted(l, setting->text),
                              loader_nearest(l, SECTION_POLICY, setting->text));
        else
                setting_error(l, group, "key \"policy\" is missing; it is required because none of the %zu policies is named \"default\"",
                              l->config->policy_count);
        return NULL;
}

static void rule_read(Loader *l, const Setting *group, Rule *ret)
{
        Rule rule = {
                .name = setting_text(group, "name"),
                .when_text = setting_text(group, "when"),
                .then = THEN_CALL,
                .severity = SEVERITY_NORMAL,
                .overrides = setting_flag(group, "overrides"),
        };
        (void)rule_then_parse(setting_text(group, "then"), &rule.then); /* else it was complained of */
        rule.when = loader_condition(l, group, rule.then == THEN_CALL || rule.then == THEN_REVIEW ? EXPR_MISSING_TEXT_IS_EMPTY : 0);
        (void)severity_parse(setting_text(group, "severity"), &rule.severity);
        if (rule.then == THEN_CALL ? setting_get(group, "then") : setting_get(group, "policy"))
                rule.policy = rule_policy(l, group);
        *ret = rule;
}

/* Could this rule ask for a call of somebody who gave this score? */
static bool rule_calls(const Rule *rule, FieldId score, double given, FieldRange *ranges)
{
        ranges[score] = (FieldRange){ true, given, given };
        return rule->when && rule->then == THEN_CALL && expr_reads(rule->when) >> score & 1 &&
               expr_can_match(rule->when, ranges);
}

/* The one score whose direction is known: 0 would never recommend, 10 would. A comparison that was turned round calls
 * the happy ones, and nobody else. */
static void check_promoters(Loader *l)
{
        FieldId nps;
        FieldRange ranges[FIELDS_MAX];
        const Setting *happy = NULL;
        memcpy(ranges, l->ranges, sizeof(ranges));
        if (l->is_incomplete[SECTION_SOURCE] || !field_find(&l->config->fields, TEXT("nps"), &nps) ||
            !ranges[nps].is_known)
                return;
        const FieldRange scale = ranges[nps];
        const Rule *rule = l->config->rules.rules;
        for (const Setting *group = NULL; (group = loader_next(l, SECTION_RULE, group)); rule++) {
                if (rule_calls(rule, nps, scale.min, ranges))
                        return;
                if (rule_calls(rule, nps, scale.max, ranges))
                        happy = setting_get(group, "when");
        }
        if (happy)
                setting_warning(l, happy,
                                "this rule flags a score of %g, but no rule flags %g; dissatisfied customers give low nps scores",
                                scale.max, scale.min);
}

/* Adds the review rule that `init` writes, so that a comment without a score reaches somebody. */
static void default_review_add(Loader *l)
{
        const Text condition = TEXT("exists comment");
        Expr *when;
        TextFault fault;
        const int r = expr_compile(l->arena, condition, &l->config->fields, 0, &when, &fault);
        must(r >= 0); /* The field is built in. */

        Rule *rule = arena_new_of(l->arena, Rule);
        *rule = (Rule){ .name = TEXT("no-score"),
                        .when_text = condition,
                        .when = when,
                        .then = THEN_REVIEW,
                        .severity = SEVERITY_NORMAL,
                        .policy = config_policy_of_severity(l->config, SEVERITY_NORMAL) };
        l->config->rules.default_review = rule;
        l->config->rules.has_review = true;
}

void load_rules(Loader *l)
{
        Rule *rules = arena_array(l->arena, Rule, setting_count(l->tree->sections[SECTION_RULE]) + 1);
        l->config->rules.rules = rules;
        for (size_t i = 0; i < l->config->fields.count; i++)
                if (l->config->fields.fields[i].has_scale)
                        l->config->rules.scaled_fields |= UINT64_C(1) << i;
        for (const Setting *group = NULL; (group = loader_next(l, SECTION_RULE, group));) {
                if (l->config->rules.count == RULES_MAX)
                        setting_error(l, group, "too many rules (limit: %d)", RULES_MAX);
                rule_read(l, group, &rules[l->config->rules.count++]);
        }
        for (Rule *rule = rules; rule < rules + l->config->rules.count; rule++) {
                l->config->rules.has_review |= rule->then == THEN_REVIEW;
                if (rule->then == THEN_REVIEW && !rule->policy)
                        rule->policy = config_policy_of_severity(l->config, rule->severity);
        }
        if (!l->config->rules.has_review && (l->mapped_fields >> FIELD_COMMENT & 1))
                default_review_add(l);
        check_promoters(l);
}
