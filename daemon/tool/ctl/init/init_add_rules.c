#include "init_add_rules.h"

#include <math.h>

#include "config/loader.h"
#include "rules/threat.h"

enum {
        SCALE_STEPS_MAX = 100 /* A longer scale is tried in larger steps. */
};

/* ---- Trying the rules ---- */

/* The source's score, as x->answers.rule names it: "nps <= 6". */
typedef struct PlannedScore {
        Text name;
        const FieldPlace *place;
        double threshold;
} PlannedScore;

static PlannedScore planned_score(const InitRun *x)
{
        PlannedScore score;
        FieldId field;
        Text rest = x->answers.rule;
        must(text_split(&rest, ' ', &score.name));
        must(text_scan(&rest, "<= "));
        must(text_number(rest, &score.threshold));
        must(field_find(&x->config->fields, score.name, &field));
        score.place = x->loaded->place_of[field];
        return score;
}

/* An invented response. It has the other fields only if its source maps them. */
typedef struct TrialResponse {
        double score;        /* NAN: none */
        const char *comment; /* NULL: none */
        bool allows_contact;
} TrialResponse;

/* Returns the rule that opens a case for the response, or NULL. */
static const Rule *flagging_rule_find_in(const InitRun *x, const Source *source, TrialResponse trial)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        Buffer b = buffer_in(scratch);
        JsonWriter w = json_writer(&b);
        json_open(&w, '{');
        if (!isnan(trial.score)) {
                json_key_text(&w, planned_score(x).name);
                json_put_number(&w, trial.score);
        }
        if (trial.comment && source->place_of[FIELD_COMMENT])
                json_field_text(&w, "comment", text_from(trial.comment));
        if (trial.allows_contact && source->place_of[FIELD_CONTACT_ME])
                json_field_bool(&w, "contact_me", true);
        json_close(&w, '}');

        const JsonValue *fields;
        Response r;
        Verdict verdict;
        must(json_read(scratch, buffer_text(&b), SAMPLE_LIMITS, &fields) == JSON_FAULT_NONE);
        response_read_fields(fields, &x->config->fields, scratch, &r);
        r.source = source;
        rules_judge(&x->config->rules, &r, scratch, &verdict);
        return verdict.kind == VERDICT_CALL ? verdict.rule : NULL;
}

static const Rule *flagging_rule_find(const InitRun *x, TrialResponse trial)
{
        return flagging_rule_find_in(x, x->loaded, trial);
}

/* Returns whether such a response opens a case in another source, but not in the new one. */
static bool is_flagged_only_elsewhere(const InitRun *x, TrialResponse trial)
{
        bool is_flagged = false;
        for (size_t i = 0; i < x->config->source_count; i++)
                is_flagged |= flagging_rule_find_in(x, &x->config->sources[i], trial) != NULL;
        return is_flagged && !flagging_rule_find(x, trial);
}

/* What the rules make of each score of the scale. */
typedef struct ScaleCoverage {
        bool misses_complaints;
        const Rule *complaint_rule; /* The rule that flags the threshold itself; may be NULL. */
        const Rule *excess_rule;    /* A rule that flags a score above the threshold; NULL if none does. */
} ScaleCoverage;

static ScaleCoverage scale_try(const InitRun *x)
{
        const PlannedScore score = planned_score(x);
        const double range = score.place->scale_max - score.place->scale_min;
        const int steps = (int)MIN_OF(ceil(range), (double)SCALE_STEPS_MAX);
        ScaleCoverage coverage = { .complaint_rule = flagging_rule_find(x, (TrialResponse){ score.threshold }) };
        coverage.misses_complaints = !coverage.complaint_rule;
        for (int i = 0; i <= steps; i++) {
                const double value = score.place->scale_min + range * i / steps;
                const Rule *rule = flagging_rule_find(x, (TrialResponse){ value });
                if (value <= score.threshold)
                        coverage.misses_complaints |= !rule;
                else if (rule && expr_reads(rule->when) & x->config->rules.scaled_fields)
                        coverage.excess_rule = rule;
        }
        return coverage;
}

/* ---- The score's field ---- */

static bool other_source_has_other_scale(const Config *before, const FieldPlace *place)
{
        for (const Source *s = before->sources; s < before->sources + before->source_count; s++) {
                const FieldPlace *other = s->place_of[place->field];
                if (other && (other->scale_min != place->scale_min || other->scale_max != place->scale_max))
                        return true;
        }
        return false;
}

/* Renames "csat" to "site_visit_csat" for the source "site-visit". */
static bool score_rename(InitRun *x)
{
        const Text old = planned_score(x).name, source = x->answers.source_name;
        Buffer b = buffer_in(x->q->arena);
        for (size_t i = 0; i < source.len; i++)
                buffer_put_char(&b, source.data[i] == '-' ? '_' : char_lower(source.data[i]));
        buffer_putf(&b, "_" TEXT_F, TEXT_ARG(old));
        x->source.score_name = buffer_text(&b);
        x->answers.rule = arena_join(x->q->arena, x->source.score_name, text_from_offset(x->answers.rule, old.len));
        return init_config_refresh(x);
}

/* ---- New rules ---- */

