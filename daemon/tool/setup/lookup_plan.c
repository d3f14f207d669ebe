#include "setup/lookup_plan.h"

#include "setup/source_plan.h"

void lookup_plan_add(LookupPlan *lookup, LookupPlanField field, Arena *arena)
{
        lookup->fields = arena_grow(arena, lookup->fields, lookup->count, &lookup->capacity, sizeof(LookupPlanField));
        lookup->fields[lookup->count++] = field;
}

void lookup_plan_add_text(LookupPlan *lookup, Text name, Text heading, Arena *arena)
{
        const FieldTable known = field_table_known();
        Text options = TEXT("");
        /* A region identifies nobody, and scores can be grouped only by a field that is never erased. */
        if (text_is(name, "region"))
                options = TEXT(" label = \"Region\"; erased_with = \"nothing\";");
        else if (!field_find(&known, name, &(FieldId){ 0 }) && !text_is(name, INIT_ACCOUNT_MANAGER))
                options = arena_textf(arena, " label = %s;", conf_quote(arena, heading));
        lookup_plan_add(lookup, (LookupPlanField){ arena_text(arena, name), heading, options }, arena);
}

bool lookup_plan_fills(const LookupPlan *lookup, const char *name)
{
        for (size_t i = 0; i < lookup->count; i++)
                if (text_is(lookup->fields[i].name, name))
                        return true;
        return false;
}

CsvLayout lookup_plan_layout(const LookupPlan *lookup, CsvLayout layout, Arena *arena)
{
        CsvColumn *columns = arena_array(arena, CsvColumn, layout.column_count + lookup->count + 1);
        for (size_t i = 0; i < layout.column_count; i++)
                columns[i] = layout.columns[i];
        if (lookup->key.heading.data)
                columns[layout.column_count++] =
                        (CsvColumn){ lookup->key.heading.data, true, .is_named_by_user = true };
        for (size_t i = 0; i < lookup->count; i++)
                columns[layout.column_count++] =
                        (CsvColumn){ lookup->fields[i].heading.data, true, .is_named_by_user = true };
        layout.columns = columns;
        return layout;
}

static void field_put(Buffer *b, const LookupPlanField *field)
{
        const char *heading = conf_quote(b->arena, field->heading);
        if (field->options.len > 0)
                buffer_putf(b, "%s = { at = %s;%s };", field->name.data, heading, field->options.data);
        else
                buffer_putf(b, "%s = %s;", field->name.data, heading);
}

static void accounts_put(Buffer *b, const LookupPlan *lookup)
{
        buffer_putf(b, "  { file = \"%s\";", lookup->file);
        if (lookup->encoding.data)
                buffer_putf(b, " encoding = \"" TEXT_F "\";", TEXT_ARG(lookup->encoding));
        buffer_put_literal(b, "\n    match = { ");
        field_put(b, &lookup->key);
        buffer_put_literal(b, " };\n    fields = {\n");
        for (size_t i = 0; i < lookup->count; i++) {
                buffer_put_literal(b, "      ");
                field_put(b, &lookup->fields[i]);
                buffer_put_char(b, '\n');
        }
        buffer_put_literal(b, "    }; }");
}

static void territories_put(Buffer *b, const LookupPlan *lookup)
{
        buffer_put_literal(b, "  # Without a file, the response's row in territories.csv is used.\n  { fields = { ");
        for (size_t i = 0; i < lookup->count; i++) {
                field_put(b, &lookup->fields[i]);
                buffer_put_char(b, ' ');
        }
        buffer_put_literal(b, "}; }");
}

/* The accounts come first, because their table may supply the territory. */
void lookup_plans_put(Buffer *b, const LookupPlan *accounts, const LookupPlan *territories)
{
        if (accounts->count + territories->count == 0)
                return;
        buffer_put_literal(b, "# Tables that supply the fields which a response lacks.\nlookups = (\n");
        if (accounts->count > 0)
                accounts_put(b, accounts);
        if (accounts->count > 0 && territories->count > 0)
                buffer_put_literal(b, ",\n");
        if (territories->count > 0)
                territories_put(b, territories);
        buffer_put_literal(b, "\n);\n\n");
}
