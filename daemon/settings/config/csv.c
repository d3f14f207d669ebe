#include "config/csv.h"

#include <errno.h>
#include <stdio.h>

#include "files/csv_scan.h"
#include "files/file.h"
#include "values/spelling.h"

/* The positions in the file whose cells, joined with spaces, make one column. */
typedef struct ColumnPlaces {
        size_t *at;
        size_t count, capacity;
} ColumnPlaces;

typedef struct CsvReader {
        Arena *arena;
        Report *report;
        Text file;
        const CsvLayout *layout;
        const Setting *mapping; /* this table's group in `columns`, or NULL */
        CsvScanner scan;
        Text *headings;
        bool *is_taken; /* of each heading */
        size_t width, header_cells; /* the latter with empty ones at the end */
        ColumnPlaces *places;
        bool has_numbers; /* in a required column other than the first */
} CsvReader;

#define csv_error(c, ...) report_error((c)->report, (c)->file, (c)->scan.row_line, __VA_ARGS__)

/* ---- Header ---- */

static bool is_heading(const void *userdata, Text cell)
{
        const CsvReader *c = userdata;
        for (size_t i = 0; i < c->layout->column_count && !c->layout->columns[i].takes_all_headings; i++) {
                const CsvColumn *column = &c->layout->columns[i];
                if (csv_heading_equal(cell, text_from(column->name)))
                        return true;
                for (Text rest = text_from(column->aliases), alias; text_split(&rest, '|', &alias);)
                        if (csv_heading_equal(cell, alias))
                                return true;
                for (const Setting *item = NULL; (item = setting_item(setting_get(c->mapping, column->name), item));)
                        if (!item->is_bad && csv_heading_equal(cell, item->text))
                                return true;
        }
        return false;
}

static const char *column_names(const CsvReader *c)
{
        Buffer b = buffer_in(c->report->arena);
        for (size_t i = 0; i < c->layout->column_count; i++)
                buffer_putf(&b, "%s%s", i > 0 ? ", " : "", c->layout->columns[i].name);
        return buffer_text(&b).data;
}

/* "territory or owner" */
static const char *required_column_names(const CsvReader *c)
{
        Buffer b = buffer_in(c->report->arena);
        for (size_t i = 0; i < c->layout->column_count; i++)
                if (c->layout->columns[i].is_required)
                        buffer_putf(&b, "%s%s", b.len > 0 ? " or " : "", c->layout->columns[i].name);
        return b.len > 0 ? buffer_text(&b).data : c->layout->columns[0].name;
}

static void mapping_check(const CsvReader *c)
{
        for (const Setting *s = c->mapping ? c->mapping->first : NULL; s; s = s->next) {
                bool is_known = false;
                for (size_t i = 0; i < c->layout->column_count; i++)
                        is_known |= text_is(s->name, c->layout->columns[i].name);
                if (!is_known)
                        report_error(c->report, s->file, s->line, "columns.%s: unknown column %s; the columns are %s",
                                     c->layout->name, report_quote(c->report->arena, s->name), column_names(c));
        }
}

static bool heading_take(CsvReader *c, const CsvColumn *column, Text heading, ColumnPlaces *places)
{
        size_t found = 0;
        for (size_t i = 0; i < c->width; i++) {
                if (!csv_heading_equal(c->headings[i], heading))
                        continue;
                places->at = arena_grow(c->arena, places->at, places->count, &places->capacity, sizeof(size_t));
                places->at[places->count++] = i;
                c->is_taken[i] = true;
                found++;
        }
        if (found > 1 && !column->takes_all_headings)
                csv_error(c, "column %s appears twice", report_quote(c->report->arena, heading));
        return found > 0;
}

/* The standard heading still counts if a mapped one is missing, so that the file and the mapping can change separately. */
static void column_place(CsvReader *c, const CsvColumn *column, ColumnPlaces *places)
{
        const Setting *mapped = setting_get(c->mapping, column->name);
        for (const Setting *item = NULL; (item = setting_item(mapped, item));) {
                if (item->is_bad || text_is(item->text, "-"))
                        return;
                if (!heading_take(c, column, item->text, places))
                        report_warning(c->report, c->file, c->scan.row_line,
                                       "columns.%s.%s: the file has no heading %s", c->layout->name, column->name,
                                       report_quote(c->report->arena, item->text));
        }
        if (places->count > 0 || (heading_take(c, column, text_from(column->name), places) && !column->takes_all_headings) ||
            mapped)
                return;
        for (Text rest = text_from(column->aliases), alias; text_split(&rest, '|', &alias);)
                if (heading_take(c, column, alias, places) && !column->takes_all_headings)
                        return;
}

