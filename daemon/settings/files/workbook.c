#include "files/workbook.h"

#include <errno.h>
#include <math.h>
#include <stdlib.h>

#include "files/csv_scan.h"
#include "files/report.h"
#include "text/name_index.h"
#include "values/calendar.h"
#include "xml_part.h"

enum {
        INDEX_MIB_MAX = 4,
        STYLES_MIB_MAX = 64,
        STRINGS_MIB_MAX = 256,
        SHEET_MIB_MAX = 2048, /* This also limits the CSV, in which shared strings are repeated. */
        TEXT_BYTES_MAX = 1 << 20,
        FORMATS_MAX = 1 << 16,
        SHEETS_MAX = 1024,
        STRINGS_MAX = 1 << 23,
        ROWS_MAX = 1 << 20,
        PREVIEW_ROWS = 2000,
        TESTED_ROWS = 200,
        TESTED_BYTES = 1 << 20,
        DOMINANCE = 4, /* A sheet is chosen if it has at least this many times the cells of any other. */
};

typedef enum NumberFormat {
        FORMAT_NUMBER,
        FORMAT_DATE,
        FORMAT_TIME,
} NumberFormat;

typedef struct Sheet {
        Text name, relation, path;
        bool is_hidden;
        /* These members are measured on the sheet's first rows. */
        int64_t cells, width;
        bool has_results; /* At least one formula has a saved result other than 0. */
        bool has_score;
} Sheet;

typedef struct Workbook {
        Arena *arena;
        XmlArchive *archive;
        Text path, folder, strings_path, styles_path;
        Sheet *sheets;
        size_t sheet_count, sheet_capacity;
        bool counts_from_1904, is_uncalculated;
        uint8_t formats[FORMATS_MAX]; /* NumberFormat by numFmtId */
        Buffer styles;                /* NumberFormat by the cells' style number */
        bool is_in_styles, is_phonetic;
        Text *strings;
        size_t string_count, string_capacity;
        bool has_too_many_strings;
        Buffer text; /* The text of the current shared string or cell. */
} Workbook;

static int64_t attribute_number(const char **attributes, const char *name, int64_t fallback)
{
        int64_t number;
        return text_integer(xml_attribute(attributes, name), &number) && number >= 0 ? number : fallback;
}

static bool attribute_is_true(const char **attributes, const char *name)
{
        return text_is(xml_attribute(attributes, name), "1") || text_is(xml_attribute(attributes, name), "true");
}

/* ---- The list of sheets ---- */

static bool on_relation_element(void *userdata, Text name UNUSED, const char **attributes)
{
        Workbook *w = userdata;
        const Text type = xml_attribute(attributes, "Type"), id = xml_attribute(attributes, "Id");
        Text target = xml_attribute(attributes, "Target");
        if (!type.data || !target.data)
                return true;
        const bool is_absolute = text_scan(&target, "/");
        const Text path = arena_join(w->arena, is_absolute ? TEXT("") : w->folder, target);
        if (text_ends(type, TEXT("/officeDocument")))
                w->path = path;
        else if (text_ends(type, TEXT("/sharedStrings")))
                w->strings_path = path;
        else if (text_ends(type, TEXT("/styles")))
                w->styles_path = path;
        for (size_t i = 0; i < w->sheet_count; i++)
                if (text_equal(w->sheets[i].relation, id) && text_ends(type, TEXT("/worksheet")))
                        w->sheets[i].path = path;
        return true;
}

static bool on_workbook_element(void *userdata, Text name, const char **attributes)
{
        Workbook *w = userdata;
        w->counts_from_1904 |= attribute_is_true(attributes, "date1904");
        w->is_uncalculated |= attribute_is_true(attributes, "fullCalcOnLoad");
        if (!text_is(name, "sheet"))
                return true;
        const Text state = xml_attribute(attributes, "state");
        w->sheets = arena_grow(w->arena, w->sheets, w->sheet_count, &w->sheet_capacity, sizeof(Sheet));
        w->sheets[w->sheet_count++] = (Sheet){ arena_join(w->arena, xml_attribute(attributes, "name")),
                                               arena_text(w->arena, xml_attribute(attributes, "id")),
                                               .is_hidden = state.data && !text_is(state, "visible") };
        return w->sheet_count <= SHEETS_MAX;
}

