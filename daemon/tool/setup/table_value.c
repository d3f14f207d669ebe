#include "setup/table_value.h"

#include "setup/value_column.h"

/* Returns rows from all over the table as responses, with the columns that are not taken and with `also`. */
static ResponseSample rows_sample(const TableProfile *t, const TableColumn *also)
{
        ResponseSample s = { t->arena };
        const size_t count = MIN_OF(t->row_count, (size_t)SAMPLE_RESPONSES_MAX);
        for (size_t i = 0; i < count; i++) {
                Buffer b = buffer_in(t->arena);
                JsonWriter w = json_writer(&b);
                json_open(&w, '{');
                for (const TableColumn *column = t->columns; column < t->columns + t->count; column++) {
                        if (!column->values || (column->is_taken && column != also))
                                continue;
                        json_key_text(&w, column->heading);
                        json_put_text(&w, column->values[i * t->row_count / count]);
                }
                json_close(&w, '}');
                (void)sample_add(&s, buffer_text(&b));
        }
        sample_analyse(&s);
        return s;
}

ColumnGuess table_value_guess(const TableProfile *t)
{
        const ResponseSample s = rows_sample(t, NULL);
        ValueColumn v = { 0 };
        value_column_detect_missing_settings(&s, &(SourcePlan){ 0 }, TEXT_NONE, &v);
        TableColumn *column = v.leaf ? table_profile_find(t, v.leaf->name) : NULL;
        return (ColumnGuess){ { column }, column ? CERTAINTY_LIKELY : CERTAINTY_NONE };
}

/* Returns the currency that the most cells state. */
static Text usual_currency(const ResponseSample *s, const ValueColumn *v)
{
        Text *stated = arena_array(s->arena, Text, s->count + 1), usual = TEXT_NONE;
        size_t most = 0;
        for (size_t i = 0; i < s->count; i++) {
                Amount amount;
                const JsonValue *cell = json_get(s->responses[i], v->leaf->name);
                if (!value_column_parse_cell(v, cell, s->arena, &amount) || amount.currency.len == 0)
                        continue;
                stated[i] = amount.currency;
                size_t count = 0;
                for (size_t j = 0; j <= i; j++)
                        count += stated[j].len > 0 && currency_equal(stated[j], stated[i]);
                if (count > most) {
                        most = count;
                        usual = stated[i];
                }
        }
        return currency_code(usual);
}

bool table_column_holds_numbers(const TableProfile *t, const TableColumn *column)
{
        const ResponseSample s = rows_sample(t, column);
        const SampleLeaf *leaf = sample_leaf_or_empty(&s, column->heading);
        return leaf->filled == 0 || value_column_is_mostly_numeric(&s, leaf);
}

TableValue table_value_read(const TableProfile *t, const TableColumn *column, Text currency)
{
        const ResponseSample s = rows_sample(t, column);
        SourcePlan plan = { 0 };
        ValueColumn v = { sample_leaf_or_empty(&s, column->heading) };
        value_column_detect_missing_settings(&s, &plan, currency, &v);
        value_column_map(&s, &v, &plan);

        /* Once the field has a unit, the daemon reports each cell that states another currency, and ignores it. */
        if (plan.value.mixes_currencies && !v.currencies && !currency.data) {
                v.label = usual_currency(&s, &v);
                value_column_map(&s, &v, &plan);
        }
        return (TableValue){
                .unit = plan.value.unit,
                .decimal_mark = plan.value.decimal_mark,
                .mixes_currencies = plan.value.mixes_currencies && v.currencies,
        };
}