/* A misspelt optional heading must not go unnoticed. A mapping, even an empty one, says that extra columns are expected. */
static void unused_headings_report(const CsvReader *c)
{
        Arena *arena = c->report->arena;
        Buffer unused = buffer_in(arena);
        for (size_t i = 0; i < c->width && c->layout->name && !c->mapping; i++) {
                Suggestion nearest = suggestion_for(c->headings[i]);
                if (c->is_taken[i] || text_is_empty(c->headings[i]))
                        continue;
                for (size_t j = 0; j < c->layout->column_count; j++)
                        if (c->places[j].count == 0)
                                suggestion_offer(&nearest, text_from(c->layout->columns[j].name));
                if (nearest.nearest.data)
                        report_warning(c->report, c->file, c->scan.row_line, "ignoring unknown column %s%s",
                                       report_quote(arena, c->headings[i]), suggestion_text(&nearest, arena));
                else
                        buffer_putf(&unused, "%s%s", unused.len > 0 ? ", " : "", report_quote(arena, c->headings[i]));
        }
        if (unused.len > 0)
                report_warning(c->report, c->file, c->scan.row_line,
                               "ignoring extra columns: %s. To use one, map it in columns.%s. To silence this "
                               "warning, set columns = { %s = { }; };",
                               buffer_text(&unused).data, c->layout->name, c->layout->name);
}

/* A spreadsheet that read the file with another separator saves each row as one cell. */
static const char *one_cell_fault(const CsvReader *c)
{
        size_t separators = 0;
        for (size_t i = 0; c->scan.count == 1 && i < c->scan.cells[0].len; i++)
                separators += strchr(",;\t", c->scan.cells[0].data[i]) != NULL;
        if (separators == 0 || separators + 1 < c->width)
                return NULL;
        return "the whole row is in one cell; import the file into your spreadsheet with the correct separator, and "
               "save it again";
}

/* The headings are not listed, because a file without any would show a customer's row. */
static void missing_column_report(const CsvReader *c, const CsvColumn *column)
{
        if (!column->is_named_by_user) {
                csv_error(c, "column \"%s\" is missing; if it has another heading, set columns.%s.%s", column->name,
                          c->layout->name, column->name);
                return;
        }
        Suggestion nearest = suggestion_for(text_from(column->name));
        for (size_t i = 0; i < c->width; i++)
                if (!c->is_taken[i])
                        suggestion_offer(&nearest, c->headings[i]);
        csv_error(c, "column %s, which a lookup reads, is missing%s", report_quote(c->report->arena, nearest.wanted),
                  suggestion_text(&nearest, c->report->arena));
}

static void header_read(CsvReader *c)
{
        const CsvLayout *layout = c->layout;
        size_t found = 0;
        if (one_cell_fault(c)) {
                csv_error(c, "%s", one_cell_fault(c));
                return;
        }
        c->width = c->scan.used;
        c->header_cells = c->scan.count;
        c->headings = memcpy(arena_array(c->arena, Text, c->width), c->scan.cells, c->width * sizeof(Text));
        c->is_taken = arena_array(c->arena, bool, c->width);
        c->places = arena_array(c->arena, ColumnPlaces, layout->column_count);
        for (size_t i = 0; i < layout->column_count; i++) {
                column_place(c, &layout->columns[i], &c->places[i]);
                found += c->places[i].count;
        }
        if (found == 0 && layout->name) {
                csv_error(c, "found no column named %s; put the headings (%s) in one of the first %d rows, or map "
                             "your own headings in columns.%s",
                          required_column_names(c), column_names(c), CSV_TITLE_ROWS_MAX, layout->name);
                return;
        }
        unused_headings_report(c);
        for (size_t i = 0; i < layout->column_count; i++)
                if (layout->columns[i].is_required && c->places[i].count == 0)
                        missing_column_report(c, &layout->columns[i]);
}

/* ---- Rows that are not data ---- */

