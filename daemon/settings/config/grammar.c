#include "config/grammar.h"

#include <stdlib.h>

enum {
        OPEN_MAX = 64 /* what is deeper is refused by its depth, later */
};

typedef enum PieceKind {
        PIECE_END,
        PIECE_WORD, /* a name, a number, true or false; or what should stand in quotes */
        PIECE_TEXT, /* with its quotes */
        PIECE_OPEN, /* a text without its closing quote */
        PIECE_SIGN, /* one of = : ; , ( ) [ ] { } */
        PIECE_OTHER,
} PieceKind;

typedef struct Piece {
        PieceKind kind;
        size_t start, end;
} Piece;

typedef enum GrammarPlace {
        PLACE_NAME,    /* of a setting, or the end of its group */
        PLACE_EQUALS,  /* between a name and its value */
        PLACE_VALUE,   /* of a setting */
        PLACE_ELEMENT, /* the first of a list, or its end */
        PLACE_NEXT,    /* an element behind a comma */
        PLACE_AFTER,   /* a value */
} GrammarPlace;

typedef struct Grammar {
        Text file;
        char *text;
        size_t len, at;
        Report *report;
        bool is_over;
        GrammarPlace place;
        Piece piece;
        Piece name;            /* of the setting that is being read */
        Piece value;           /* the last text or word that was one; PIECE_END: it was a group or a list */
        bool runs_on;          /* the name stands right behind a value, with no ";" between them */
        size_t open[OPEN_MAX]; /* where the brackets stand that are open */
        size_t depth;
} Grammar;

/* ---- saying it -------------------------------------------------------------------------------------------------- */

static unsigned line_of(const Grammar *g, size_t at)
{
        return report_line((Text){ g->text, g->len }, at);
}

/* The first ends the walk: what follows may have been meant otherwise. */
static void slip(Grammar *g, size_t at, const char *format, ...) PRINTF_LIKE(3, 4);
static void slip(Grammar *g, size_t at, const char *format, ...)
{
        va_list args;
        va_start(args, format);
        Text message = arena_textv(g->report->arena, format, args);
        va_end(args);
        report_at(g->report, g->file, (Text){ g->text, g->len }, at, message);
        g->is_over = true;
}

/* ---- pieces ----------------------------------------------------------------------------------------------------- */

static bool stands_at(const Grammar *g, size_t at, const char *what)
{
        return text_starts((Text){ g->text + at, g->len - at }, text_from(what));
}

/* libconfig would leave out the rest of the file without a word. */
static void skip_comment(Grammar *g)
{
        size_t began = g->at;
        for (g->at += 2; g->at < g->len && !stands_at(g, g->at, "*/");)
                g->at++;
        if (g->at < g->len) {
                g->at += 2;
                return;
        }
        report_error(g->report, g->file, line_of(g, began), "this comment is not closed; add \"*/\"");
        g->is_over = true;
}

static void skip_blank(Grammar *g)
{
        while (g->at < g->len) {
                size_t bytes = text_blank_bytes((Text){ g->text, g->len }, g->at);
                if (bytes > 1)
                        memset(g->text + g->at, ' ', bytes);
                if (bytes > 0)
                        g->at += bytes;
                else if (stands_at(g, g->at, "/*"))
                        skip_comment(g);
                else if (g->text[g->at] == '#' || stands_at(g, g->at, "//"))
                        while (g->at < g->len && g->text[g->at] != '\n')
                                g->at++;
                else
                        return;
        }
}

static bool is_word(char c)
{
        return char_is_letter(c) || char_is_digit(c) || (c != '\0' && strchr("_.+-*", c));
}

/* Moves behind the closing quote; false: there is none. */
static bool skip_text(Grammar *g)
{
        for (g->at++; g->at < g->len && g->text[g->at] != '"'; g->at++)
                if (g->text[g->at] == '\\' && g->at + 1 < g->len)
                        g->at++;
        return g->at < g->len && g->at++;
}

