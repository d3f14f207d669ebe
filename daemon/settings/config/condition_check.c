#include "config/condition_check.h"

#include <string.h>

/* Copies `all` to `ret`, with the source's own scale for each field that it maps. Returns the fields whose range differs. */
static uint64_t source_ranges_get(const Source *source, const FieldRange all[static FIELDS_MAX],
                                  FieldRange ret[static FIELDS_MAX])
{
        uint64_t narrowed = 0;
        memcpy(ret, all, FIELDS_MAX * sizeof(FieldRange));
        for (size_t i = 0; i < source->place_count; i++) {
                const FieldPlace *place = &source->places[i];
                if (!place->has_scale)
                        continue;
                const FieldRange *wide = &all[place->field];
                ret[place->field] = (FieldRange){ true, place->scale_min, place->scale_max };
                const bool is_narrower = place->scale_min > wide->min || place->scale_max < wide->max;
                if (!wide->is_known || is_narrower)
                        narrowed |= UINT64_C(1) << place->field;
        }
        return narrowed;
}

/* ---- conditions that are always true ---------------------------------------------------------------------------- */

/* Returns whether it has warned. `source` is the one whose scales are in `ranges`, or NULL. */
static bool always_true_warn(Loader *l, const Setting *setting, const Expr *expr, const FieldRange *ranges,
                             const Source *source)
{
        Text part;
        if (!expr_is_always_true(expr, ranges, &part))
                return false;

        const Text subject = text_is(setting->name, "when") ? TEXT("the condition") : setting->name;
        Buffer b = buffer_in(l->scratch);
        if (part.data)
                buffer_putf(&b, "in " TEXT_F ", the part that begins with %s", TEXT_ARG(subject), quoted(l, part));
        else
                buffer_put(&b, subject);
        buffer_put_literal(&b, " is always true");
        if (source)
                buffer_putf(&b, " for source %s", quoted(l, source->name));
        buffer_putf(&b,
                    ", unless a value is missing%s. Check its thresholds and each \"or\"; to match any value, write "
                    "\"exists FIELD\"",
                    loader_scales_text(l, ranges, expr_reads(expr)));
        setting_warning(l, setting, "%s%s", buffer_text(&b).data, report_caret(l->scratch, setting->text, 0));
        return true;
}

void condition_warn_if_always_true(Loader *l, const Setting *setting, const Expr *expr, const Source *only)
{
        const bool knows_scales = !l->is_incomplete[SECTION_SOURCE] && !(l->unsure_fields & expr_reads(expr));
        if (!knows_scales || always_true_warn(l, setting, expr, l->ranges, NULL))
                return;
        /* "csat <= 2" suits a survey from 1 to 5, but flags every response of a second one from 0 to 1. */
        for (size_t i = 0; i < l->config->source_count; i++) {
                const Source *source = &l->config->sources[i];
                FieldRange ranges[FIELDS_MAX];
                if (only && source != only)
                        continue;
                const bool has_own_scale = source_ranges_get(source, l->ranges, ranges) & expr_reads(expr);
                if (has_own_scale && expr_can_match_source(expr, ranges, source, l->scratch))
                        (void)always_true_warn(l, setting, expr, ranges, source);
        }
}

/* ---- scores that no rule reads ---------------------------------------------------------------------------------- */

/* Returns the source's scores as bits. If it has no field that is clearly one, any number may be its score. */
static uint64_t source_scores(const Config *config, const Source *source)
{
        uint64_t scores = 0, numbers = 0;
        for (size_t i = 0; i < source->place_count; i++) {
                const FieldPlace *place = &source->places[i];
                if (config->fields.fields[place->field].type != FIELD_TYPE_NUMBER)
                        continue;
                numbers |= UINT64_C(1) << place->field;
                if (place->has_scale || place->field < FIELD_KNOWN_MAX)
                        scores |= UINT64_C(1) << place->field;
        }
        return scores ? scores : numbers;
}

/* A rule that only thanks or reviews leaves a low score unnoticed. A `note` rule says that no call is wanted, and a rule that
 * reads no field, such as "source = 'complaints'", needs no score. */
static bool rule_covers_source(const Rule *rule, const Source *source, uint64_t scores, Arena *scratch)
{
        static const FieldRange ANY[FIELDS_MAX];
        const uint64_t reads = expr_reads(rule->when);
        if (rule->then != THEN_CALL && rule->then != THEN_NOTE)
                return false;
        return (reads == 0 || (reads & scores)) && expr_can_match_source(rule->when, ANY, source, scratch);
}

static void unread_scores_warn(const Config *config, const Setting *group, uint64_t scores, Buffer *b)
{
        buffer_putf(b, TEXT_F ":%u: warning: no rule reads a score of source \"" TEXT_F "\" (", TEXT_ARG(group->file),
                    group->line, TEXT_ARG(setting_text(group, "name")));
        for (uint64_t rest = scores; rest; rest &= rest - 1)
                buffer_putf(b, "%s" TEXT_F, rest == scores ? "" : ", ",
                            TEXT_ARG(config->fields.fields[__builtin_ctzll(rest)].name));
        buffer_put_literal(
                b, ") to open a case, so its low scores trigger no alerts. Add a rule for this source's score. If the "
                   "score is only for reports, set then = \"note\" in that rule\n");
}

void unread_scores_write(const Config *config, Buffer *b)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(1024);
        for (const Setting *group = config->tree->sections[SECTION_SOURCE]->first; group; group = group->next) {
                const Source *source = config_source(config, setting_text(group, "name"));
                if (!source || source->is_of_churn || source == config->reports.confirm.source)
                        continue;
                const uint64_t scores = source_scores(config, source);
                bool is_covered = false;
                for (size_t i = 0; i < config->rules.count && !is_covered; i++)
                        is_covered = rule_covers_source(&config->rules.rules[i], source, scores, scratch);
                if (!is_covered)
                        unread_scores_warn(config, group, scores, b);
        }
}