static bool is_footer_text(Text text)
{
        return spelling_is_one_of(spelling_word(text),
                                  "generated|exported|printed|confidential|copyright|page|report|source|total|end") ||
               text_ends(text, TEXT(" rows)")) || text_ends(text, TEXT(" rows affected)")) ||
               text_ends(text, TEXT(" rows")) || text_ends(text, TEXT(" records")) ||
               text_ends(text, TEXT(" records)"));
}

/* "Exported by" with its value in the next cell. */
static bool is_footer_label(const CsvScanner *s)
{
        Text verb = spelling_word(s->cells[0]);
        return s->used == 2 && spelling_is_one_of(verb, "generated|exported|printed") &&
               spelling_is_one_of(text_trim(text_from_offset(s->cells[0], verb.len)), ":|by|by:|on|on:|at|at:");
}

/* A footer is a run of totals and single cells up to the end of the file. It must not look like a record that was cut off
 * or has only an id. If it is not one, *data_until is the line before which no footer starts. */
static bool footer_starts(const CsvReader *c, unsigned *data_until)
{
        CsvScanner ahead = c->scan;
        bool is_certain = false, has_words = false;
        if (c->width == 1 || ahead.row_line < *data_until ||
            (!ahead.follows_gap && !csv_row_is_total(&ahead) && !is_footer_text(ahead.cells[0])))
                return false;
        for (bool is_first = true; is_first || csv_scan_row(&ahead); is_first = false) {
                /* A territory "Total" may have an owner with a numeric id. */
                bool is_sum = csv_row_is_total(&ahead) && (ahead.used == 1 || c->scan.follows_gap || !c->has_numbers);
                bool is_phrase = memchr(ahead.cells[0].data, ' ', ahead.cells[0].len) || ahead.count < c->width;
                *data_until = ahead.line;
                if (ahead.used > 1 && !is_sum && !is_footer_label(&ahead))
                        return false;
                is_certain |= is_sum || is_footer_label(&ahead) || (is_phrase && is_footer_text(ahead.cells[0]));
                has_words |= is_phrase && ahead.has_line_end;
                if (is_first) { /* leave the cells of the current row alone */
                        ahead.cells = NULL;
                        ahead.capacity = 0;
                }
        }
        if (ahead.fault || !(is_certain || has_words))
                return false;
        if (!is_certain)
                report_warning(c->report, c->file, c->scan.row_line, "ignoring the rest of the file as a footer");
        return true;
}

/* A comment, the header again on a new page, or the line that SQL clients draw below it. */
static bool is_decoration(const CsvReader *c)
{
        const CsvScanner *s = &c->scan;
        bool is_header = s->used == c->width;
        for (size_t i = 0; i < s->used; i++)
                is_header = is_header && text_equal(s->cells[i], c->headings[i]);
        return is_header || !csv_row_has_content(s) || (s->used == 1 && text_starts(s->cells[0], TEXT("# ")));
}

/* ---- Data ---- */

static bool are_bounds(Text low, Text high)
{
        bool has_digit = false;
        for (size_t i = 0; low.len == high.len && i < low.len; i++) {
                if (char_is_digit(low.data[i]) != char_is_digit(high.data[i]))
                        return false;
                has_digit |= char_is_digit(low.data[i]);
        }
        return has_digit && text_compare(low, high) <= 0;
}

static Text cell_of(const CsvReader *c, size_t column)
{
        const ColumnPlaces *places = &c->places[column];
        Text cell = places->count > 0 ? TEXT("") : TEXT_NONE;
        for (size_t i = 0; i < places->count; i++) {
                Text part = places->at[i] < c->scan.count ? c->scan.cells[places->at[i]] : TEXT_NONE;
                const bool is_range = c->layout->columns[column].takes_bounds && places->count == 2 && are_bounds(cell, part);
                const Text separator = c->layout->columns[column].takes_all_headings ? TEXT(" | ") : TEXT(" ");
                if (part.len > 0 && (c->layout->columns[column].is_required || !text_means_null(part)))
                        cell = cell.len > 0 ? arena_join(c->arena, cell, is_range ? TEXT("-") : separator, part) : part;
        }
        return cell;
}