static void take_piece(Grammar *g)
{
        skip_blank(g);
        char c = g->at < g->len ? g->text[g->at] : '\0';
        g->piece = (Piece){ .kind = PIECE_END, .start = g->at };
        if (c == '"') {
                g->piece.kind = skip_text(g) ? PIECE_TEXT : PIECE_OPEN;
        } else if (is_word(c)) {
                g->piece.kind = PIECE_WORD;
                while (g->at < g->len && is_word(g->text[g->at]))
                        g->at++;
        } else if (c != '\0') {
                g->piece.kind = strchr("=:;,()[]{}", c) ? PIECE_SIGN : PIECE_OTHER;
                g->at = text_next_character((Text){ g->text, g->len }, g->at);
        }
        g->piece.end = g->at;
}

static Text written(const Grammar *g, Piece piece)
{
        return (Text){ g->text + piece.start, piece.end - piece.start };
}

static const char *shown(const Grammar *g, Piece piece)
{
        return report_quote(g->report->arena, written(g, piece));
}

static bool is_sign(const Grammar *g, const char *signs)
{
        return g->piece.kind == PIECE_SIGN && strchr(signs, g->text[g->piece.start]);
}

static bool is_name(const Grammar *g)
{
        Text word = written(g, g->piece);
        return g->piece.kind == PIECE_WORD && !strchr("0123456789_+-.", word.data[0]) &&
               !memchr(word.data, '.', word.len) && !memchr(word.data, '+', word.len);
}

/* As libconfig takes them: also 1. and .5 and 5L. What follows a word is never a part of a number. */
static bool is_number(Text word)
{
        char *end;
        (void)strtod(word.data, &end);
        return end > word.data && strcspn(word.data, "0123456789") < word.len && /* and not "-inf" */
               strspn(end, "L") == (size_t)(word.data + word.len - end);
}

/* Whole numbers without an L have to fit in 32 bits, or libconfig gives another number. */
static bool is_too_large(Text word)
{
        char *end;
        bool is_hexadecimal = word.len > 2 && (word.data[1] | 32) == 'x';
        long long number = strtoll(word.data, &end, is_hexadecimal ? 16 : 10);
        return end == word.data + word.len && (number > INT32_MAX || number < -INT32_MAX);
}

/* libconfig 1.5 reads 010 as ten. Version 1.7 reads it as eight, and rejects 08. So the leading zeros of an integer are
 * replaced by spaces before libconfig sees them. */
static void leading_zeros_remove(Grammar *g)
{
        const Text word = written(g, g->piece);
        const size_t sign = word.data[0] == '-' || word.data[0] == '+';
        const size_t digits = strspn(word.data + sign, "0123456789");
        const bool is_integer = sign + digits + strspn(word.data + sign + digits, "L") == word.len;
        if (!is_integer || digits < 2 || word.data[sign] != '0')
                return;
        const size_t zeros = MIN_OF(strspn(word.data + sign, "0"), digits - 1);
        const char *before = shown(g, g->piece);
        char *start = g->text + g->piece.start;
        memmove(start + zeros, start, sign);
        memset(start, ' ', zeros);
        g->piece.start += zeros;
        report_warning(g->report, g->file, line_of(g, g->piece.start),
                       "%s is read as the decimal number " TEXT_F "; remove the leading zero%s", before,
                       TEXT_ARG(written(g, g->piece)), zeros > 1 ? "s" : "");
}

/* ---- what is no value ------------------------------------------------------------------------------------------- */

static bool is_in_list(const Grammar *g)
{
        return g->depth > 0 && g->text[g->open[g->depth - 1]] != '{';
}

/* All that was meant to be one value: up to the end of its line, or to what ends a value here, outside of the quotes
 * and brackets that it has itself. */
static Text value_meant(const Grammar *g, size_t start)
{
        const char *ends = is_in_list(g) ? ",)]" : ";}";
        size_t quotes = 0, brackets = 0, at = start;
        for (; at < g->len && !strchr("\r\n#", g->text[at]); at++) {
                char c = g->text[at];
                if (quotes % 2 == 0 && brackets == 0 && strchr(ends, c))
                        break;
                quotes += c == '"';
                brackets += c == '[';
                brackets -= c == ']' && brackets > 0;
        }
        return text_trim((Text){ g->text + start, at - start });
}