/* Reads the list of sheets and the paths of the other parts. If the archive is not a workbook, it succeeds with no
 * sheets. */
static const char *sheet_list_read(Workbook *w)
{
        static const XmlHandlers RELATIONS = { on_relation_element, NULL, INDEX_MIB_MAX };
        const Text root = TEXT("_rels/.rels");
        const char *fault = xml_part_exists(w->archive, root) ? xml_part_read(w->archive, root, &RELATIONS, w) : NULL;
        if (fault || !w->path.data || !text_ends(w->path, TEXT(".xml")))
                return fault;
        const char *slash = strrchr(w->path.data, '/');
        w->folder = (Text){ w->path.data, slash ? (size_t)(slash + 1 - w->path.data) : 0 };
        const Text relations = arena_join(w->arena, w->folder, TEXT("_rels/"), text_from_offset(w->path, w->folder.len),
                                          TEXT(".rels"));
        fault = xml_part_read(w->archive, w->path, &(XmlHandlers){ on_workbook_element, NULL, INDEX_MIB_MAX }, w);
        if (w->sheet_count > SHEETS_MAX)
                return "the workbook has too many sheets (limit: 1024); save the sheet as CSV";
        return fault || w->sheet_count == 0 ? fault : xml_part_read(w->archive, relations, &RELATIONS, w);
}

/* ---- Number formats and strings ---- */

/* Classifies an Excel format code as number, date or time. Quoted and escaped characters are literal, and brackets
 * hold a colour, a condition or a locale, so all these are skipped. */
static NumberFormat format_code_classify(Text code)
{
        bool has_day = false, has_month = false, has_time = false;
        for (size_t i = 0; i < code.len; i++) {
                const char c = char_lower(code.data[i]);
                if (c == '"' || c == '[')
                        i += 1 + strcspn(code.data + i + 1, c == '"' ? "\"" : "]");
                i += strchr("\\_*", c) != NULL;
                if (c == '#' || (c == '0' && !has_time))
                        return FORMAT_NUMBER;
                has_day |= c == 'd' || c == 'y';
                has_month |= c == 'm';
                has_time |= c == 'h' || c == 's' || c == ':';
        }
        if (has_day || (has_month && !has_time))
                return FORMAT_DATE;
        return has_time ? FORMAT_TIME : FORMAT_NUMBER;
}

static bool on_style_element_start(void *userdata, Text name, const char **attributes)
{
        Workbook *w = userdata;
        const int64_t id = attribute_number(attributes, "numFmtId", 0);
        w->is_in_styles |= text_is(name, "cellXfs");
        if (text_is(name, "numFmt") && id < FORMATS_MAX)
                w->formats[id] = (uint8_t)format_code_classify(xml_attribute(attributes, "formatCode"));
        else if (text_is(name, "xf") && w->is_in_styles)
                buffer_put_char(&w->styles, (char)(id < FORMATS_MAX ? w->formats[id] : FORMAT_NUMBER));
        return true;
}

static bool on_style_element_end(void *userdata UNUSED, Text name, Text content UNUSED)
{
        return !text_is(name, "cellXfs");
}

/* Appends to the current text, and decodes escapes like _x000D_, which Excel uses because XML cannot hold control
 * characters. */
