#include "files/csv_scan.h"

#include "base/buffer.h"
#include "text/name_index.h"
#include "values/number.h"
#include "values/spelling.h"

static bool line_end_take(CsvScanner *s)
{
        s->has_line_end = text_scan(&s->rest, "\r\n") || text_scan(&s->rest, "\n") || text_scan(&s->rest, "\r");
        s->line += s->has_line_end;
        return s->has_line_end;
}

static Text unquoted_cell_take(CsvScanner *s)
{
        Text cell = { s->rest.data, 0 };
        while (cell.len < s->rest.len && cell.data[cell.len] != s->separator && cell.data[cell.len] != '\r' &&
               cell.data[cell.len] != '\n')
                cell.len++;
        s->rest = text_from_offset(s->rest, cell.len);
        return cell;
}

static Text quotes_undouble(Arena *arena, Text cell)
{
        if (!memchr(cell.data, '"', cell.len))
                return cell;
        Buffer b = buffer_in(arena);
        for (size_t i = 0; i < cell.len; i += cell.data[i] == '"' ? 2 : 1)
                buffer_put_char(&b, cell.data[i]);
        return buffer_text(&b);
}

/* Takes a quoted cell, whose opening quote has already been consumed. */
static Text quoted_cell_take(CsvScanner *s)
{
        unsigned lines = 0;
        for (size_t i = 0; i < s->rest.len; i++) {
                if (s->rest.data[i] == '"' && (++i == s->rest.len || s->rest.data[i] != '"')) {
                        const Text cell = { s->rest.data, i - 1 };
                        s->rest = text_from_offset(s->rest, i);
                        s->line += lines;
                        return quotes_undouble(s->arena, cell);
                }
                lines += s->rest.data[i] == '\n';
        }
        s->fault = "missing closing quote";
        s->is_in_quote = true;
        return TEXT("");
}

static Text cell_take(CsvScanner *s)
{
        while (s->separator != ' ' && text_starts(s->rest, TEXT(" ")))
                s->rest = text_from_offset(s->rest, 1);
        const char *start = s->rest.data;
        if (!text_scan(&s->rest, "\"") && !text_scan(&s->rest, "=\""))
                return unquoted_cell_take(s);
        Text cell = quoted_cell_take(s);
        if (s->fault || text_trim(unquoted_cell_take(s)).len == 0)
                return cell;
        /* Text follows the closing quote. In a cell like `"Joe" Marsh`, the quotes are part of the value. But if
         * they enclose a separator, a closing quote is missing. */
        if (memchr(cell.data, s->separator, cell.len) || text_has_control(cell))
                s->fault = "unexpected text after a cell's closing quote; write a quote inside a cell as two quotes";
        return (Text){ start, (size_t)(s->rest.data - start) };
}

/* Replaces Unicode spaces in the cell with ASCII spaces. */
static Text spaces_normalize(Arena *arena, Text cell)
{
        size_t at = 0;
        while (at < cell.len && ((unsigned char)cell.data[at] < 0x80 || text_blank_bytes(cell, at) == 0))
                at++;
        if (at == cell.len)
                return cell;
        Buffer b = buffer_in(arena);
        for (size_t i = 0, bytes; i < cell.len; i += MAX_OF(bytes, 1u)) {
                bytes = text_blank_bytes(cell, i);
                buffer_put_char(&b, bytes > 1 ? ' ' : cell.data[i]);
        }
        return text_trim(buffer_text(&b));
}

/* Trims the cell, and removes the escapes that keep a spreadsheet from reading text as a number or formula:
 * "=""0049""", '+49. */
static Text cell_clean(Arena *arena, Text written)
{
        Text cell = spaces_normalize(arena, text_trim(written));
        if (cell.len > 3 && text_starts(cell, TEXT("=\"")) && cell.data[cell.len - 1] == '"')
                return (Text){ cell.data + 2, cell.len - 3 };
        if (cell.len > 2 && cell.data[0] == '"' && memchr(cell.data + 1, '"', cell.len - 1) == cell.data + cell.len - 1)
                return (Text){ cell.data + 1, cell.len - 2 }; /* The cell was quoted twice. */
        if (cell.len > 1 && cell.data[0] == '\'' && strchr("+-=@0123456789", cell.data[1]))
                return text_from_offset(cell, 1);
        return cell;
}

