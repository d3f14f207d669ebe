#include "stats/figure_labels.h"

typedef enum ReportFeature {
        FEATURE_ALWAYS,
        FEATURE_REVENUE,
        FEATURE_SECOND_SCORE,
        FEATURE_CONTACT_CONFIRMATION,
        FEATURE_RESOLUTION_DEADLINE,
        FEATURE_CLOSING_QUESTION,
} ReportFeature;

static const ReportFeature FIGURE_FEATURES[FIGURE_MAX] = {
        [FIGURE_SECOND_SCORE] = FEATURE_SECOND_SCORE,
        [FIGURE_SCORE_CHANGE] = FEATURE_SECOND_SCORE,
        [FIGURE_KEPT] = FEATURE_REVENUE,
        [FIGURE_AT_RISK] = FEATURE_REVENUE,
        [FIGURE_LOST] = FEATURE_REVENUE,
        [FIGURE_COST] = FEATURE_REVENUE,
        [FIGURE_LOST_EARLIER] = FEATURE_REVENUE,
        [FIGURE_LOST_IN_PERIOD] = FEATURE_REVENUE,
        [FIGURE_CONFIRMED] = FEATURE_CONTACT_CONFIRMATION,
        [FIGURE_RESOLVED_IN_TIME] = FEATURE_RESOLUTION_DEADLINE,
        [FIGURE_RECOVERY_CONFIRMED] = FEATURE_CLOSING_QUESTION,
        [FIGURE_ANSWERED] = FEATURE_CLOSING_QUESTION,
        [FIGURE_KEPT_CONFIRMED] = FEATURE_CLOSING_QUESTION,
        [FIGURE_RESOLVED_FIRST_TIME] = FEATURE_CLOSING_QUESTION,
        [FIGURE_SAID_NO] = FEATURE_CLOSING_QUESTION,
        [FIGURE_NOT_ASKED] = FEATURE_CLOSING_QUESTION,
};

static const char *const LOST_LATER = PHRASE("Lost after this period");

static bool has_resolution_deadline(const Config *config)
{
        for (size_t i = 0; i < config->policy_count; i++)
                if (config->policies[i].has_resolution)
                        return true;
        return false;
}

static bool feature_is_used(const Config *config, const Figures *all, ReportFeature feature)
{
        const Figure *of = all->of;
        const bool asks_customers = config->customers.channel && config->customers.sends[MESSAGE_CUSTOMER_RESOLVED];
        switch (feature) {
        case FEATURE_REVENUE:
                return config->reports.value != FIELD_ID || figures_have_amounts(all);
        case FEATURE_SECOND_SCORE:
                return config->reports.second_score.us > 0 || of[FIGURE_SECOND_SCORE].moments.n > 0;
        case FEATURE_CONTACT_CONFIRMATION:
                return config->reports.confirm.source || all->sampled > 0;
        case FEATURE_RESOLUTION_DEADLINE:
                return has_resolution_deadline(config) || of[FIGURE_RESOLVED_IN_TIME].moments.n + all->unresolved > 0;
        case FEATURE_CLOSING_QUESTION:
                return asks_customers || of[FIGURE_ANSWERED].moments.n > 0;
        case FEATURE_ALWAYS:
                break;
        }
        return true;
}

bool figure_is_off(const Config *config, const Figures *all, FigureId id)
{
        const bool is_kept = id == FIGURE_KEPT || id == FIGURE_KEPT_CONFIRMED;
        if (is_kept && (config->reports.hides_kept || !feature_is_used(config, all, FEATURE_REVENUE)))
                return true;
        return !feature_is_used(config, all, FIGURE_FEATURES[id]);
}

Text subset_label(Subset subset, const Language *language, Arena *arena)
{
        const Text title = arena_capital(arena, text_from(phrase(language, subset_title(subset))));
        return subset >= SUBSET_WAITING ? phrase_with(arena, language, PHRASE("%title% (now)"), { "title", title })
                                        : title;
}

Text share_part_label(FigureId id, const Language *language, Arena *arena)
{
        return phrase_with(arena, language, PHRASE("%title%: count"),
                           { "title", subset_label((Subset)id, language, arena) });
}

Text share_sample_label(FigureId id, const Language *language, Arena *arena)
{
        const bool counts_deadlines = id == FIGURE_IN_TIME || id == FIGURE_IN_TIME_OWN;
        return phrase_with(arena, language,
                           counts_deadlines ? PHRASE("%title%: all deadlines") : PHRASE("%title%: out of"),
                           { "title", subset_label((Subset)id, language, arena) });
}