static void text_append_unescaped(Workbook *w, Text text)
{
        for (size_t i = 0; i < text.len && !w->is_phonetic && w->text.len < TEXT_BYTES_MAX; i++) {
                const char *at = text.data + i;
                if (*at != '_' || at[1] != 'x' || strspn(at + 2, "0123456789ABCDEFabcdef") != 4 || at[6] != '_') {
                        buffer_put_char(&w->text, *at);
                        continue;
                }
                const uint32_t code = (uint32_t)strtoul(at + 2, NULL, 16);
                const bool is_control = code < ' ' && code != '\r' && code != '\n';
                const bool is_surrogate = code >= 0xd800 && code <= 0xdfff;
                const uint32_t valid = is_surrogate ? 0xfffd : code;
                buffer_put_character(&w->text, is_control ? ' ' : valid);
                i += 6;
        }
}

static bool on_string_element_start(void *userdata, Text name, const char **attributes UNUSED)
{
        ((Workbook *)userdata)->is_phonetic |= text_is(name, "rPh");
        return true;
}

static bool on_string_element_end(void *userdata, Text name, Text content)
{
        Workbook *w = userdata;
        w->is_phonetic &= !text_is(name, "rPh");
        if (text_is(name, "t"))
                text_append_unescaped(w, content);
        if (!text_is(name, "si"))
                return true;
        w->has_too_many_strings = w->string_count == STRINGS_MAX;
        if (w->has_too_many_strings)
                return false;
        w->strings = arena_grow(w->arena, w->strings, w->string_count, &w->string_capacity, sizeof(Text));
        w->strings[w->string_count++] = arena_text(w->arena, buffer_text(&w->text));
        w->text.len = 0;
        return true;
}

static const char *styles_and_strings_read(Workbook *w)
{
        static const uint8_t BUILT_IN[][3] = {
                { 14, 22, FORMAT_DATE }, { 18, 21, FORMAT_TIME }, { 27, 36, FORMAT_DATE }, { 32, 33, FORMAT_TIME },
                { 45, 47, FORMAT_TIME }, { 50, 58, FORMAT_DATE }, { 71, 81, FORMAT_DATE },
        };
        static const XmlHandlers STYLES = { on_style_element_start, on_style_element_end, STYLES_MIB_MAX },
                                 STRINGS = { on_string_element_start, on_string_element_end, STRINGS_MIB_MAX };
        const char *fault = NULL;
        for (size_t i = 0; i < COUNT_OF(BUILT_IN); i++)
                memset(w->formats + BUILT_IN[i][0], BUILT_IN[i][2], 1U + BUILT_IN[i][1] - BUILT_IN[i][0]);
        if (xml_part_exists(w->archive, w->styles_path))
                fault = xml_part_read(w->archive, w->styles_path, &STYLES, w);
        if (!fault && xml_part_exists(w->archive, w->strings_path))
                fault = xml_part_read(w->archive, w->strings_path, &STRINGS, w);
        return w->has_too_many_strings ? "the workbook has too many strings (limit: 8388608); save the sheet as CSV"
                                       : fault;
}

/* ---- Cells ---- */

typedef struct SheetPass {
        Workbook *w;
        Sheet *sheet;
        FILE *csv;       /* If NULL, the pass writes nothing and only measures the first rows. */
        bool is_preview; /* only the first rows are written */
        int64_t row, filled_rows, bytes, uncalculated;
        bool has_dates;
        int64_t column, written_columns; /* Columns are counted from 1. */
        char type;                       /* The cell's type: n(umber), s(hared), b(oolean), e(rror) or t(ext). */
        NumberFormat format;
        bool has_formula;
        const char *fault;
} SheetPass;

/* Formats a numeric cell as a number, date or time. A number with three decimals gets a fourth, so that 1.234 cannot
 * be read as 1234. */