static size_t quote_bytes(Text text)
{
        static const char *const quotes[] = { "\"", "'", "`", "“", "”", "„", "‟", "‘", "’", "‚", "«", "»" };
        for (size_t i = 0; i < COUNT_OF(quotes); i++)
                if (text_starts(text, text_from(quotes[i])))
                        return strlen(quotes[i]);
        return 0;
}

/* In double quotes, with single ones within. */
static const char *as_text(const Grammar *g, Text value)
{
        Buffer b = buffer_in(g->report->arena);
        bool has_inner = quote_bytes(value) != 1 || strchr("\"'`", value.data[value.len - 1]);
        buffer_put_char(&b, '"');
        for (size_t i = 0, next; i < value.len; i = next) {
                size_t quote = quote_bytes(text_from_offset(value, i));
                next = quote ? i + quote : text_next_character(value, i);
                if (!quote)
                        buffer_put(&b, (Text){ value.data + i, next - i });
                else if (i > 0 && next < value.len && has_inner)
                        buffer_put_char(&b, '\'');
        }
        buffer_put_char(&b, '"');
        return buffer_text(&b).data;
}

/* Where a value should stand is something else. */
static void slip_value(Grammar *g)
{
        Piece p = g->piece;
        Text value = value_meant(g, p.start);
        size_t quote = quote_bytes(value);
        bool is_yes = text_is_in_any_case(value, "yes") || text_is_in_any_case(value, "on");
        bool is_no = text_is_in_any_case(value, "no") || text_is_in_any_case(value, "off");
        const char *behind = g->text + p.end + strspn(g->text + p.end, " ");
        bool is_below = g->place == PLACE_VALUE && line_of(g, g->name.end) < line_of(g, p.start);
        if (is_in_list(g) && is_name(g) && *behind == '=')
                slip(g, p.start, "named settings belong in { }, not in ( ) or [ ]");
        else if (p.kind == PIECE_OPEN)
                slip(g, p.start, "missing closing quote");
        else if (is_sign(g, "="))
                slip(g, p.start, "unexpected second \"=\"; remove it");
        else if (g->place == PLACE_NEXT && is_sign(g, ")]"))
                slip(g, p.start, "trailing comma before this %s; remove the comma", shown(g, p));
        else if (p.kind == PIECE_END || p.kind == PIECE_SIGN)
                slip(g, p.start, "expected a value here");
        else if (is_below)
                slip(g, g->name.start, "%s has no value; add a quoted string, or a group in { }", shown(g, g->name));
        else if (is_yes || is_no)
                slip(g, p.start, "a boolean must be true or false; write %s", is_yes ? "true" : "false");
        else
                slip(g, p.start, "a string needs %s; write %s",
                     quote == 0   ? "quotes"
                     : quote == 1 ? "double quotes"
                                  : "straight quotes",
                     as_text(g, value));
}

/* A curved quote in a text that stands where its end should be: its offset, or 0. */
static size_t curved_end(const Grammar *g, Piece text)
{
        for (size_t i = text.start; i < text.end; i++) {
                size_t bytes = quote_bytes((Text){ g->text + i, text.end - i });
                if (bytes > 1 && strchr(";,)]}", g->text[i + bytes]))
                        return i;
        }
        return 0;
}

/* In when = "nps < 7; owner = "hugo"; the first string ends at the opening quote of the next setting. */
static bool swallows_setting(const Grammar *g, Piece string)
{
        const Text content = { g->text + string.start, string.end - string.start - 1 };
        return memchr(content.data, ';', content.len) && text_ends(text_trim(content), TEXT("="));
}