static const char *row_misfit(const CsvReader *c)
{
        const CsvScanner *s = &c->scan;
        if (s->used <= c->width)
                return s->count < c->width ? one_cell_fault(c) : NULL;
        return arena_textf(c->arena,
                           "this row has %zu cells, but the header has %zu; put quotes around cells that contain the separator",
                           s->used, c->width)
                .data;
}

static TextList raw_cells(const CsvReader *c)
{
        const size_t count = c->scan.used;
        return (TextList){ memcpy(arena_array(c->arena, Text, count + 1), c->scan.cells, count * sizeof(Text)), count };
}

static void rows_visit(CsvReader *c, CsvVisit *visit, void *userdata)
{
        Text *cells = arena_array(c->arena, Text, c->layout->column_count);
        unsigned data_until = 0;
        while (csv_scan_row(&c->scan) && !footer_starts(c, &data_until)) {
                if (is_decoration(c))
                        continue;
                const char *fault = row_misfit(c);
                if (c->scan.count < c->width && !c->scan.has_line_end)
                        csv_error(c, "the last row has only %zu of %zu cells and no final line break; the file seems to be truncated",
                                  c->scan.count, c->width);
                else if (fault && !c->layout->keeps_misfits)
                        csv_error(c, "%s", fault);
                for (size_t i = 0; i < c->layout->column_count; i++) {
                        cells[i] = cell_of(c, i);
                        if (i > 0 && c->layout->columns[i].is_required)
                                c->has_numbers |= text_integer(cells[i], &(int64_t){ 0 });
                }
                const bool has_surplus = fault || c->scan.count > c->header_cells;
                visit(&(CsvRow){ c->scan.row_line, cells, fault, has_surplus ? raw_cells(c) : (TextList){ 0 } }, userdata);
        }
}

typedef struct RowCollector {
        Arena *arena, *report_arena;
        const CsvLayout *layout;
        CsvTable table;
} RowCollector;

static void row_collect(const CsvRow *row, void *userdata)
{
        RowCollector *all = userdata;
        CsvTable *table = &all->table;
        const size_t count = all->layout->column_count;
        for (size_t i = 0; i < count; i++)
                if (!row->fault && all->layout->date_columns >> i & 1)
                        table->date_order |= datetime_order(row->cells[i]);
        table->rows = arena_grow(all->report_arena, table->rows, table->count, &table->capacity, sizeof(CsvRow));
        table->rows[table->count] = *row;
        table->rows[table->count++].cells = memcpy(arena_array(all->arena, Text, count), row->cells, count * sizeof(Text));
}

static uint64_t row_hash(const CsvRow *row, size_t columns)
{
        uint64_t hash = 0;
        for (size_t i = 0; i < columns; i++)
                hash = hash * 31 + text_hash(row->cells[i]);
        return hash;
}

static bool row_equal(const CsvRow *a, const CsvRow *b, size_t columns)
{
        for (size_t i = 0; i < columns; i++)
                if (!text_equal(a->cells[i], b->cells[i]))
                        return false;
        return !a->fault == !b->fault;
}

/* Exports that join two tables have rows twice. */
static void table_drop_repeats(Arena *arena, CsvTable *table, size_t columns)
{
        size_t slots = 16, kept = 0;
        while (slots < table->count * 2)
                slots *= 2;
        const CsvRow **seen = arena_array(arena, const CsvRow *, slots);
        for (size_t i = 0; i < table->count; i++) {
                size_t slot = row_hash(&table->rows[i], columns) & (slots - 1);
                while (seen[slot] && !row_equal(seen[slot], &table->rows[i], columns))
                        slot = (slot + 1) & (slots - 1);
                if (seen[slot])
                        continue;
                table->rows[kept] = table->rows[i];
                seen[slot] = &table->rows[kept++];
        }
        table->count = kept;
}

DateOrder csv_configured_date_order(const Setting *options)
{
        Text order = setting_text(options, "date_order");
        return text_is(order, "day-first")     ? DATE_ORDER_DAY_FIRST
               : text_is(order, "month-first") ? DATE_ORDER_MONTH_FIRST
                                               : DATE_ORDER_UNKNOWN;
}