static Text number_text(SheetPass *p, Text written, char buffer[static 64])
{
        enum {
                DAYS_1900 = 25569, /* Days from the workbook's epoch to 1970. */
                DAYS_1904 = 24107,
                DAYS_MAX = 2957003,
        };
        double number;
        if (!text_number(written, &number) || (p->format == FORMAT_NUMBER && !strpbrk(written.data, ".eE")))
                return written;
        if (p->format == FORMAT_NUMBER || number < 0 || number > DAYS_MAX) {
                const int len = snprintf(buffer, 63, "%.15g", number);
                buffer[len] = '0';
                return (Text){ buffer,
                               (size_t)len + (len > 4 && buffer[len - 4] == '.' && !memchr(buffer, 'e', (size_t)len)) };
        }
        p->has_dates = true;
        const double days = number - (p->w->counts_from_1904 ? DAYS_1904 : DAYS_1900);
        const Civil c = civil_from_us(llround(days * 86400) * SPAN_SECOND.us);
        (void)snprintf(buffer, 64, "%04d-%02d-%02d %02d:%02d:%02d", (int)c.year, c.month, c.day, c.hour, c.minute,
                       c.second);
        if (number < 1 || (p->format == FORMAT_TIME && number < 366))
                return text_from(buffer + sizeof("2026-01-01"));
        return (Text){ buffer, number == floor(number) ? strlen("2026-01-01") : strlen(buffer) };
}

static Text cell_text(SheetPass *p, char buffer[static 64])
{
        const Text text = buffer_text(&p->w->text);
        int64_t index;
        /* Libraries that write formulas cannot compute them, and store nothing or 0. */
        p->sheet->has_results |= p->has_formula && text.len > 0 && !text_is(text, "0");
        const bool lacks_result = text.len == 0 || (p->w->is_uncalculated && !p->sheet->has_results);
        if (p->has_formula && p->type == 'n' && lacks_result) {
                p->uncalculated++;
                return TEXT("");
        }
        if (text.len == 0 || p->type == 'e')
                return TEXT("");
        if (p->type == 'b')
                return text_from(text_is(text, "0") ? "false" : "true");
        if (p->type != 's')
                return p->type == 'n' ? number_text(p, text, buffer) : text;
        if (text_integer(text, &index) && (uint64_t)index < p->w->string_count)
                return p->w->strings[index];
        p->fault = "the workbook is corrupt: a cell refers to a missing string";
        return TEXT("");
}

static void commas_write_up_to(SheetPass *p, int64_t column)
{
        for (; p->written_columns < column; p->written_columns++, p->bytes++)
                if (p->written_columns > 0)
                        (void)putc_unlocked(',', p->csv);
}

/* Measures or writes the completed cell. The sheet's width comes from the rows that may be the header, so a cell
 * beyond it has no heading and is dropped. */
static void cell_end(SheetPass *p)
{
        char buffer[64];
        const Text text = cell_text(p, buffer);
        if (text.len > 0 && !p->csv) {
                p->sheet->cells++;
                p->written_columns = p->column;
                if (p->filled_rows <= CSV_TITLE_ROWS_MAX + 2)
                        p->sheet->width = MAX_OF(p->sheet->width, p->column);
        }
        if (text.len == 0 || !p->csv || p->column > p->sheet->width)
                return;
        if (p->column <= p->written_columns)
                p->fault = "the workbook is corrupt: its cells are out of order";
        commas_write_up_to(p, p->column);
        (void)putc_unlocked('"', p->csv);
        for (size_t i = 0; i < text.len; i++) {
                if (text.data[i] == '"')
                        (void)putc_unlocked('"', p->csv);
                (void)putc_unlocked(text.data[i], p->csv);
        }
        (void)putc_unlocked('"', p->csv);
        p->bytes += (int64_t)text.len;
        if (p->bytes > (int64_t)SHEET_MIB_MAX << 20)
                p->fault = "the sheet is too large when unpacked (limit: 2048 MiB)";
}

static void cell_start(SheetPass *p, const char **attributes)
{
        const Text place = xml_attribute(attributes, "r"), type = xml_attribute(attributes, "t");
        const uint64_t style = (uint64_t)attribute_number(attributes, "s", 0);
        int64_t column = 0;
        for (size_t i = 0; i < place.len && char_is_letter(place.data[i]) && column <= CSV_COLUMNS_MAX; i++)
                column = column * 26 + char_lower(place.data[i]) - 'a' + 1;
        p->column = column > 0 ? column : p->column + 1;
        if (p->column > CSV_COLUMNS_MAX)
                p->fault = "too many columns (limit: 16384)";
        p->type = type.len == 0 ? 'n' : type.len == 1 ? type.data[0] : 't';
        p->format = style < p->w->styles.len ? (NumberFormat)p->w->styles.data[style] : FORMAT_NUMBER;
        p->has_formula = false;
        p->w->text.len = 0;
}