/* Behind a value is something that cannot follow it: most often the value ended before it was meant to. */
static void slip_after(Grammar *g)
{
        Piece v = g->value;
        size_t curved = v.kind == PIECE_TEXT ? curved_end(g, v) : 0;
        const char *meant = v.kind == PIECE_END ? "" : as_text(g, value_meant(g, v.start));
        bool has_lines = memchr(g->text + v.start, '\n', v.end - v.start) != NULL;
        if (curved > 0)
                slip(g, curved, "a string must end with a straight quote; write \" here");
        else if (v.kind == PIECE_TEXT && has_lines)
                slip(g, v.start, "missing closing quote on this line");
        else if (v.kind == PIECE_TEXT && swallows_setting(g, v))
                slip(g, v.start, "missing closing quote before the \";\"");
        else if (v.kind == PIECE_TEXT)
                slip(g, v.end - 1, "this double quote ends the string early; use single quotes inside a string: %s", meant);
        else if (v.kind == PIECE_WORD)
                slip(g, v.start, "a string needs quotes; write %s", meant);
        else
                slip(g, g->piece.start, "unexpected %s; a \";\" or \",\" may be missing before it",
                     shown(g, g->piece));
}

/* ---- the walk --------------------------------------------------------------------------------------------------- */

/* A closing bracket, or the end. */
static void close_bracket(Grammar *g)
{
        size_t opened = g->depth > 0 ? g->open[g->depth - 1] : 0;
        char opener = g->text[opened], closer = opener == '{' ? '}' : opener == '(' ? ')' : ']';
        if (g->depth == 0 && g->piece.kind == PIECE_END)
                g->is_over = true;
        else if (g->depth == 0)
                slip(g, g->piece.start, "unmatched %s; remove it", shown(g, g->piece));
        else if (g->piece.kind == PIECE_END)
                slip(g, opened, "this \"%c\" is never closed; add the matching \"%c\"", opener,
                     closer);
        else if (g->text[g->piece.start] != closer)
                slip(g, g->piece.start, "the \"%c\" on line %u is still open; add \"%c\" here", opener,
                     line_of(g, opened), closer);
        else
                g->depth--;
        g->value.kind = PIECE_END;
        g->place = PLACE_AFTER;
}

static void read_name(Grammar *g)
{
        Text word = written(g, g->piece);
        const char *dot = g->piece.kind == PIECE_WORD ? memchr(word.data, '.', word.len) : NULL;
        if (g->piece.kind == PIECE_END || is_sign(g, ")]}")) {
                close_bracket(g);
        } else if (is_name(g)) {
                g->name = g->piece;
                g->place = PLACE_EQUALS;
        } else if (g->piece.kind == PIECE_WORD && is_number(word) && g->piece.start > 0 &&
                   g->text[g->piece.start - 1] == ',') {
                slip(g, g->piece.start - 1, "use a decimal point instead of a comma, as in 2.5");
        } else if (is_sign(g, ";,")) {
                slip(g, g->piece.start, "unexpected %s; remove it", shown(g, g->piece));
        } else if (stands_at(g, g->piece.start, "@include")) {
                report_error(
                        g->report, g->file, line_of(g, g->piece.start),
                        "@include is not supported; put the file in rules.d, policies.d, sources.d or channels.d "
                        "(routes must be in closedloopd.conf)");
                g->is_over = true;
        } else if (dot) {
                slip(g, g->piece.start, "write %s as " TEXT_F " = { %s = ...; };", shown(g, g->piece),
                     TEXT_ARG(((Text){ word.data, (size_t)(dot - word.data) })),
                     arena_text(g->report->arena, text_from_offset(word, (size_t)(dot + 1 - word.data))).data);
        } else if (g->piece.kind == PIECE_TEXT) {
                slip(g, g->piece.start, "a setting's name must not be quoted; write name = \"value\";");
        } else {
                slip(g, g->piece.start, "expected a setting name, as in name = \"value\"; or name = { ... };");
        }
}

/* Returns whether the current word is a whole value. In hours = 08:00; or to = 0171 555; it only begins a string that
 * lacks its quotes. */
static bool word_is_whole_value(const Grammar *g)
{
        const char *next = g->text + g->piece.end;
        next += strspn(next, " \t");
        return *next != ':' && !char_is_digit(*next);
}

