#include "expr_scan.h"

enum {
        FOUND_BYTES_MAX = 40
};

void scan_fault(Parser *p, size_t offset, const char *format, ...)
{
        if (p->has_fault)
                return;
        va_list args;
        va_start(args, format);
        p->fault = (TextFault){ offset, arena_textv(p->arena, format, args) };
        va_end(args);
        p->has_fault = true;
        p->token.kind = TOKEN_FAULT;
}

Text text_clip(Arena *arena, Text text, size_t bytes_max)
{
        if (text.len <= bytes_max)
                return text;
        return arena_join(arena, text_cut(text, bytes_max), TEXT("..."));
}

Text token_found(const Parser *p)
{
        if (p->token.kind == TOKEN_END)
                return TEXT("the end of the condition");
        Text written = { p->source.data + p->token.start, p->token.end - p->token.start };
        return arena_textf(p->arena, "\"" TEXT_F "\"", TEXT_ARG(text_clip(p->arena, written, FOUND_BYTES_MAX)));
}

bool word_is_reserved(Text word)
{
        static const char *const words[] = { "and",    "or",  "not", "in",   "contains", "matches",
                                             "exists", "yes", "no",  "true", "false" };
        return text_is_one_of(word, words);
}

bool expr_is_field_name(Text name)
{
        return name.len > 0 && name.len <= FIELD_NAME_BYTES_MAX && char_is_letter(name.data[0]) &&
               text_is_word(name, "_") && !word_is_reserved(name);
}

static char char_at(const Parser *p, size_t at)
{
        return at < p->source.len ? p->source.data[at] : '\0';
}

/* Sets the token to what stands from its start up to end. */
static void token_take(Parser *p, TokenKind kind, size_t end)
{
        p->token.kind = kind;
        p->token.end = end;
        p->token.value = (Text){ p->source.data + p->token.start, end - p->token.start };
}

static void scan_unexpected(Parser *p, size_t at)
{
        unsigned char c = (unsigned char)p->source.data[at];
        size_t end = text_next_character(p->source, at);
        Text character = { p->source.data + at, end - at };
        static const char *const signs[][2] = { { "≤", "<=" }, { "≥", ">=" }, { "≠", "!=" } };
        static const char *const curved[] = { "‘", "’", "“", "”", "„", "«", "»" };
        for (size_t i = 0; i < COUNT_OF(signs); i++)
                if (text_is(character, signs[i][0]))
                        scan_fault(p, at, "unexpected \"%s\"; write \"%s\"", signs[i][0], signs[i][1]);
        for (size_t i = 0; i < COUNT_OF(curved); i++)
                if (text_is(character, curved[i]))
                        scan_fault(p, at, "unexpected \"%s\"; put text in straight quotes: 'text'", curved[i]);
        if (c < ' ' || c == 0x7f)
                scan_fault(p, at, "unexpected character 0x%02x", c);
        else
                scan_fault(p, at, "unexpected \"" TEXT_F "\"", TEXT_ARG(character));
}

static void scan_word(Parser *p, size_t at)
{
        while (char_is_letter(char_at(p, at)) || char_is_digit(char_at(p, at)) || char_at(p, at) == '_')
                at++;
        token_take(p, TOKEN_WORD, at);
        if ((unsigned char)char_at(p, at) >= 0x80 &&
            text_blank_bytes(p->source, at) == 0) /* a letter of another alphabet: no two words */
                scan_unexpected(p, at);
}

/* All that could have been meant as one number, so that "7abc" is reported whole. */
static void scan_number(Parser *p, size_t at)
{
        for (at++; at < p->source.len; at++) {
                char c = p->source.data[at];
                bool is_exponent_sign = (c == '-' || c == '+') && (p->source.data[at - 1] | 32) == 'e';
                if (!char_is_digit(c) && !char_is_letter(c) && c != '.' && c != '_' && !is_exponent_sign)
                        break;
        }
        token_take(p, TOKEN_NUMBER, at);
        if (!text_number(p->token.value, &p->token.number))
                scan_fault(p, p->token.start, TEXT_F " is not a valid number, or is too large",
                           TEXT_ARG(token_found(p)));
}

static void scan_text(Parser *p, size_t at)
{
        Text value;
        if (!quoted_read(p->arena, p->source, &at, &value)) {
                scan_fault(p, at, "missing closing quote");
                return;
        }
        token_take(p, TOKEN_TEXT, at);
        p->token.value = value;
}