void figure_labels_write(JsonWriter *w, const Language *language)
{
        CLEANUP(arena_freep) Arena *words = arena_new(4096);
        json_field_open(w, "labels", '{');
        for (Subset subset = 0; subset < SUBSET_MAX; subset++)
                if (subset < SUBSET_FUNNEL || subset >= SUBSET_WAITING)
                        json_field_text(w, subset_key(subset), subset_label(subset, language, words));
        json_field_text(w, "lost_later", text_from(phrase(language, LOST_LATER)));
        json_close(w, '}');
}

/* ---- the columns of an export ------------------------------------------------------------------------------------ */

typedef struct ColumnWriter {
        JsonWriter *json;
        const Language *language;
        Arena *words;
} ColumnWriter;

static void column_write(const ColumnWriter *c, Text heading, Text path, const char *format)
{
        json_object(c->json, J_TEXT("heading", heading), J_TEXT("path", path), J_WORD("format", format));
}

/* `member` is the count's key in a row. */
static void count_column_write(const ColumnWriter *c, Subset subset, const char *member)
{
        column_write(c, subset_label(subset, c->language, c->words), text_from(member), "whole");
}

/* A share is followed by the two counts behind it. */
static void figure_columns_of(const ColumnWriter *c, FigureId id)
{
        static const char *const FORMATS[] = {
                [QUANTITY_SHARE] = "percent",  [QUANTITY_SECONDS] = "hours", [QUANTITY_SCORE] = "decimal",
                [QUANTITY_CHANGE] = "decimal", [QUANTITY_MONEY] = "money",
        };
        const FigureKind *kind = &FIGURE_KINDS[id];
        const Text label = subset_label((Subset)id, c->language, c->words);
        column_write(c, label, arena_textf(c->words, "%s.value", kind->key), FORMATS[kind->quantity]);
        if (kind->quantity != QUANTITY_SHARE)
                return;
        column_write(c, share_part_label(id, c->language, c->words), arena_textf(c->words, "%s.part", kind->key),
                     "whole");
        column_write(c, share_sample_label(id, c->language, c->words), arena_textf(c->words, "%s.n", kind->key),
                     "whole");
}

static void columns_open(const ColumnWriter *c)
{
        json_field_open(c->json, "columns", '[');
        column_write(c, text_from(phrase(c->language, PHRASE("Name"))), TEXT("person|label|name"), "name");
}

static void open_work_columns_write(const ColumnWriter *c, bool has_resolution)
{
        count_column_write(c, SUBSET_WAITING, "waiting");
        count_column_write(c, SUBSET_OVERDUE, "overdue");
        if (has_resolution)
                count_column_write(c, SUBSET_UNRESOLVED, "unresolved");
        count_column_write(c, SUBSET_CONTACTED_BY_AGE + AGE_WEEK, "contacted_week");
        count_column_write(c, SUBSET_CONTACTED_BY_AGE + AGE_MONTH, "contacted_month");
        count_column_write(c, SUBSET_CONTACTED_OLDER, "contacted_older");
}

void figure_columns_write(JsonWriter *w, const Config *config, const Figures *all, Grouping by,
                          const Language *language)
{
        CLEANUP(arena_freep) Arena *words = arena_new(4096);
        const ColumnWriter c = { w, language, words };
        const bool has_resolution = feature_is_used(config, all, FEATURE_RESOLUTION_DEADLINE);
        columns_open(&c);
        count_column_write(&c, SUBSET_CASES, "cases");
        for (FigureId id = 0; id < FIGURE_MAX; id++)
                if (!figure_is_off(config, all, id))
                        figure_columns_of(&c, id);
        if (feature_is_used(config, all, FEATURE_REVENUE))
                column_write(&c, text_from(phrase(language, LOST_LATER)), TEXT("lost_later"), "money");
        count_column_write(&c, SUBSET_MISSED, "missed");
        count_column_write(&c, SUBSET_DELAYED, "delayed");
        count_column_write(&c, SUBSET_EXCUSED, "excused");
        if (feature_is_used(config, all, FEATURE_CLOSING_QUESTION))
                count_column_write(&c, SUBSET_NOES, "noes");
        if (has_resolution)
                count_column_write(&c, SUBSET_RESOLUTIONS_MISSED, "resolutions_missed");
        if (by < BY_WEEK) /* Today's open work belongs to no week or month of the period. */
                open_work_columns_write(&c, has_resolution);
        json_close(w, ']');
}

void figure_on_time_columns_write(JsonWriter *w, const Language *language)
{
        CLEANUP(arena_freep) Arena *words = arena_new(1024);
        const ColumnWriter c = { w, language, words };
        columns_open(&c);
        figure_columns_of(&c, FIGURE_IN_TIME);
        count_column_write(&c, SUBSET_WAITING, "waiting");
        count_column_write(&c, SUBSET_OVERDUE, "overdue");
        json_close(w, ']');
}
