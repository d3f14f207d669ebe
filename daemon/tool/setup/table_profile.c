#include "setup/table_profile.h"

#include <stdlib.h>

#include "detect/naming.h"
#include "files/csv_scan.h"
#include "values/placeholder.h"

enum {
        COLUMNS_MAX = 500 /* Further columns cannot be used. */
};

typedef struct ProfileRows {
        Arena *arena;
        size_t width;
        const Text **rows;
        size_t count, capacity;
} ProfileRows;

static void row_collect(const CsvRow *row, void *userdata)
{
        ProfileRows *all = userdata;
        if (row->fault)
                return;
        Text *cells = arena_array(all->arena, Text, all->width);
        memcpy(cells, row->cells, all->width * sizeof(Text));
        all->rows =
                (const Text **)arena_grow(all->arena, (void *)all->rows, all->count, &all->capacity, sizeof(Text *));
        all->rows[all->count++] = cells;
}

static bool heading_is_usable(const CsvHeader *header, size_t index)
{
        if (index >= COLUMNS_MAX || csv_heading_equal(header->headings[index], TEXT("")))
                return false;
        for (size_t i = 0; i < header->count; i++)
                if (i != index && csv_heading_equal(header->headings[i], header->headings[index]))
                        return false;
        return true;
}

static void column_fill(TableColumn *column, const ProfileRows *all, size_t cell, Arena *arena)
{
        Text *values = arena_array(arena, Text, all->count + 1);
        for (size_t row = 0; row < all->count; row++) {
                values[row] = all->rows[row][cell];
                column->filled += values[row].len > 0;
        }
        column->values = values;
}

TableProfile table_profile_read(Arena *arena, Text file, Text content, const CsvHeader *header, Report *report)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        TableProfile t = { arena, arena_array(arena, TableColumn, header->count + 1), header->count };
        CsvColumn *usable = arena_array(scratch, CsvColumn, t.count + 1);
        size_t *positions = arena_array(scratch, size_t, t.count + 1);
        ProfileRows all = { scratch };
        for (size_t i = 0; i < t.count; i++) {
                const Text heading = arena_text(arena, header->headings[i]);
                t.columns[i] = (TableColumn){ heading, words_from(arena, heading), .is_taken = header->is_taken[i] };
                if (!heading_is_usable(header, i))
                        continue;
                positions[all.width] = i;
                usable[all.width++] = (CsvColumn){ heading.data, .is_named_by_user = true };
        }

        const CsvLayout layout = { .columns = usable, .column_count = all.width, .keeps_misfits = true };
        const int r = csv_visit(arena, file, content, &layout, NULL, report, row_collect, &all);
        (void)r; /* The report has the reason, and the rows before the error still show what the columns contain. */
        t.row_count = all.count;
        for (size_t cell = 0; cell < all.width; cell++)
                column_fill(&t.columns[positions[cell]], &all, cell, arena);
        return t;
}

TableColumn *table_profile_find(const TableProfile *t, Text given)
{
        int64_t number;
        for (size_t i = 0; i < t->count && given.len > 0; i++)
                if (t->columns[i].heading.len > 0 && csv_heading_equal(t->columns[i].heading, given))
                        return &t->columns[i];
        if (!text_integer(given, &number) || number < 1 || (size_t)number > t->count)
                return NULL;
        return t->columns[number - 1].heading.len > 0 ? &t->columns[number - 1] : NULL;
}

Text table_column_example(const TableProfile *t, const TableColumn *column)
{
        for (size_t row = 0; column->values && row < t->row_count; row++)
                if (column->values[row].len > 0)
                        return column->values[row];
        return TEXT("");
}

bool table_column_is_mostly_distinct(const TableProfile *t, const TableColumn *column)
{
        if (column->filled == 0)
                return false;
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        Text *sorted = memcpy(arena_array(scratch, Text, t->row_count), column->values, t->row_count * sizeof(Text));
        qsort(sorted, t->row_count, sizeof(Text), text_order);
        size_t distinct = 0;
        for (size_t i = 0; i < t->row_count; i++)
                distinct += sorted[i].len > 0 && (i == 0 || !text_equal(sorted[i], sorted[i - 1]));
        return distinct * 4 >= column->filled * 3;
}

LookupTable table_column_index(const TableProfile *t, const TableColumn *column, Arena *arena)
{
        static const Value NO_VALUES[1];
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        LookupTable index = lookup_table_new(column->filled, 0, arena);
        for (size_t row = 0; column->values && row < t->row_count; row++, arena_reset(scratch)) {
                const uint64_t key = lookup_key_add(LOOKUP_KEY_START, column->values[row], scratch);
                if (key != 0 && !placeholder_is_identity(column->values[row]))
                        (void)lookup_table_add(&index, key, 0, NO_VALUES);
        }
        return index;
}
