#include "render/table_export.h"

#include <math.h>

#include "render/spreadsheet.h"
#include "render/view.h"
#include "rules/response.h"

typedef enum CellFormat {
        CELL_NAME,
        CELL_WHOLE,
        CELL_DECIMAL,
        CELL_PERCENT,
        CELL_HOURS,
} CellFormat;

static const struct {
        double factor;
        int decimals;
        const char *unit;
} FORMATS[] = {
        [CELL_NAME] = { 1, 0, "" },
        [CELL_WHOLE] = { 1, 0, "" },
        [CELL_DECIMAL] = { 1, 1, "" },
        [CELL_PERCENT] = { 100, 1, " (%)" },
        [CELL_HOURS] = { 1.0 / 3600, 1, " (h)" },
};

typedef struct ExportColumn {
        const char *heading;
        const char *path; /* The path of the value in a row, in the syntax of view_value(). */
        CellFormat format;
        const char *qualifier; /* follows the heading; may be NULL */
} ExportColumn;

/* Workbooks and scripts refer to the headings, so a heading stays when a page rewords its label. */
static const ExportColumn OWNERS[] = {
        { PHRASE("Owner"), "name", CELL_NAME },
        { PHRASE("Open"), "open", CELL_WHOLE },
        { PHRASE("Waiting"), "waiting", CELL_WHOLE },
        { PHRASE("Overdue"), "overdue", CELL_WHOLE },
        { PHRASE("To do now"), "now", CELL_WHOLE },
        { PHRASE("Later"), "later", CELL_WHOLE },
        { PHRASE("Outcomes to record"), "outcomes", CELL_WHOLE },
        { PHRASE("Attempts"), "attempts", CELL_WHOLE },
        { PHRASE("Overdue commitments"), "overdue_commitments", CELL_WHOLE },
        { PHRASE("Unresolved"), "unresolved", CELL_WHOLE },
        { PHRASE("Requests for help"), "help_requests", CELL_WHOLE },
        { 0 },
};
static const ExportColumn WEEK[] = {
        { PHRASE("Name"), "name", CELL_NAME },
        { PHRASE("Cases"), "in_time.n", CELL_WHOLE },
        { PHRASE("Contacted on time"), "in_time.value", CELL_PERCENT },
        { PHRASE("Waiting"), "waiting", CELL_WHOLE },
        { PHRASE("Overdue"), "overdue", CELL_WHOLE },
        { 0 },
};
static const ExportColumn TOPICS[] = {
        { PHRASE("Topic"), "label", CELL_NAME },
        { PHRASE("Comments"), "count", CELL_WHOLE },
        { PHRASE("Comments"), "share", CELL_PERCENT },
        { PHRASE("Change"), "change", CELL_WHOLE },
        { 0 },
};
static const ExportColumn REPORT[] = {
        { PHRASE("Name"), "person|label|name", CELL_NAME },
        { PHRASE("Cases"), "cases", CELL_WHOLE },
        { PHRASE("Waiting"), "waiting", CELL_WHOLE },
        { PHRASE("Overdue"), "overdue", CELL_WHOLE },
        { PHRASE("Contacted on time"), "in_time.value", CELL_PERCENT },
        { PHRASE("on time, without our delays"), "in_time_own.value", CELL_PERCENT },
        { PHRASE("to the first contact"), "wait.value", CELL_HOURS },
        { PHRASE("working time to the contact"), "working_wait.value", CELL_HOURS },
        { PHRASE("recovered"), "recovery.value", CELL_PERCENT },
        { PHRASE("second score"), "second_score.value", CELL_DECIMAL },
        { PHRASE("revenue kept"), "kept.value", CELL_WHOLE },
        { PHRASE("lost or at risk"), "cost.value", CELL_WHOLE },
        { PHRASE("Unresolved"), "unresolved", CELL_WHOLE },
        { PHRASE("Not closed, contacted in the last 7 days"), "contacted_week", CELL_WHOLE },
        { PHRASE("Not closed, contacted 7 to 29 days ago"), "contacted_month", CELL_WHOLE },
        { PHRASE("Not closed, contacted 30 or more days ago"), "contacted_older", CELL_WHOLE },
        { PHRASE("to resolve"), "resolution.value", CELL_HOURS },
        { PHRASE("resolved on time"), "resolved_in_time.value", CELL_PERCENT },
        { PHRASE("recovery confirmed"), "recovery_confirmed.value", CELL_PERCENT },
        { PHRASE("answered"), "answered.value", CELL_PERCENT },
        { PHRASE("resolved the first time"), "resolved_first_time.value", CELL_PERCENT },
        { PHRASE("said no"), "said_no.value", CELL_PERCENT },
        { PHRASE("not asked"), "not_asked.value", CELL_PERCENT },
        { PHRASE("Missed resolution deadlines"), "resolutions_missed", CELL_WHOLE },
        { PHRASE("revenue lost"), "lost.value", CELL_WHOLE },
        { PHRASE("revenue lost in earlier cases"), "lost_earlier.value", CELL_WHOLE },
        { PHRASE("revenue lost in the period"), "lost_in_period.value", CELL_WHOLE },
        { 0 },
};
static const ExportColumn SCORES[] = {
        { PHRASE("Name"), "name", CELL_NAME },
        { PHRASE("Responses"), "responses", CELL_WHOLE },
        { "NPS", "nps", CELL_DECIMAL },
        { "NPS", "nps_low", CELL_DECIMAL, PHRASE("lower bound") },
        { "NPS", "nps_high", CELL_DECIMAL, PHRASE("upper bound") },
        { "NPS", "previous.nps", CELL_DECIMAL, PHRASE("Previous period") },
        { PHRASE("Promoters"), "promoter_share", CELL_PERCENT },
        { PHRASE("Passives"), "passive_share", CELL_PERCENT },
        { PHRASE("Detractors"), "detractor_share", CELL_PERCENT },
        { "CSAT", "csat", CELL_PERCENT },
        { "CSAT", "previous.csat", CELL_PERCENT, PHRASE("Previous period") },
        { "CES", "ces", CELL_DECIMAL },
        { "CES", "previous.ces", CELL_DECIMAL, PHRASE("Previous period") },
        { 0 },
};