static void read_value(Grammar *g)
{
        Text word = written(g, g->piece);
        bool is_flag = text_is_in_any_case(word, "true") || text_is_in_any_case(word, "false");
        if (is_sign(g, "([{")) {
                g->is_over = g->depth == OPEN_MAX;
                if (g->is_over)
                        return;
                g->open[g->depth++] = g->piece.start;
                g->place = is_in_list(g) ? PLACE_ELEMENT : PLACE_NAME;
        } else if (g->place == PLACE_ELEMENT && is_sign(g, ")]}")) {
                close_bracket(g);
        } else if (g->piece.kind == PIECE_TEXT || (g->piece.kind == PIECE_WORD && (is_flag || is_number(word)))) {
                g->value = g->piece;
                g->place = PLACE_AFTER;
                if (g->piece.kind != PIECE_WORD || is_flag)
                        return;
                if (is_too_large(word))
                        report_error(g->report, g->file, line_of(g, g->piece.start),
                                     "the integer " TEXT_F " is too large (limit: 2147483647); add the suffix L for a 64-bit integer",
                                     TEXT_ARG(word));
                else if (word_is_whole_value(g))
                        leading_zeros_remove(g);
        } else {
                slip_value(g);
        }
}

static void read_after_element(Grammar *g)
{
        bool is_text = g->piece.kind == PIECE_TEXT && g->value.kind == PIECE_TEXT;
        if (is_sign(g, ","))
                g->place = PLACE_NEXT;
        else if (is_sign(g, ";"))
                slip(g, g->piece.start, "separate items in ( ) or [ ] with \",\" instead of \";\"");
        else if (is_sign(g, ")]}") || g->piece.kind == PIECE_END)
                close_bracket(g);
        else if (is_text && g->piece.start == g->value.end)
                g->value.end = g->piece.end; /* doubled quotes: libconfig joins the two */
        else if (is_text || (is_sign(g, "([{") && g->value.kind == PIECE_END))
                slip(g, g->piece.start, "expected a comma here");
        else
                slip_after(g);
}

static void read_after_setting(Grammar *g)
{
        g->runs_on = g->value.kind != PIECE_END;
        if (is_sign(g, ";,")) {
                g->place = PLACE_NAME;
                g->runs_on = false;
        } else if (g->piece.kind == PIECE_TEXT && g->value.kind == PIECE_TEXT)
                g->value.end = g->piece.end; /* libconfig joins the two */
        else if (is_sign(g, ")]}") || g->piece.kind == PIECE_END || is_name(g))
                read_name(g);
        else
                slip_after(g);
}

bool grammar_check(Text file, char *text, size_t len, Report *report)
{
        Grammar g = { .file = file, .text = text, .len = len, .report = report };
        size_t errors_before = report->errors;
        for (take_piece(&g); !g.is_over; take_piece(&g)) {
                if (g.place == PLACE_NAME)
                        read_name(&g);
                else if (g.place == PLACE_EQUALS && is_sign(&g, "=:"))
                        g.place = PLACE_VALUE;
                else if (g.place == PLACE_EQUALS && g.runs_on)
                        slip_after(&g);
                else if (g.place == PLACE_EQUALS)
                        slip(&g, g.piece.start, "expected \"=\" after %s", shown(&g, g.name));
                else if (g.place != PLACE_AFTER)
                        read_value(&g);
                else if (is_in_list(&g))
                        read_after_element(&g);
                else
                        read_after_setting(&g);
        }
        return report->errors == errors_before;
}

GrammarCounts grammar_count(char *text, size_t len)
{
        Grammar g = { .text = text, .len = len };
        GrammarCounts counts = { 0 };
        for (take_piece(&g); g.piece.kind != PIECE_END; take_piece(&g)) {
                counts.words += g.piece.kind == PIECE_WORD;
                counts.strings += g.piece.kind == PIECE_TEXT;
                counts.aggregates += is_sign(&g, "([{");
        }
        return counts;
}
