#include "init_leavers.h"

#include "config/roster_load.h"
#include "init_columns.h"

static bool date_is_ambiguous(Text text)
{
        DateTime t;
        return !datetime_parse(text, DATE_ORDER_UNKNOWN, &t) && datetime_parse(text, DATE_ORDER_DAY_FIRST, &t);
}

/* Returns a first or last day that the daemon could not read without date_order, or TEXT_NONE. */
static Text ambiguous_date_find(const InitAnswers *a, Arena *arena)
{
        CLEANUP(report_freep) Report *ignored = report_new();
        const CsvLayout layout = roster_layout(LIST_PEOPLE);
        CsvTable table;
        if (!a->people.data || csv_read(arena, TEXT(""), a->people, &layout, a->table_options, ignored, &table) < 0)
                return TEXT_NONE;
        if (table.date_order != DATE_ORDER_UNKNOWN)
                return TEXT_NONE;
        for (const CsvRow *row = table.rows; row < table.rows + table.count; row++)
                for (size_t column = PERSON_FROM; column <= PERSON_UNTIL && !row->fault; column++)
                        if (date_is_ambiguous(row->cells[column]))
                                return row->cells[column];
        return TEXT_NONE;
}

/* A column that is not copied, such as the date of birth, may show the order. */
static Text date_order_of_all_columns(const TableProfile *t)
{
        DateOrder order = DATE_ORDER_UNKNOWN;
        for (const TableColumn *column = t->columns; column < t->columns + t->count; column++)
                for (size_t row = 0; column->values && row < t->row_count; row++)
                        order |= datetime_order(column->values[row]);
        if (order == DATE_ORDER_DAY_FIRST)
                return TEXT("day-first");
        return order == DATE_ORDER_MONTH_FIRST ? TEXT("month-first") : TEXT_NONE;
}

static bool is_date_order(Text text)
{
        return choices_have(DATE_ORDER_NAMES, text);
}

bool init_date_order_ask(InitPrompt *p, InitAnswers *a)
{
        Arena *arena = p->q->arena;
        Text order = p->args->date_order;
        const Text example = order.data ? TEXT_NONE : ambiguous_date_find(a, arena);
        if (example.data)
                order = date_order_of_all_columns(&a->tables[LIST_PEOPLE].profile);
        if (example.data && !order.data) {
                const char *date = report_quote(arena, example);
                const InitQuestion question = {
                        "date-order",
                        arena_textf(arena, "Is %s in the people file day-first or month-first?", date).data,
                        is_date_order, "day-first or month-first"
                };
                if (!p->is_interactive)
                        a->has_ambiguous_dates = true;
                if (!prompt_ask(p, &question, TEXT_NONE, &order))
                        return false;
        }
        if (order.data)
                setting_add(arena, a->table_options, TEXT("date_order"), SETTING_TEXT)->text = order;
        return true;
}

void init_leavers_explain(const InitPrompt *p, const InitAnswers *a, Buffer *warnings)
{
        if (a->has_ambiguous_dates)
                buffer_put_literal(warnings,
                                   "ambiguous dates in the people file are ignored, so a leaver may stay active. "
                                   "Add --date-order day-first or --date-order month-first\n");
        if (a->possible_leaving_date.data) {
                const char *heading = report_quote(p->q->arena, a->possible_leaving_date);
                buffer_putf(warnings,
                            "if the column %s has leaving dates, add --column people.until=%s. Otherwise those people "
                            "get cases after they have left\n",
                            heading, heading);
                return;
        }
        if (!a->people.data || init_list_has_column(a, LIST_PEOPLE, PERSON_UNTIL) ||
            init_list_has_column(a, LIST_PEOPLE, PERSON_STATUS))
                return;
        fprintf(p->out, "No leaving date was found (--column people.until=HEADING), so people stay active until their "
                        "row is removed.\n");
}
