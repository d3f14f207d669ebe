/* The drill: which answer, into which source, when. */
#include "base/encoding.h"
#include "config/loader.h"
#include "files/file.h"
#include "rules/timestamp.h"

enum {
        ANSWER_BYTES_MAX = 64 * 1024
};

/* Of each day or week: a date would come only once. */
static void times_read(Loader *l, const Setting *group, DrillPlan *plan)
{
        plan->times = setting_texts(l->arena, group, "at", &plan->time_count);
        for (size_t i = 0; i < plan->time_count; i++) {
                WallTime t;
                bool has_zone;
                if (wall_parse(plan->times[i], &t, &has_zone) ||
                    !timestamp_said(plan->times[i], l->zone, l->now, true, &t))
                        setting_error(l, setting_get(group, "at"),
                                      "drill.at %s is invalid; use a time such as \"09:00\" or \"Mon 09:00\"",
                                      quoted(l, plan->times[i]));
        }
}

void load_drill(Loader *l)
{
        const Setting *group = setting_get(l->tree->main, "drill");
        const Setting *source = setting_get(group, "source"), *answer = setting_get(group, "answer");
        DrillPlan *plan = &l->config->drill;
        if (!source || !answer)
                return;
        plan->source = config_source(l->config, source->text);
        if (!plan->source && !l->is_incomplete[SECTION_SOURCE])
                setting_error(l, source, "drill.source %s is not a configured source%s", quoted(l, source->text),
                              loader_nearest(l, SECTION_SOURCE, source->text));
        int r = loader_read(l, l->arena, answer->text, ANSWER_BYTES_MAX, &plan->answer);
        if (r < 0)
                setting_error(l, answer, "drill.answer %s could not be read: %s", quoted(l, answer->text),
                              file_error_text(l->scratch, r, ANSWER_BYTES_MAX));
        else
                plan->answer = text_decode_if_marked(l->arena, plan->answer);
        plan->within = setting_span(group, "within");
        times_read(l, group, plan);
}