int csv_visit(Arena *arena, Text file, Text content, const CsvLayout *layout, const Setting *options, Report *report,
              CsvVisit *visit, void *userdata)
{
        const size_t errors_before = report->errors;
        CsvReader c = { arena, report, file, layout, setting_get(setting_get(options, "columns"), layout->name) };
        Text text = content;
        if (!file_decode(arena, file, (FileEncoding){ 0 }, &text, report))
                return -EINVAL;
        if (text.len > 0 && strchr("{[<", text.data[0])) {
                report_error(report, file, 1,
                             "the file contains a web server's response instead of a table; open it to see the error");
                return -EINVAL;
        }
        mapping_check(&c);
        c.scan = csv_scan_begin(arena, text, is_heading, &c);
        if (csv_scan_row(&c.scan))
                header_read(&c);
        else if (!c.scan.fault)
                report_error(report, file, 0, "the file is empty; its first row must contain the column headings");
        if (report->errors == errors_before)
                rows_visit(&c, visit, userdata);
        if (c.scan.fault)
                report_error(report, file, c.scan.line, "%s", c.scan.fault);
        return report->errors > errors_before ? -EINVAL : 0;
}

int csv_read(Arena *arena, Text file, Text content, const CsvLayout *layout, const Setting *options, Report *report,
             CsvTable *ret)
{
        RowCollector all = { arena, report->arena, layout };
        const int r = csv_visit(arena, file, content, layout, options, report, row_collect, &all);
        if (r < 0)
                return r;
        if (csv_configured_date_order(options) != DATE_ORDER_UNKNOWN)
                all.table.date_order = csv_configured_date_order(options);
        table_drop_repeats(report->arena, &all.table, layout->column_count);
        *ret = all.table;
        return 0;
}

/* ---- Cells that a spreadsheet has damaged ---- */

/* "4,93055E+11": a long number as a spreadsheet shows it, whose last digits are gone. */
static bool is_rounded(Text text)
{
        static const char digits[] = "0123456789";
        char cell[32];
        if (snprintf(cell, sizeof(cell), TEXT_F, TEXT_ARG(text)) >= (int)sizeof(cell))
                return false;
        const char *rest = cell + strspn(cell, digits);
        if (rest > cell && (*rest == '.' || *rest == ','))
                rest += 1 + strspn(rest + 1, digits);
        return rest > cell && rest[0] == 'E' && rest[1] == '+' && rest[2] && !rest[2 + strspn(rest + 2, digits)];
}

/* "#REF!", "#NAME?", "#N/A", in any language of the spreadsheet. */
static bool is_failed_formula(Text cell)
{
        return cell.data[0] == '#' &&
               (strchr("!?", cell.data[cell.len - 1]) || text_is(cell, "#N/A") || text_is(cell, "#NV"));
}

const char *csv_cell_fault(const char *name, Text cell, Arena *arena)
{
        if (text_is_empty(cell))
                return NULL;
        if (text_has_control(cell))
                return arena_textf(arena, "%s contains control characters, such as a line break", name).data;
        const char *why = is_rounded(cell)          ? "was rounded by a spreadsheet; format the column as text and "
                                                      "enter the value again"
                          : is_failed_formula(cell) ? "is a spreadsheet formula error; fix it in the spreadsheet"
                                                    : NULL;
        return why ? arena_textf(arena, "%s %s %s", name, report_quote(arena, cell), why).data : NULL;
}

/* ---- The header alone ---- */

static bool may_be_heading(const void *userdata UNUSED, Text cell)
{
        return !char_is_digit(cell.data[0]) && !memchr(cell.data, ';', cell.len) && !memchr(cell.data, '\t', cell.len);
}

/* Returns whether most of the next rows do not fit under the current one. */
static bool is_narrower_than_next_rows(const CsvReader *c, size_t rows_max)
{
        CsvScanner ahead = c->scan;
        ahead.cells = NULL;
        ahead.capacity = 0;
        size_t rows = 0, misfits = 0;
        for (; rows < rows_max && csv_scan_row(&ahead); rows++)
                misfits += ahead.used > c->scan.used || (ahead.count == 1 && c->scan.used > 1);
        return misfits * 2 > rows;
}

/* A row without a known heading is a title if it has one cell, or if the next rows do not fit under it. */
static bool is_title(const CsvReader *c)
{
        for (size_t i = 0; i < c->scan.used; i++)
                if (is_heading(c, c->scan.cells[i]))
                        return false;
        return c->scan.used == 1 || is_narrower_than_next_rows(c, 1) ||
               is_narrower_than_next_rows(c, CSV_TITLE_ROWS_MAX);
}