static const struct {
        const char *page, *table;
        const ExportColumn *columns;
} TABLES[] = {
        { "team", "owners", OWNERS },     { "team", "territories", WEEK }, { "team", "units", WEEK },
        { "feedback", "topics", TOPICS }, { "report", "groups", REPORT },  { "report", "causes", REPORT },
        { "scores", "groups", SCORES },
};

static void heading_put(Spreadsheet *s, const ExportColumn *column)
{
        Arena *arena = s->out->arena;
        spreadsheet_put_text(
                s, arena_capital(arena, arena_textf(arena, "%s%s%s%s", phrase(s->language, column->heading),
                                                    FORMATS[column->format].unit, column->qualifier ? ": " : "",
                                                    column->qualifier ? phrase(s->language, column->qualifier) : "")));
}

static void cell_put(Spreadsheet *s, const ExportColumn *column, const JsonValue *row)
{
        const JsonValue *value = view_value(row, text_from(column->path));
        double number;
        if (column->format != CELL_NAME)
                spreadsheet_put_number(s, json_number(value, &number) ? number * FORMATS[column->format].factor : NAN,
                                       FORMATS[column->format].decimals);
        else if (json_text(value).len > 0)
                spreadsheet_put_text(s, json_text(value));
        else
                spreadsheet_put_phrase(s, PHRASE("none"));
}

bool table_export(Buffer *out, const char *page, Text table, const JsonValue *data, const Language *language)
{
        Spreadsheet s = { .out = out, .language = language };
        size_t i = 0;
        while (i < COUNT_OF(TABLES) &&
               (strcmp(TABLES[i].page, page) != 0 || (table.len > 0 && !text_is(table, TABLES[i].table))))
                i++;
        if (i == COUNT_OF(TABLES))
                return false;
        buffer_put_literal(out, SPREADSHEET_BOM);
        for (const ExportColumn *column = TABLES[i].columns; column->path; column++)
                heading_put(&s, column);
        spreadsheet_end_row(&s);
        for (JsonWalk rows = json_walk(json_get(data, text_from(TABLES[i].table))); json_next(&rows);) {
                for (const ExportColumn *column = TABLES[i].columns; column->path; column++)
                        cell_put(&s, column, rows.value);
                spreadsheet_end_row(&s);
        }
        return true;
}

/* Writes the headings if prefix is present (even if empty), otherwise the row's values. The members "text",
 * "range" and "counts" are left out, because they only repeat numbers. */
static void raw_headings_or_cells_put(Spreadsheet *s, const JsonValue *first, const JsonValue *row, Text prefix)
{
        static const char *const SENTENCES[] = { "text", "range", "counts" };
        Arena *arena = s->out->arena;
        for (JsonWalk walk = json_walk(first); json_next(&walk);) {
                const JsonValue *value = json_get(row, walk.key);
                double number = json_is_true(value);
                if (json_type(walk.value) == JSON_OBJECT)
                        raw_headings_or_cells_put(s, walk.value, value,
                                                  prefix.data ? arena_join(arena, prefix, walk.key, TEXT("."))
                                                              : prefix);
                else if (text_is_one_of(walk.key, SENTENCES))
                        continue;
                else if (prefix.data)
                        spreadsheet_put_unquoted_cell(s, arena_join(arena, prefix, walk.key, TEXT("")));
                else if (json_number(value, &number) || json_type(value) == JSON_BOOL)
                        spreadsheet_put_unquoted_cell(s, number_written(number, arena));
                else
                        spreadsheet_put_text(s, json_text(value));
        }
}

void table_export_raw(Buffer *out, const JsonValue *rows)
{
        Spreadsheet s = { .out = out, .is_for_programs = true };
        raw_headings_or_cells_put(&s, json_at(rows, 0), NULL, TEXT(""));
        spreadsheet_end_row(&s);
        for (JsonWalk walk = json_walk(rows); json_next(&walk);) {
                raw_headings_or_cells_put(&s, json_at(rows, 0), walk.value, TEXT_NONE);
                spreadsheet_end_row(&s);
        }
}