static void scan_comparison(Parser *p, size_t at)
{
        static const struct {
                const char *written, *meant; /* meant: what to write instead */
                unsigned comparisons;
        } signs[] = { { "=", NULL, COMPARE_EQUAL },
                      { "!=", NULL, COMPARE_EQUAL },
                      { "<", NULL, COMPARE_LESS },
                      { "<=", NULL, COMPARE_LESS | COMPARE_EQUAL },
                      { ">", NULL, COMPARE_GREATER },
                      { ">=", NULL, COMPARE_GREATER | COMPARE_EQUAL },
                      { "==", "=", 0 },
                      { "<>", "!=", 0 },
                      { "=<", "<=", 0 },
                      { "=>", ">=", 0 },
                      { "!", "not", 0 },
                      { "&", "and", 0 },
                      { "&&", "and", 0 },
                      { "|", "or", 0 },
                      { "||", "or", 0 } };
        while (char_at(p, at) != '\0' && strchr("=!<>&|", char_at(p, at)))
                at++;
        token_take(p, TOKEN_COMPARISON, at);
        size_t i = 0;
        while (i < COUNT_OF(signs) && !text_is(p->token.value, signs[i].written))
                i++;
        if (i == COUNT_OF(signs))
                scan_fault(p, p->token.start,
                           "unknown operator " TEXT_F "; use =, !=, <, <=, > or >=", TEXT_ARG(token_found(p)));
        else if (signs[i].meant)
                scan_fault(p, p->token.start, "unknown operator " TEXT_F "; use \"%s\"", TEXT_ARG(token_found(p)),
                           signs[i].meant);
        else
                p->token.comparisons = signs[i].comparisons;
}

void scan_next(Parser *p)
{
        if (p->has_fault)
                return;
        size_t at = p->last_end = p->token.end;
        for (size_t bytes; (bytes = text_blank_bytes(p->source, at)) > 0;)
                at += bytes;
        p->token = (Token){ .start = at, .end = at };
        char c = char_at(p, at);
        if (at == p->source.len)
                p->token.kind = TOKEN_END;
        else if (char_is_letter(c))
                scan_word(p, at);
        else if (char_is_digit(c) || ((c == '-' || c == '+') && char_is_digit(char_at(p, at + 1))))
                scan_number(p, at);
        else if (c == '\'' || c == '"')
                scan_text(p, at);
        else if (c != '\0' && strchr("=!<>&|", c))
                scan_comparison(p, at);
        else if (c != '\0' && strchr("()[],/", c))
                token_take(p, TOKEN_SIGN, at + 1);
        else
                scan_unexpected(p, at);
}

Text scan_label(Parser *p)
{
        size_t end = p->token.end + 1;
        Text label = TEXT_NONE;
        if (char_at(p, p->token.end) != '.')
                return label;
        if (char_at(p, end) != '\'' && char_at(p, end) != '"') {
                while (!strchr("=!<>()[]", char_at(p, end)) && text_blank_bytes(p->source, end) == 0)
                        end++;
                label = (Text){ p->source.data + p->token.end + 1, end - p->token.end - 1 };
        } else if (!quoted_read(p->arena, p->source, &end, &label)) {
                scan_fault(p, end, "missing closing quote");
        }
        p->token.end = end;
        return label;
}

Text scan_regex(Parser *p, bool *ret_ignores_case)
{
        size_t start = p->token.start + 1, end = start;
        while (end < p->source.len && p->source.data[end] != '/')
                end += p->source.data[end] == '\\' ? 2 : 1;
        *ret_ignores_case = char_at(p, end + 1) == 'i';
        size_t after = end + (*ret_ignores_case ? 2 : 1);
        if (end >= p->source.len)
                scan_fault(p, p->token.start, "the regular expression has no closing \"/\"");
        else if (end == start)
                scan_fault(p, start, "an empty regular expression matches everything");
        else if (char_is_letter(char_at(p, after)) || char_is_digit(char_at(p, after)))
                scan_fault(p, after, "unknown flag \"%c\"; the only flag is i (ignore case)",
                           char_at(p, after));
        p->token.end = MIN_OF(after, p->source.len);
        return (Text){ p->source.data + start, end - start };
}
