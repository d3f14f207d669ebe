/* reports_load.c - the group `reports`, after the sources; check.c has its readers. */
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
        plan->is_watched = setting_flag(reports, "watched");
        if (value)
                value_read(l, value);
}
