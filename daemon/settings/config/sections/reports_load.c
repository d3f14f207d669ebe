/* reports_load.c - the groups `reports` and `pilot`, after the rules; check.c has the readers. */
#include "config/loader.h"
#include "config/taxonomy.h"

static void value_read(Loader *l, const Setting *value)
{
        Config *config = l->config;
        FieldId field;
        if (!field_find(&config->fields, value->text, &field) ||
            config->fields.fields[field].type != FIELD_TYPE_NUMBER) {
                if (!text_is(value->text, "value"))
                        setting_error(l, value, "reports.value: no source has a number field named %s",
                                      quoted(l, value->text));
                return;
        }
        config->reports.value = field;
        const Source *first = NULL;
        for (const Source *s = config->sources; s < config->sources + config->source_count; s++) {
                const Text unit = s->place_of[field] ? s->place_of[field]->unit : TEXT_NONE;
                if (unit.data && !first) {
                        first = s;
                        config->reports.currency = unit;
                } else if (unit.data && !text_equal(unit, config->reports.currency)) {
                        setting_warning(l, value,
                                        "reports.value: source %s gives %s in %s, but source %s gives it in %s. "
                                        "Reports add up amounts without converting them, so use one currency",
                                        quoted(l, first->name), quoted(l, value->text),
                                        quoted(l, config->reports.currency), quoted(l, s->name), quoted(l, unit));
                }
        }
}

static void churn_sources_check(Loader *l, const Setting *left)
{
        const Config *config = l->config;
        const uint64_t needed = expr_reads(config->pilot.left->when);
        for (const Source *s = config->sources; s < config->sources + config->source_count; s++) {
                uint64_t mapped = 0;
                for (size_t i = 0; i < s->place_count; i++)
                        mapped |= UINT64_C(1) << s->places[i].field;
                if (s->is_of_churn && (!s->place_of[FIELD_CUSTOMER] || !(mapped & needed)))
                        setting_error(l, left,
                                      "source %s has no score, such as nps; a source of churn records must map "
                                      "customer and a field that rule %s reads",
                                      quoted(l, s->name), quoted(l, left->text));
        }
}

static void pilot_read(Loader *l, const Setting *pilot, const Setting *reports)
{
        Config *config = l->config;
        const Setting *left = setting_get(pilot, "left");
        config->pilot = (PilotPlan){ .is_on = pilot != NULL,
                                     .has_all_contacts = setting_flag(pilot, "all_contacts"),
                                     .hourly_rate = setting_integer(pilot, "hourly_rate"),
                                     .minutes = setting_integer(pilot, "minutes"),
                                     .margin = setting_integer(pilot, "margin") };
        for (size_t i = 0; left && i < config->rules.count; i++)
                if (text_equal(config->rules.rules[i].name, left->text))
                        config->pilot.left = &config->rules.rules[i];
        if (left && !config->pilot.left)
                setting_error(l, left, "pilot.left: unknown rule %s", quoted(l, left->text));
        if (config->pilot.left && config->pilot.left->when)
                churn_sources_check(l, left);
        if (pilot && setting_span(reports, "second_score").us < 7 * SPAN_DAY.us)
                setting_error(
                        l, pilot,
                        "pilot requires reports.second_score, the time for which customers are tracked, to be at least 7 days");
}

static void confirm_read(Loader *l, const Setting *confirm)
{
        Config *config = l->config;
        const Setting *name = setting_get(confirm, "source");
        FieldId reached = FIELD_ID;
        if (!name)
                return;
        const Source *source = config_source(config, name->text);
        if (!config->kafka.events.data)
                setting_error(l, confirm,
                              "reports.confirm requires kafka.events, the topic from which the survey tool reads which customers to ask");
        if (!source && !l->is_incomplete[SECTION_SOURCE])
                setting_error(l, name, "reports.confirm: unknown source %s%s", quoted(l, name->text),
                              loader_nearest(l, SECTION_SOURCE, name->text));
        if (source && (!source->place_of[FIELD_CUSTOMER] || !field_find(&config->fields, TEXT("reached"), &reached) ||
                       !source->place_of[reached] || config->fields.fields[reached].type != FIELD_TYPE_FLAG))
                setting_error(l, name, "reports.confirm: source %s must map customer and the flag reached",
                              quoted(l, name->text));
        config->reports.confirm.source = source;
        config->reports.confirm.reached = reached;
        config->reports.confirm.percent = setting_integer(confirm, "percent");
}

static void wins_read(Loader *l, const Setting *reports, ReportPlan *plan)
{
        plan->rooms = setting_texts(l->arena, reports, "wins", &plan->room_count);
        for (size_t i = 0; i < plan->room_count && !l->is_incomplete[SECTION_CHANNEL]; i++) {
                const Channel *room = config_channel(l->config, plan->rooms[i]);
                if (!room || !room->is_shared || room->needs_email || room->needs_phone)
                        setting_error(l, setting_child(reports, "wins"),
                                      "reports.wins: %s is not a chat or webhook channel with shared = true%s",
                                      quoted(l, plan->rooms[i]),
                                      room ? "" : loader_nearest(l, SECTION_CHANNEL, plan->rooms[i]));
        }
}

void load_reports(Loader *l)
{
        const Setting *reports = setting_get(l->tree->main, "reports"), *value = setting_get(reports, "value");
        ReportPlan *plan = &l->config->reports;
        plan->at_least = setting_integer(reports, "at_least");
        plan->second_score = setting_span(reports, "second_score");
        plan->is_value_per_case = text_is(setting_text(reports, "value_per"), "case");
        plan->hides_kept = !setting_flag(reports, "revenue_kept");
        plan->is_watched = setting_flag(reports, "watched");
        wins_read(l, reports, plan);
        load_taxonomy(l);
        confirm_read(l, setting_get(reports, "confirm"));
        if (value)
                value_read(l, value);
        pilot_read(l, setting_get(l->tree->main, "pilot"), reports);
}
