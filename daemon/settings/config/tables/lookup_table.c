/* lookup_table.c - reads the rows of a lookup, from its own file or from territories.csv.
 *
 * A file may have 100,000 rows and many other columns, so it is read in one pass that keeps only the values and a copy of
 * the used columns. Each row has the same line and the same faults in the copy as in the file. */
#include "config/lookup_load.h"
#include "config/roster_load.h"
#include "values/placeholder.h"

enum {
        FAULTS_SHOWN = 10, /* of one file */
        SHARED_TEXTS = 1024,
};

/* Reads cells into the configuration's arena. */
typedef struct CellReader {
        Loader *l;
        const FieldLookup *lookup;
        Text *shared; /* recent texts by hash, so that the rows of one manager or region share theirs; may be NULL */
} CellReader;

/* ---- cells ------------------------------------------------------------------------------------------------------- */

static const char *unreadable_remedy(ValueWhy why)
{
        if (why == WHY_AMBIGUOUS)
                return "set the field's decimal_mark to \".\" or \",\"";
        if (why == WHY_CURRENCY)
                return "convert it, or correct the unit";
        return "correct it, or add it to the field's placeholders";
}

static Text text_keep(const CellReader *reader, Text text)
{
        if (!reader->shared)
                return arena_text(reader->l->arena, text);
        Text *shared = &reader->shared[text_hash(text) % SHARED_TEXTS];
        if (!text_equal(*shared, text))
                *shared = arena_text(reader->l->arena, text);
        return *shared;
}

/* Sets *ret to the cell's value, which is unknown if the function returns a fault. */
static const char *cell_read(const CellReader *reader, const FieldPlace *place, Text heading, Text cell, Value *ret)
{
        Loader *l = reader->l;
        const FieldType type = l->config->fields.fields[place->field].type;
        *ret = (Value){ .type = VALUE_UNKNOWN };

        /* Only an identifier loses its meaning by being rounded. */
        const bool is_scientific = type == FIELD_TYPE_NUMBER && cell.len > 0 && char_is_digit(cell.data[0]);
        const char *fault = is_scientific ? NULL : csv_cell_fault(heading.data, cell, l->scratch);
        if (fault)
                return fault;

        const bool keeps_text = type == FIELD_TYPE_TEXT || type == FIELD_TYPE_LIST;
        const Value value = keeps_text ? field_value_of_cell(place, type, text_keep(reader, cell), l->arena)
                                       : field_value_of_cell(place, type, cell, l->scratch);
        if (value_is_unreadable(&value) || value_is_ambiguous(&value))
                return arena_textf(l->scratch, "%s is %s; %s", heading.data, value_why_text(value.why),
                                   unreadable_remedy(value.why))
                        .data;
        *ret = value;
        return NULL;
}

/* Sets *ret to the field's value in the row. Returns the fault of a cell that was ignored, or NULL. */
static const char *field_read(const CellReader *reader, const LookupField *field, const Text *cells, Value *ret)
{
        const char *fault = NULL;
        *ret = (Value){ .type = VALUE_UNKNOWN };
        for (size_t i = 0; i < field->column_count; i++) {
                const size_t column = field->columns[i];
                Value part;
                const char *cell_fault =
                        cell_read(reader, &field->place, reader->lookup->headings[column], cells[column], &part);
                if (cell_fault)
                        fault = cell_fault;
                if (part.type == VALUE_UNKNOWN)
                        continue;
                if (ret->type == VALUE_TEXT)
                        part.text = arena_join(reader->l->arena, ret->text, field->place.join, part.text);
                *ret = part;
                if (!field->place.join.data || part.type != VALUE_TEXT)
                        break;
        }
        return fault;
}

/* Returns the lookup's columns, after `skipped` ones that the caller fills in. */
static CsvColumn *columns_make(const FieldLookup *lookup, size_t skipped, bool are_required, Arena *arena)
{
        CsvColumn *columns = arena_array(arena, CsvColumn, skipped + lookup->heading_count);
        for (size_t i = 0; i < lookup->heading_count; i++)
                columns[skipped + i] = (CsvColumn){ lookup->headings[i].data, are_required, .is_named_by_user = true };
        return columns;
}

/* ---- a file of its own ------------------------------------------------------------------------------------------- */

typedef struct TableReader {
        Loader *l;
        const FieldLookup *lookup;
        CellReader cells;
        LookupTable table;
        Value *values; /* of the current row */
        size_t fault_count;
        Buffer copy;
        unsigned copy_line; /* the next one */
} TableReader;

/* Operators hear of a subject once, so it is the same for all rows with one kind of fault. */
static void fault_report(TableReader *reader, unsigned line, Text kind, const char *fault, const char *effect)
{
        Loader *l = reader->l;
        const Text file = reader->lookup->file;
        if (reader->fault_count++ < FAULTS_SHOWN)
                loader_fault(l, file, line, arena_join(l->scratch, file, TEXT(": "), kind), "%s (%s)", fault, effect);
}

static void copy_add(TableReader *reader, const Text *cells, unsigned line)
{
        Buffer *copy = &reader->copy;
        for (; reader->copy_line < line; reader->copy_line++)
                buffer_put_char(copy, '\n');
        const size_t start = copy->len;
        for (size_t i = 0; i < reader->lookup->heading_count; i++) {
                csv_cell_write(copy, cells ? cells[i] : TEXT(""));
                buffer_put_char(copy, i + 1 < reader->lookup->heading_count || !cells ? ',' : '\n');
        }
        /* The cells of a row that does not fit may come from unused columns. This one does not fit either. */
        if (!cells)
                buffer_put_literal(copy, "?\n");
        for (size_t i = start; i < copy->len; i++)
                reader->copy_line += copy->data[i] == '\n';
}

