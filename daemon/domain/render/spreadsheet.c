#include "render/spreadsheet.h"

#include <math.h>

#include "text/sink.h"

enum {
        PLAIN_DIGITS_MAX = 11 /* A spreadsheet shows longer numbers as 4.9E+11. */
};

void spreadsheet_put_unquoted_cell(Spreadsheet *s, Text text)
{
        if (s->column++ > 0)
                buffer_put_char(s->out, s->language ? ';' : ',');
        buffer_put(s->out, text);
}

static bool needs_apostrophe(const Spreadsheet *s, Text text)
{
        size_t digits = 0;
        while (digits < text.len && char_is_digit(text.data[digits]))
                digits++;
        if (digits == text.len)
                return !s->is_for_programs && (digits > PLAIN_DIGITS_MAX || (digits > 1 && text.data[0] == '0'));
        return strchr(s->is_for_programs ? "=+-@\t\r" : "=+-@", text.data[0]) != NULL;
}

void spreadsheet_put_text(Spreadsheet *s, Text text)
{
        spreadsheet_put_unquoted_cell(s, TEXT(""));
        if (text.len == 0)
                return;
        text = sink_terminal(s->out->arena, s->is_for_programs ? text : text_trim(text));
        buffer_put(s->out, needs_apostrophe(s, text) ? TEXT("\"'") : TEXT("\""));
        for (size_t i = 0; i < text.len; i++) {
                buffer_put_char(s->out, text.data[i]);
                if (text.data[i] == '"')
                        buffer_put_char(s->out, '"');
        }
        buffer_put_char(s->out, '"');
}

void spreadsheet_put_phrase(Spreadsheet *s, const char *english)
{
        spreadsheet_put_text(s, text_from(phrase(s->language, english)));
}

void spreadsheet_put_number(Spreadsheet *s, double number, int decimals)
{
        spreadsheet_put_unquoted_cell(s, TEXT(""));
        if (!isfinite(number))
                return;
        const double scale = pow(10, decimals);
        const size_t start = s->out->len;
        buffer_putf(s->out, "%.15g", floor(number * scale + 0.5) / scale);
        char *point = memchr(s->out->data + start, '.', s->out->len - start);
        if (point && strchr(phrase(s->language, PHRASE("%whole%.%tenths%")), ','))
                *point = ',';
}

void spreadsheet_put_time(Spreadsheet *s, const Zone *zone, WallTime t)
{
        spreadsheet_put_unquoted_cell(s, TEXT(""));
        if (!wall_is_set(t))
                return;
        const Civil c = zone_local(zone, t);
        buffer_putf(s->out, "%04d-%02d-%02d %02d:%02d", c.year, c.month, c.day, c.hour, c.minute);
}

void spreadsheet_end_row(Spreadsheet *s)
{
        buffer_put_literal(s->out, "\r\n");
        s->column = 0;
}