static bool header_scan(CsvReader *c, Text text, CsvIsHeading *test)
{
        c->scan = csv_scan_begin(c->arena, text, test, c);
        return csv_scan_row(&c->scan);
}

/* Also finds a header in which no heading is known. */
static bool unknown_header_scan(CsvReader *c, Text text)
{
        if (!header_scan(c, text, is_heading))
                return false;
        if (!is_title(c))
                return true;
        if (!header_scan(c, text, may_be_heading))
                return false;
        for (int row = 0; row < CSV_TITLE_ROWS_MAX && is_narrower_than_next_rows(c, CSV_TITLE_ROWS_MAX); row++)
                if (!csv_scan_row(&c->scan))
                        return false;
        return true;
}

CsvHeader csv_header_read(Arena *arena, Text content, const CsvLayout *layout, const Setting *options)
{
        CLEANUP(report_freep) Report *ignored = report_new();
        CsvReader c = { arena, ignored, TEXT(""), layout, setting_get(setting_get(options, "columns"), layout->name) };
        Text text = content;
        if (!file_decode(arena, c.file, (FileEncoding){ 0 }, &text, ignored))
                return (CsvHeader){ 0 };
        if (text.len == 0 || strchr("{[<", text.data[0]) || !unknown_header_scan(&c, text))
                return (CsvHeader){ 0 };
        header_read(&c);
        CsvHeader header = { c.headings, c.is_taken, c.width };
        for (size_t i = 0; c.places && i < layout->column_count; i++)
                header.found_columns |= (uint32_t)(c.places[i].count > 0) << i;
        return header;
}

/* ---- A copy without the unused columns ---- */

/* Quotes every possible separator, and what csv_read() takes for the start of a web server's response. */
void csv_cell_write(Buffer *copy, Text cell)
{
        bool needs_quotes = false;
        for (size_t i = 0; i < cell.len; i++)
                needs_quotes |= strchr(",;|\t\r\n\"{[<", cell.data[i]) != NULL;
        if (!needs_quotes) {
                buffer_put(copy, cell);
                return;
        }
        buffer_put_char(copy, '"');
        for (size_t i = 0; i < cell.len; i++)
                buffer_put(copy, cell.data[i] == '"' ? TEXT("\"\"") : (Text){ cell.data + i, 1 });
        buffer_put_char(copy, '"');
}

static void row_copy(const CsvReader *c, Buffer *copy)
{
        for (size_t i = 0, copied = 0; i < c->width; i++) {
                if (!c->is_taken[i])
                        continue;
                if (copied++ > 0)
                        buffer_put_char(copy, ',');
                csv_cell_write(copy, i < c->scan.count ? c->scan.cells[i] : TEXT(""));
        }
        buffer_put_char(copy, '\n');
}

Text csv_copy_used_columns(Arena *arena, Text file, Text content, const CsvLayout *layout, const Setting *options,
                           Report *report, CsvTable *left_out)
{
        CLEANUP(report_freep) Report *ignored = report_new();
        if (csv_read(arena, file, content, layout, options, ignored, &(CsvTable){ 0 }) < 0)
                return TEXT_NONE;

        CsvReader c = { arena, ignored, file, layout, setting_get(setting_get(options, "columns"), layout->name) };
        Text text = content;
        if (!file_decode(arena, file, (FileEncoding){ 0 }, &text, ignored) || !header_scan(&c, text, is_heading))
                return TEXT_NONE;
        header_read(&c);

        Buffer copy = buffer_in(arena);
        unsigned data_until = 0;
        row_copy(&c, &copy);
        c.report = report;
        while (csv_scan_row(&c.scan) && !footer_starts(&c, &data_until)) {
                if (is_decoration(&c))
                        continue;
                const char *fault = row_misfit(&c);
                if (!fault) {
                        row_copy(&c, &copy);
                        continue;
                }
                /* The row's cells may have shifted from an unused column into a used one. */
                left_out->rows = arena_grow(arena, left_out->rows, left_out->count, &left_out->capacity, sizeof(CsvRow));
                left_out->rows[left_out->count++] = (CsvRow){ .line = c.scan.row_line, .fault = fault };
        }
        return buffer_text(&copy);
}