static void row_take(CsvScanner *s)
{
        s->count = s->used = 0;
        s->row_line = s->line;
        for (;; s->rest = text_from_offset(s->rest, 1)) {
                if (s->count == CSV_COLUMNS_MAX) {
                        s->fault = "too many columns (limit: 16384)";
                        return;
                }
                Text cell = cell_clean(s->arena, cell_take(s));
                s->cells = arena_grow(s->arena, s->cells, s->count, &s->capacity, sizeof(Text));
                s->cells[s->count++] = cell;
                if (cell.len > 0)
                        s->used = s->count;
                if (s->fault || line_end_take(s) || s->rest.len == 0)
                        return;
        }
}

bool csv_scan_row(CsvScanner *s)
{
        for (s->follows_gap = false; s->rest.len > 0 && !s->fault; s->follows_gap = true) {
                row_take(s);
                if ((s->used > 0 || s->keeps_empty_rows) && !s->fault)
                        return true;
        }
        return false;
}

typedef struct HeaderChoice {
        CsvScanner at;
        size_t known, width;
} HeaderChoice;

static void header_search(CsvScanner s, CsvIsHeading *is_heading, const void *userdata, HeaderChoice *best)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        CsvScanner before = s;
        s.arena = scratch;
        for (int row = 0; row <= CSV_TITLE_ROWS_MAX && csv_scan_row(&s); row++) {
                size_t known = 0;
                for (size_t i = 0; i < s.used; i++)
                        known += s.cells[i].len > 0 && is_heading(userdata, s.cells[i]);
                if (known > best->known || (known == best->known && row == 0 && s.count > best->width))
                        *best = (HeaderChoice){ before, known, s.count };
                /* A row with three known headings is no title. A later row with more headings would be a second
                 * header row. */
                if (known >= 3)
                        break;
                before.rest = s.rest;
                before.line = s.line;
        }
        /* Let the caller hit the limit on columns too, so that it reports the error. */
        if (s.fault && s.count == CSV_COLUMNS_MAX && best->known == 0)
                *best = (HeaderChoice){ before, 0, s.count };
}

CsvScanner csv_scan_begin(Arena *arena, Text content, CsvIsHeading *is_heading, const void *userdata)
{
        CsvScanner s = { .arena = arena, .rest = content, .line = 1 };
        Text separators = TEXT(",;\t|");
        s.rest.len -= text_ends(content, TEXT("\x1a"));     /* the DOS end-of-file mark */
        if (s.rest.len > 4 && text_scan(&s.rest, "sep=")) { /* Excel's way to name the separator */
                separators = (Text){ s.rest.data, 1 };
                s.rest = text_from_offset(s.rest, 1);
                (void)line_end_take(&s);
        }
        s.separator = separators.data[0];
        HeaderChoice best = { .at = s, .width = 1 };
        for (size_t i = 0; i < separators.len; i++) {
                s.separator = separators.data[i];
                header_search(s, is_heading, userdata, &best);
        }
        return best.at;
}

static Text skip_punctuation(Text text)
{
        while (text.len > 0 && strchr(" _-.:*#\r\n", text.data[0]))
                text = text_from_offset(text, 1);
        return text;
}

bool csv_heading_equal(Text a, Text b)
{
        Text x = skip_punctuation(a), y = skip_punctuation(b);
        while (x.len > 0 && y.len > 0 && char_lower(x.data[0]) == char_lower(y.data[0])) {
                x = skip_punctuation(text_from_offset(x, 1));
                y = skip_punctuation(text_from_offset(y, 1));
        }
        if (x.len == 0 || y.len == 0)
                return x.len == y.len;
        return ((x.data[0] | y.data[0]) & 0x80) && names_match(a, b);
}

bool csv_row_has_content(const CsvScanner *s)
{
        for (size_t i = 0; i < s->used; i++)
                for (const char *at = s->cells[i].data; at < s->cells[i].data + s->cells[i].len; at++)
                        if (char_is_letter(*at) || char_is_digit(*at) || *at == '*' || (uint8_t)*at >= 0x80)
                                return true;
        return false;
}

bool csv_row_is_total(const CsvScanner *s)
{
        Number n;
        size_t at = 0;
        while (at + 1 < s->used && s->cells[at].len == 0)
                at++;
        Text first = { s->cells[at].data, s->cells[at].len - text_ends(s->cells[at], TEXT(":")) };
        if (!spelling_is_one_of(first, "total|totals|grand total|sum|count|summe|gesamt"))
                return false;
        for (size_t i = at + 1; i < s->used; i++)
                if (s->cells[i].len > 0 && !number_parse(s->cells[i], &n))
                        return false;
        return true;
}