static bool on_sheet_element_start(void *userdata, Text name, const char **attributes)
{
        SheetPass *p = userdata;
        if (text_is(name, "c")) {
                cell_start(p, attributes);
        } else if (text_is(name, "row")) {
                /* The workbook omits empty rows. Restore them, because they separate titles and footers from the
                 * data. */
                const int64_t row = MIN_OF(attribute_number(attributes, "r", 0), (int64_t)ROWS_MAX);
                for (p->row++; p->csv && p->row < row; p->row++)
                        (void)putc_unlocked('\n', p->csv);
                p->column = p->written_columns = 0;
        }
        p->has_formula |= text_is(name, "f");
        return on_string_element_start(p->w, name, attributes) && !p->fault;
}

static bool on_sheet_element_end(void *userdata, Text name, Text content)
{
        SheetPass *p = userdata;
        if (text_is(name, "v") || text_is(name, "t")) {
                text_append_unescaped(p->w, content);
        } else if (text_is(name, "c")) {
                cell_end(p);
        } else if (text_is(name, "row")) {
                p->filled_rows += p->written_columns > 0;
                if (p->csv && p->written_columns > 0)
                        commas_write_up_to(p, p->sheet->width);
                if (p->csv)
                        (void)putc_unlocked('\n', p->csv);
        }
        p->w->is_phonetic &= !text_is(name, "rPh");
        return !p->fault && (p->is_preview ? p->filled_rows < TESTED_ROWS : p->csv || p->filled_rows < PREVIEW_ROWS);
}

static const char *sheet_measure_or_convert(SheetPass *p)
{
        static const XmlHandlers CELLS = { on_sheet_element_start, on_sheet_element_end, SHEET_MIB_MAX };
        const char *fault = p->sheet->path.data ? xml_part_read(p->w->archive, p->sheet->path, &CELLS, p) : NULL;
        return fault ? fault : p->fault;
}

/* ---- Choosing the sheet ---- */

static const char *sheet_names(const Workbook *w, const Sheet *except, bool needs_cells)
{
        Buffer b = buffer_in(w->arena);
        for (const Sheet *s = w->sheets; s < w->sheets + w->sheet_count; s++)
                if (s != except && (s->cells > 0 || !needs_cells))
                        buffer_putf(&b, "%s%s", b.len > 0 ? ", " : "", report_quote(w->arena, s->name));
        return buffer_text(&b).data;
}

static const char *sheet_find_and_measure(Workbook *w, Text name, WorkbookResult *result, Sheet **ret)
{
        size_t index = 0;
        int64_t number;
        while (index < w->sheet_count && !(text_is_utf8(name) && names_match(w->sheets[index].name, name)))
                index++;
        if (index == w->sheet_count && text_integer(name, &number) && number > 0)
                index = (size_t)number - 1;
        result->needs_sheet = index >= w->sheet_count;
        if (result->needs_sheet)
                return arena_textf(w->arena, "there is no sheet %s; --sheet takes one of %s",
                                   report_quote(w->arena, name), sheet_names(w, NULL, false))
                        .data;
        *ret = &w->sheets[index];
        return sheet_measure_or_convert(&(SheetPass){ w, *ret });
}

/* Converts the sheet's first rows, at most TESTED_BYTES, and passes them to the caller's test for a score. */
static bool sheet_has_score(Workbook *w, Sheet *s, SheetWanted wanted)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        char *bytes = arena_alloc(scratch, TESTED_BYTES + 1);
        FILE *csv = fmemopen(bytes, TESTED_BYTES, "w");
        must(csv != NULL);
        const char *fault = sheet_measure_or_convert(&(SheetPass){ w, s, csv, .is_preview = true });
        (void)fclose(csv);
        return !fault && wanted.has_score(wanted.userdata, text_from(bytes));
}