/* If the other sources have comments and no rule looks for threats in them, somebody has decided against it. */
static bool needs_threat_rule(const InitRun *x, const Config *before)
{
        bool is_wanted = !config_maps_field(before, FIELD_COMMENT);
        for (const Rule *rule = before->rules.rules; rule < before->rules.rules + before->rules.count; rule++)
                is_wanted |=
                        memmem(rule->when_text.data, rule->when_text.len, THREAT_FIELD, strlen(THREAT_FIELD)) != NULL;
        const TrialResponse threat = { init_threat_score_max(planned_score(x).place), "We will cancel our contract." };
        return x->answers.threat_rule.data && is_wanted && !flagging_rule_find(x, threat);
}

static void rule_put(Buffer *b, const InitRun *x, const char *name, Text condition, Severity severity)
{
        const char *source = x->answers.source_name.data;
        const Text when = arena_textf(b->arena, "source = '%s' and %s", source, condition.data);
        buffer_putf(b, "%s  { name = \"%s-%s\"; when = %s;\n    %spolicy = %s; }", b->len > 0 ? ",\n" : "", source,
                    name, conf_quote(b->arena, when), severity == SEVERITY_HIGH ? "severity = \"high\"; " : "",
                    conf_quote(b->arena, config_policy_of_severity(x->config, severity)->name));
}

bool init_add_rules_plan(InitRun *x, const Config *before)
{
        InitAnswers *a = &x->answers;
        if (!init_config_refresh(x))
                return false;
        if (scale_try(x).excess_rule && other_source_has_other_scale(before, planned_score(x).place) &&
            !score_rename(x))
                return false;

        Buffer rules = buffer_in(x->q->arena);
        /* A rule that flags too much is likely to be narrowed, so the source must not depend on it. */
        const ScaleCoverage coverage = scale_try(x);
        if (coverage.misses_complaints || coverage.excess_rule)
                rule_put(&rules, x, "dissatisfied", a->rule, SEVERITY_NORMAL);
        if (needs_threat_rule(x, before))
                rule_put(&rules, x, "says-is-leaving", a->threat_rule, SEVERITY_HIGH);
        const TrialResponse wish = { NAN, .allows_contact = true }, comment = { NAN, "It is the second visit." };
        if (a->wish_rule.data && (!config_maps_field(before, FIELD_CONTACT_ME) || is_flagged_only_elsewhere(x, wish)))
                rule_put(&rules, x, "wants-a-call", a->wish_rule, SEVERITY_NORMAL);
        if (x->loaded->place_of[FIELD_COMMENT] && is_flagged_only_elsewhere(x, comment))
                rule_put(&rules, x, "no-score",
                         arena_join(x->q->arena, TEXT(INIT_COMMENT_WITHOUT), planned_score(x).name), SEVERITY_NORMAL);
        if (rules.len == 0)
                return true;

        if (field_find(&x->config->fields, TEXT("source"), &(FieldId){ 0 }))
                return request_fail(
                        x->q, ERROR_CONFIG,
                        "a field named \"source\" is mapped, so a rule cannot be limited to the new source; "
                        "rename that field, or add the survey by hand");
        a->rules_text = arena_textf(x->q->arena,
                                    "# Which responses of the source \"%s\" open a case. All other rules apply to them "
                                    "too.\nrules = (\n%s\n);\n",
                                    a->source_name.data, buffer_text(&rules).data);
        return init_config_refresh(x);
}

/* ---- Explanations ---- */

/* Returns `"dissatisfied" (closedloopd.conf:31)`. */
static const char *rule_citation(const InitRun *x, const Rule *rule)
{
        const Setting *group = x->config->tree->sections[SECTION_RULE]->first;
        while (!text_equal(setting_text(group, "name"), rule->name))
                group = group->next;
        return arena_textf(x->q->arena, "%s (" TEXT_F ":%u)", report_quote(x->q->arena, rule->name),
                           TEXT_ARG(group->file), group->line)
                .data;
}

static void excess_warn(InitRun *x, const Rule *rule, const char *whom)
{
        buffer_putf(&x->preview.warnings,
                    "the rule %s also flags %s of this source. To prevent that, change its condition to "
                    "\"source != '%s' and (" TEXT_F ")\"\n",
                    rule_citation(x, rule), whom, x->answers.source_name.data, TEXT_ARG(rule->when_text));
}

void init_add_rules_explain(InitRun *x)
{
        const PlannedScore score = planned_score(x);
        const ScaleCoverage coverage = scale_try(x);
        if (x->source.score_name.data)
                fprintf(x->prompt.out,
                        "The score is mapped as %s, because a rule for another survey's scale would flag satisfied\n"
                        "customers. Only the fields nps, csat and ces count in closedloopctl scores.\n",
                        x->source.score_name.data);
        if (coverage.misses_complaints)
                buffer_putf(&x->preview.warnings,
                            "a rule with overrides = true may keep this source's complaints from opening cases. Check "
                            "a record with closedloopctl map test\n");
        else
                fprintf(x->prompt.out, "The rule %s flags this source's complaints.\n",
                        rule_citation(x, coverage.complaint_rule));

        /* A rule such as "exists comment and not exists nps" takes every response of another survey for unscored. */
        const Rule *flags_best = flagging_rule_find(x, (TrialResponse){ score.place->scale_max, "Thank you.", true });
        if (coverage.excess_rule)
                excess_warn(x, coverage.excess_rule, "scores above the threshold");
        else if (flags_best && expr_reads(flags_best->when) & x->config->rules.scaled_fields)
                excess_warn(x, flags_best, "some satisfied customers");
}