/* Returns 0 if the row has no key, as a subtotal has none. */
static uint64_t row_key(TableReader *reader, const CsvRow *row)
{
        const FieldLookup *lookup = reader->lookup;
        Arena *scratch = reader->l->scratch;
        uint64_t key = LOOKUP_KEY_START;
        for (size_t i = 0; i < lookup->key_count; i++) {
                const Text heading = lookup->headings[lookup->keys[i].column],
                           cell = row->cells[lookup->keys[i].column];
                const char *fault = csv_cell_fault(heading.data, cell, scratch);
                if (fault) {
                        fault_report(reader, row->line, heading, fault, "the row is skipped");
                        return 0;
                }
                const ArenaMark mark = arena_mark(scratch);
                key = placeholder_is_identity(cell) ? 0 : lookup_key_add(key, cell, scratch);
                arena_rewind(scratch, mark);
        }
        return key;
}

static void row_add(const CsvRow *row, void *userdata)
{
        TableReader *reader = userdata;
        const FieldLookup *lookup = reader->lookup;
        copy_add(reader, row->fault ? NULL : row->cells, row->line);
        if (row->fault) {
                fault_report(reader, row->line, TEXT("cells"),
                             "the cells do not fit the headings; put quotes around cells that contain the separator",
                             "the row is skipped");
                return;
        }
        const uint64_t key = row_key(reader, row);
        if (key == 0)
                return;

        for (size_t i = 0; i < lookup->field_count; i++) {
                const LookupField *field = &lookup->fields[i];
                const char *fault = field_read(&reader->cells, field, row->cells, &reader->values[i]);
                if (fault)
                        fault_report(reader, row->line, lookup->headings[field->columns[0]], fault,
                                     "the cell is ignored");
        }

        const LookupRow *earlier = lookup_table_add(&reader->table, key, row->line, reader->values);
        if (earlier && earlier->conflict_line == row->line) {
                const Text fault =
                        arena_textf(reader->l->scratch, "line %u has the same %s, but other values; keep one",
                                    earlier->line, lookup->headings[lookup->keys[0].column].data);
                fault_report(reader, row->line, TEXT("duplicates"), fault.data, "neither row is used");
        }
}

/* Returns an upper bound for the number of rows, whatever the line ends are. */
static size_t rows_max(Text content)
{
        size_t line_feeds = 0, returns = 0;
        for (size_t i = 0; i < content.len; i++) {
                line_feeds += content.data[i] == '\n';
                returns += content.data[i] == '\r' && (i + 1 == content.len || content.data[i + 1] != '\n');
        }
        return line_feeds + returns + 1;
}

Text lookup_rows_read(Loader *l, FieldLookup *lookup, Text content)
{
        const CsvLayout layout = { .columns = columns_make(lookup, 0, true, l->scratch),
                                   .column_count = lookup->heading_count,
                                   .keeps_misfits = true };
        TableReader reader = {
                .l = l,
                .lookup = lookup,
                .cells = { l, lookup, arena_array(l->scratch, Text, SHARED_TEXTS) },
                .table = lookup_table_new(rows_max(content), lookup->field_count, l->arena),
                .values = arena_array(l->scratch, Value, lookup->field_count + 1),
                .copy = buffer_in(l->scratch),
                .copy_line = 1,
        };
        (void)buffer_room(&reader.copy, content.len); /* Growing in steps would leave earlier copies in the arena. */
        copy_add(&reader, lookup->headings, 1);
        if (csv_visit(l->scratch, lookup->file, content, &layout, NULL, l->report, row_add, &reader) < 0)
                return TEXT_NONE;

        if (reader.fault_count > FAULTS_SHOWN)
                report_warning(l->report, lookup->file, 0,
                               "%zu more rows or cells are ignored; correct the first %d to see them",
                               reader.fault_count - FAULTS_SHOWN, FAULTS_SHOWN);
        if (reader.table.count == 0 && reader.fault_count == 0)
                loader_fault(l, lookup->file, 1, lookup->file, "the table has no rows (no field is filled from it)");
        lookup->table = reader.table;
        lookup->checksum = text_hash(buffer_text(&reader.copy));
        return buffer_text(&reader.copy);
}

/* ---- territories.csv --------------------------------------------------------------------------------------------- */

/* An earlier version of the file may lack a column, and is still good for routing. */
CsvLayout lookup_extend_territory_layout(const Loader *l, CsvLayout layout)
{
        const FieldLookup *lookup = lookup_of_territories(&l->config->fields);
        if (!lookup)
                return layout;
        CsvColumn *columns = columns_make(lookup, layout.column_count, !l->lists, l->scratch);
        memcpy(columns, layout.columns, layout.column_count * sizeof(CsvColumn));
        layout.columns = columns;
        layout.column_count += lookup->heading_count;
        return layout;
}

const Value *lookup_territory_values(const RosterRow *row)
{
        Loader *l = row->l;
        const FieldLookup *lookup = lookup_of_territories(&l->config->fields);
        if (!lookup)
                return NULL;
        Value *values = arena_array(l->arena, Value, lookup->field_count + 1);
        for (size_t i = 0; i < lookup->field_count; i++) {
                const char *fault = field_read(&(CellReader){ l, lookup }, &lookup->fields[i],
                                               row->cells + TERRITORY_COLUMNS, &values[i]);
                if (fault)
                        row_fault(row, "%s (the cell is ignored)", fault);
        }
        return values;
}
