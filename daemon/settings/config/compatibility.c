#include "config/compatibility.h"

#include "config/team_channel.h"
#include "roster/territory_parts.h"

#define NEWEST_LEVEL "0.6"

void load_compatibility(Loader *l)
{
        /* Releases 0.7 and 0.8 changed no default, so both mean the same as "0.6". */
        const bool is_newest = !text_is(setting_text(l->tree->main, "compatibility"), "0.5");
        l->config->defaults = (Defaults){
                .shows_fields_in_alerts = is_newest,
                .detects_team_channels = is_newest,
                .ignores_case = is_newest,
                .reads_missing_text_as_empty = is_newest,
                .replaces_empty_customer = is_newest,
                .tries_next_route = is_newest,
                .alerts_informed = is_newest,
                .questions_unknown_owners = is_newest,
                .collapses_overtaken_steps = is_newest,
                .has_daily_summary = is_newest,
                .matches_territory_codes = is_newest,
        };
}

static bool has_label_without_in_alerts(const Config *config)
{
        for (const Setting *source = config->tree->sections[SECTION_SOURCE]->first; source; source = source->next) {
                const Setting *fields = setting_get(source, "fields");
                for (const Setting *field = fields ? fields->first : NULL; field; field = field->next)
                        if (setting_get(field, "label") && !setting_get(field, "in_alerts"))
                                return true;
        }
        return false;
}

static bool depends_on(const Expr *expr, ExprFlag flag)
{
        return expr && expr_depends_on(expr, flag);
}

static bool has_case_sensitive_comparison(const Config *config)
{
        bool found = depends_on(config->signals.key_accounts, EXPR_IGNORES_CASE);
        for (size_t i = 0; i < config->rules.count; i++)
                found |= depends_on(config->rules.rules[i].when, EXPR_IGNORES_CASE);
        for (size_t i = 0; i < config->routes.count; i++)
                found |= depends_on(config->routes.routes[i].when, EXPR_IGNORES_CASE);
        for (const Source *s = config->sources; s < config->sources + config->source_count; s++)
                found |= depends_on(s->ignore, EXPR_IGNORES_CASE) || depends_on(s->complete, EXPR_IGNORES_CASE);
        return found;
}

static bool has_negated_text_test(const Config *config)
{
        bool found = false;
        for (const Rule *rule = config->rules.rules; rule < config->rules.rules + config->rules.count; rule++)
                found |= rule->then == THEN_CALL && depends_on(rule->when, EXPR_MISSING_TEXT_IS_EMPTY);
        for (const Route *route = config->routes.routes; route < config->routes.routes + config->routes.count; route++)
                found |= !route->is_shadow && depends_on(route->when, EXPR_MISSING_TEXT_IS_EMPTY);
        return found;
}

static bool maps_customer_id_and_contact_details(const Config *config)
{
        for (const Source *s = config->sources; s < config->sources + config->source_count; s++)
                if (s->place_of[FIELD_CUSTOMER] && (s->place_of[FIELD_EMAIL] || s->place_of[FIELD_PHONE]))
                        return true;
        return false;
}

static bool has_more_than_two_routes(const Config *config)
{
        return config->routes.count > 2;
}

static bool has_inform_route_without_policy_step(const Config *config)
{
        bool informs = false, lacks_step = false;
        for (size_t i = 0; i < config->routes.count; i++)
                informs |= config->routes.routes[i].inform_count > 0;
        for (size_t i = 0; i < config->policy_count; i++)
                lacks_step |= !policy_tells(&config->policies[i], RECIPIENT_INFORM);
        return informs && lacks_step;
}

static bool has_step_skipped_after_miss(const Config *config)
{
        for (const Policy *p = config->policies; p < config->policies + config->policy_count; p++) {
                bool has_earlier = false;
                for (const Rung *step = p->ladder; step < p->ladder + p->rung_count; step++) {
                        if (has_earlier && step->message == MESSAGE_WINDOW_MISSED)
                                return true;
                        has_earlier |= rung_can_be_overtaken(step);
                }
        }
        return false;
}

static bool leaves_summary_unset(const Config *config)
{
        return !setting_get(setting_get(config->tree->main, "quiet"), "daily_summary");
}

static bool has_territory_code(const Config *config)
{
        const TerritoryIndex *index = config->roster.territory_index;
        for (const TerritoryPart *part = index->parts; part < index->parts + index->count; part++)
                if (part->kind == PART_CODE || part->kind == PART_NUMBER || part->kind == PART_RANGE)
                        return true;
        return false;
}

static const struct {
        bool (*applies)(const Config *config);
        const char *effect;
} CHANGES[] = {
        { has_case_sensitive_comparison, "=, != and in would ignore letter case" },
        { has_negated_text_test,
          "tests such as != and \"not contains\" would be true for missing text in call rules and live routes" },
        { maps_customer_id_and_contact_details, "a phone number or email address would replace an empty customer ID" },
        { has_more_than_two_routes, "the next matching route would replace an unknown owner" },
        { has_territory_code, "a territory such as 07-04 would match the rows 07 and 01-12" },
        { has_inform_route_without_policy_step,
          "people in a route's inform list would get the alert (they currently get nothing)" },
        { has_label_without_in_alerts, "alerts would show the fields that have a label" },
        { team_channel_would_be_detected, "a chat channel that several people list would be a team channel" },
        { has_step_skipped_after_miss,
          "a reminder or request for help would be skipped after the missed-deadline message" },
        { leaves_summary_unset,
          "daily reminders and most messages to managers would be combined into one daily summary" },
};

void compatibility_notice_write(const Config *config, Buffer *b)
{
        if (!setting_get(config->tree->main, "compatibility")->is_default)
                return;
        const size_t start = b->len;
        for (size_t i = 0; i < COUNT_OF(CHANGES); i++)
                if (CHANGES[i].applies(config))
                        buffer_putf(b, "%s%s",
                                    b->len > start ? "; " : "notice: with compatibility = \"" NEWEST_LEVEL "\", ",
                                    CHANGES[i].effect);
        if (b->len > start)
                buffer_put_literal(b, " (see \"Upgrading\" in the manual)\n");
}
