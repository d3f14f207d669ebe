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
        CELL_PERCENT_AS_IS, /* The value is already from 0 to 100. */
        CELL_HOURS,
        CELL_MONEY,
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
        [CELL_PERCENT_AS_IS] = { 1, 1, " (%)" },
        [CELL_HOURS] = { 1.0 / 3600, 1, " (h)" },
        [CELL_MONEY] = { 1, 2, "" },
};

typedef struct ExportColumn {
        const char *heading;
        const char *path; /* The path of the value in a row, in the syntax of view_value(). */
        CellFormat format;
        const char *qualifier; /* follows the heading; may be NULL */
        /* The path of a flag in the page's data, without which the column is left out; may be NULL. */
        const char *condition;
} ExportColumn;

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
static const ExportColumn TOPICS[] = {
        { PHRASE("Topic"), "label", CELL_NAME },
        { PHRASE("Comments"), "count", CELL_WHOLE },
        { PHRASE("Comments"), "share", CELL_PERCENT },
        { PHRASE("Change"), "change", CELL_WHOLE },
        { 0 },
};
static const ExportColumn SCORES[] = {
        { PHRASE("Name"), "person|name", CELL_NAME },
        { PHRASE("Responses"), "responses", CELL_WHOLE },
        { "NPS", "nps", CELL_DECIMAL, NULL, "collected.nps" },
        { "NPS", "nps_low", CELL_DECIMAL, PHRASE("lower bound"), "collected.nps" },
        { "NPS", "nps_high", CELL_DECIMAL, PHRASE("upper bound"), "collected.nps" },
        { "NPS", "previous.nps", CELL_DECIMAL, PHRASE("Previous period"), "collected.nps" },
        { PHRASE("Promoters"), "promoter_share", CELL_PERCENT, NULL, "collected.nps" },
        { PHRASE("Passives"), "passive_share", CELL_PERCENT, NULL, "collected.nps" },
        { PHRASE("Detractors"), "detractor_share", CELL_PERCENT, NULL, "collected.nps" },
        { "CSAT", "csat", CELL_PERCENT_AS_IS, NULL, "collected.csat" },
        { "CSAT", "previous.csat", CELL_PERCENT_AS_IS, PHRASE("Previous period"), "collected.csat" },
        { "CES", "ces", CELL_DECIMAL, NULL, "collected.ces" },
        { "CES", "previous.ces", CELL_DECIMAL, PHRASE("Previous period"), "collected.ces" },
        { "NPS", "nps_change", CELL_DECIMAL, PHRASE("Change"), "collected.nps" },
        { "NPS", "nps_responses", CELL_WHOLE, PHRASE("Responses"), "collected.nps" },
        { PHRASE("Promoters"), "promoters", CELL_WHOLE, NULL, "collected.nps" },
        { PHRASE("Passives"), "passives", CELL_WHOLE, NULL, "collected.nps" },
        { PHRASE("Detractors"), "detractors", CELL_WHOLE, NULL, "collected.nps" },
        { "CSAT", "csat_responses", CELL_WHOLE, PHRASE("Responses"), "collected.csat" },
        { "CSAT", "csat_satisfied", CELL_WHOLE, PHRASE("Satisfied"), "collected.csat" },
        { "CES", "ces_responses", CELL_WHOLE, PHRASE("Responses"), "collected.ces" },
        { 0 },
};

typedef struct ExportTable {
        const char *page, *table;
        const ExportColumn *columns; /* NULL: the page's JSON member "columns" has them */
        const char *total;           /* The path of the row of totals; NULL: there is none. */
} ExportTable;

static const ExportTable TABLES[] = {
        { "team", "owners", OWNERS },
        { "team", "territories", NULL, "." },
        { "team", "units", NULL, "." },
        { "feedback", "topics", TOPICS },
        { "report", "groups", NULL, "all" },
        { "report", "causes", NULL },
        { "scores", "groups", SCORES, "total" },
};

/* Reads [{"heading", "path", "format"}]. The headings are already translated. */
static const ExportColumn *columns_read(const JsonValue *list, Arena *arena)
{
        static const char *const NAMES[] = {
                [CELL_NAME] = "name",
                [CELL_WHOLE] = "whole",
                [CELL_DECIMAL] = "decimal",
                [CELL_PERCENT] = "percent",
                [CELL_HOURS] = "hours",
                [CELL_MONEY] = "money",
                [CELL_PERCENT_AS_IS] = "percent-as-is",
        };
        ExportColumn *columns = arena_array(arena, ExportColumn, json_count(list) + 1), *next = columns;
        for (JsonWalk walk = json_walk(list); json_next(&walk); next++) {
                const size_t format =
                        text_index(json_text(json_get(walk.value, TEXT("format"))), NAMES, COUNT_OF(NAMES));
                must(format < COUNT_OF(NAMES));
                *next = (ExportColumn){ arena_text(arena, json_text(json_get(walk.value, TEXT("heading")))).data,
                                        arena_text(arena, json_text(json_get(walk.value, TEXT("path")))).data,
                                        (CellFormat)format };
        }
        return columns;
}

static const ExportColumn *columns_select(const ExportColumn *all, const JsonValue *data, Arena *arena)
{
        size_t count = 0;
        while (all[count].path)
                count++;
        ExportColumn *selected = arena_array(arena, ExportColumn, count + 1), *next = selected;
        for (const ExportColumn *column = all; column->path; column++)
                if (!column->condition || json_is_true(view_value(data, text_from(column->condition))))
                        *next++ = *column;
        return selected;
}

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

static void cells_put(Spreadsheet *s, const ExportColumn *columns, const JsonValue *row)
{
        for (const ExportColumn *column = columns; column->path; column++)
                cell_put(s, column, row);
        spreadsheet_end_row(s);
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
        const ExportTable *t = &TABLES[i];
        const ExportColumn *columns = t->columns ? columns_select(t->columns, data, out->arena)
                                                 : columns_read(json_get(data, TEXT("columns")), out->arena);
        buffer_put_literal(out, SPREADSHEET_BOM);
        for (const ExportColumn *column = columns; column->path; column++)
                heading_put(&s, column);
        spreadsheet_end_row(&s);
        for (JsonWalk rows = json_walk(json_get(data, text_from(t->table))); json_next(&rows);)
                cells_put(&s, columns, rows.value);
        if (t->total) {
                spreadsheet_put_phrase(&s, PHRASE("Total"));
                cells_put(&s, columns + 1, view_value(data, text_from(t->total)));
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
