/* reports_load.c - the group `reports`; after the sources and the people. */
#include "config/loader.h"

static void value_read(Loader *l, const Setting *value)
{
        Config *config = l->config;
        FieldId field;
        if (!field_find(&config->fields, value->text, &field) ||
            config->fields.fields[field].type != FIELD_TYPE_NUMBER) {
                if (!text_is(value->text, "value"))
                        setting_error(l, value, "reports.value: no source has a number called %s",
                                      quoted(l, value->text));
                return;
        }
        config->reports.value = field;
        for (size_t i = 0; i < config->source_count && !config->reports.currency.data; i++)
                if (config->sources[i].place_of[field])
                        config->reports.currency = config->sources[i].place_of[field]->unit;
}

void load_reports(Loader *l)
{
        const Setting *reports = setting_get(l->tree->main, "reports"), *value = setting_get(reports, "value");
        ReportPlan *plan = &l->config->reports;
        plan->at_least = setting_integer(reports, "at_least");
        plan->second_score = setting_span(reports, "second_score");
        plan->readers = setting_texts(l->arena, reports, "readers", &plan->reader_count);
        for (size_t i = 0; i < plan->reader_count; i++)
                if (!roster_person_last(&l->config->roster, plan->readers[i], WALL_NEVER) &&
                    !roster_group(&l->config->roster, plan->readers[i]))
                        setting_error(l, setting_child(reports, "readers"),
                                      "reports.readers: %s is no person and no group", quoted(l, plan->readers[i]));
        if (value)
                value_read(l, value);
}