static const char *sheet_choose(Workbook *w, SheetWanted wanted, WorkbookResult *result, Sheet **ret)
{
        Sheet *largest = w->sheets, *chosen = w->sheets;
        size_t filled = 0, scored = 0;
        for (Sheet *s = w->sheets; s < w->sheets + w->sheet_count; s++) {
                const char *fault = s->is_hidden ? NULL : sheet_measure_or_convert(&(SheetPass){ w, s });
                if (fault)
                        return fault;
                filled += s->cells > 0;
                largest = s->cells > largest->cells ? s : largest;
        }
        for (Sheet *s = w->sheets; s < w->sheets + w->sheet_count; s++) {
                s->has_score = filled > 1 && wanted.has_score && s->cells > 0 && sheet_has_score(w, s, wanted);
                scored += s->has_score;
                if (s->has_score != chosen->has_score ? s->has_score : s->cells > chosen->cells)
                        chosen = s;
        }
        for (const Sheet *s = w->sheets; s < w->sheets + w->sheet_count; s++)
                result->needs_sheet |=
                        s != chosen && s->has_score == chosen->has_score && s->cells * DOMINANCE > chosen->cells;
        const char *others = sheet_names(w, result->needs_sheet ? NULL : chosen, true);
        if (result->needs_sheet)
                return arena_textf(w->arena, "several sheets could contain the responses; choose one with --sheet: %s",
                                   others)
                        .data;
        if (*others && (chosen == largest || scored > 1))
                result->other_sheets = arena_textf(
                        w->arena, "reading only the largest sheet%s, %s; to read another, use --sheet with one of %s",
                        chosen == largest ? "" : " with a score", report_quote(w->arena, chosen->name), others);
        *ret = chosen;
        return NULL;
}

const char *workbook_convert(int fd, SheetWanted sheet, FILE *csv, Arena *arena, WorkbookResult *result)
{
        CLEANUP(arena_freep) Arena *memory = arena_new(1 << 20);
        CLEANUP(xml_archive_freep) XmlArchive *archive = NULL;
        Workbook *w = arena_new_of(memory, Workbook);
        SheetPass pass = { w, .csv = csv };
        *result = (WorkbookResult){ 0 };
        const char *fault = xml_archive_open(fd, memory, &archive);
        *w = (Workbook){ memory, archive, .styles = buffer_in(memory), .text = buffer_in(memory) };
        fault = fault ? fault : sheet_list_read(w);
        if (!fault && w->sheet_count == 0)
                return NULL;
        fault = fault ? fault : styles_and_strings_read(w);
        if (!fault)
                fault = sheet.name.data ? sheet_find_and_measure(w, sheet.name, result, &pass.sheet)
                                        : sheet_choose(w, sheet, result, &pass.sheet);
        must(fault || pass.sheet);
        fault = fault ? fault : sheet_measure_or_convert(&pass);
        if (!fault && (fflush(csv) != 0 || ferror(csv)))
                fault = arena_textf(memory, "could not write a temporary file: %s", strerror(errno)).data;
        result->other_sheets = arena_text(arena, result->other_sheets);
        if (fault)
                return arena_text(arena, text_from(fault)).data;
        result->sheet = arena_text(arena, pass.sheet->name);
        if (pass.uncalculated > 0)
                result->formulas =
                        arena_textf(arena,
                                    "formulas without a saved result are treated as empty (%lld found); open the "
                                    "workbook in a spreadsheet program, recalculate it and save it",
                                    (long long)pass.uncalculated);
        if (pass.w->counts_from_1904 && !pass.has_dates)
                result->dates = TEXT("the workbook counts days from 1904, so a date that is shown as a plain number is "
                                     "read four years early; format such a column as dates");
        return NULL;
}
