#include "html.h"

#include "base/buffer.h"

/* Elements that hold the mail which is answered, or the signature: what stands in their attributes, without quotation
 * marks and spaces. */
static const char *const QUOTES[] = {
        "type=cite",            /* Apple Mail, Thunderbird */
        "class=gmail_quote",    /* Gmail */
        "class=gmail_attr",     /* Gmail */
        "moz-cite-prefix",      /* Thunderbird */
        "yahoo_quoted",         /* Yahoo */
        "protonmail_quote",     /* Proton Mail */
        "name=quote",           /* GMX, web.de */
        "gmail_signature",      /* Gmail */
        "moz-signature",        /* Thunderbird */
        "protonmail_signature", /* Proton Mail */
};

/* Where Outlook's elements begin, everything behind them is the mail that is answered. */
static const char *const ENDS[] = {
        "id=divrplyfwdmsg",
        "id=appendonsend",
        "id=mail-editor-reference-message-container",
};

static const char *const BLOCKS[] = { "address", "article", "blockquote", "center", "dd", "div", "dl",
                                      "dt",      "footer",  "form",       "h1",     "h2", "h3",  "h4",
                                      "h5",      "h6",      "header",     "hr",     "li", "ol",  "p",
                                      "pre",     "section", "table",      "tr",     "ul" };
static const char *const UNSEEN[] = { "script", "style", "title" };

/* Those of ISO 8859-1 from 160 on, in its order. */
static const char LATIN[] =
        "nbsp iexcl cent pound curren yen brvbar sect uml copy ordf laquo not shy reg macr deg plusmn "
        "sup2 sup3 acute micro para middot cedil sup1 ordm raquo frac14 frac12 frac34 iquest Agrave "
        "Aacute Acirc Atilde Auml Aring AElig Ccedil Egrave Eacute Ecirc Euml Igrave Iacute Icirc Iuml "
        "ETH Ntilde Ograve Oacute Ocirc Otilde Ouml times Oslash Ugrave Uacute Ucirc Uuml Yacute THORN "
        "szlig agrave aacute acirc atilde auml aring aelig ccedil egrave eacute ecirc euml igrave iacute "
        "icirc iuml eth ntilde ograve oacute ocirc otilde ouml divide oslash ugrave uacute ucirc uuml "
        "yacute thorn yuml";
static const struct {
        const char *name;
        uint32_t code;
} ENTITIES[] = {
        { "amp", '&' },      { "lt", '<' },       { "gt", '>' },       { "quot", '"' },     { "apos", '\'' },
        { "ndash", 0x2013 }, { "mdash", 0x2014 }, { "lsquo", 0x2018 }, { "rsquo", 0x2019 }, { "sbquo", 0x201a },
        { "ldquo", 0x201c }, { "rdquo", 0x201d }, { "bdquo", 0x201e }, { "bull", 0x2022 },  { "hellip", 0x2026 },
        { "euro", 0x20ac },  { "trade", 0x2122 }, { "oelig", 0x153 },  { "OElig", 0x152 },  { "zwnj", 0x200c },
        { "zwj", 0x200d },   { "lrm", 0x200e },   { "rlm", 0x200f },
};

typedef struct HtmlReader {
        Buffer out, tag;           /* tag: the one that is being read */
        bool is_in_line, is_blank; /* something stands in the line; white space is due */
        Text quote;                /* the element that holds a quote, and how many of its kind are open in it */
        size_t quote_depth;
        Text link;      /* the target of the open <a>, as written */
        size_t link_at; /* where its text begins in the output */
} HtmlReader;

typedef struct HtmlTag {
        Text name, attributes; /* in lower case; attributes without quotation marks and spaces */
        bool is_end;
} HtmlTag;

/* --- characters --- */

static void character_put(HtmlReader *h, uint32_t code)
{
        if (code == ' ' || code == '\n' || code == '\r' || code == '\t' || code == 0xa0) {
                h->is_blank = true;
                return;
        }
        if (!h->is_in_line && h->quote_depth > 0)
                buffer_put_literal(&h->out, "> ");
        else if (h->is_in_line && h->is_blank)
                buffer_put_char(&h->out, ' ');
        h->is_in_line = true;
        h->is_blank = false;
        buffer_put_character(&h->out, code);
}

static void line_end(HtmlReader *h)
{
        buffer_put_char(&h->out, '\n');
        h->is_in_line = h->is_blank = false;
}

static uint32_t entity_number(Text name)
{
        bool is_hex = name.len > 2 && char_lower(name.data[1]) == 'x';
        uint32_t code = 0;
        for (size_t i = is_hex ? 2 : 1; i < name.len; i++) {
                char c = char_lower(name.data[i]);
                if (!char_is_digit(c) && (!is_hex || c < 'a' || c > 'f'))
                        return 0;
                code = code * (is_hex ? 16 : 10) + (uint32_t)(char_is_digit(c) ? c - '0' : c - 'a' + 10);
        }
        bool is_none = (code >= 0x7f && code < 0xa0) || (code >= 0xd800 && code < 0xe000) || code > 0x10ffff;
        return code < 0x20 ? ' ' : is_none ? 0xfffd : code;
}

static uint32_t entity_code(Text name)
{
        Text rest = text_from(LATIN), latin;
        if (text_starts(name, TEXT("#")))
                return entity_number(name);
        for (size_t i = 0; i < COUNT_OF(ENTITIES); i++)
                if (text_is(name, ENTITIES[i].name))
                        return ENTITIES[i].code;
        for (uint32_t code = 0xa0; text_split(&rest, ' ', &latin); code++)
                if (text_equal(name, latin))
                        return code;
        return 0;
}

/* "&uuml;" at the start of the rest, or one character. */
static uint32_t character_cut(Text *rest)
{
        enum {
                NAME_BYTES_MAX = 9
        };
        size_t len = 1;
        while (rest->data[0] == '&' && len < rest->len && len <= NAME_BYTES_MAX && rest->data[len] != ';')
                len++;
        uint32_t code = rest->data[0] == '&' && len < rest->len && rest->data[len] == ';'
                                ? entity_code((Text){ rest->data + 1, len - 1 })
                                : 0;
        if (code == 0)
                return text_next(rest).code;
        *rest = text_from_offset(*rest, len + 1);
        return code;
}

/* --- tags --- */

static bool is_any_in(Text attributes, const char *const *marks, size_t count)
{
        for (size_t i = 0; i < count; i++)
                if (attributes.len > 0 && memmem(attributes.data, attributes.len, marks[i], strlen(marks[i])))
                        return true;
        return false;
}

/* What stands behind the next end of this kind; absent: nothing. */
static Text passed(Text rest, const char *end)
{
        const char *at = rest.len > 0 ? memmem(rest.data, rest.len, end, strlen(end)) : NULL;
        return at ? text_from_offset(rest, (size_t)(at - rest.data) + strlen(end)) : TEXT_NONE;
}

/* Cuts a tag off, from behind its "<"; it is valid until the next. */
static HtmlTag tag_cut(Text *rest, Buffer *b)
{
        HtmlTag tag = { .is_end = rest->data[0] == '/' };
        size_t begin = tag.is_end, at = begin;
        while (at < rest->len && !strchr(" \t\r\n/>", rest->data[at]))
                at++;
        b->len = 0;
        for (size_t i = begin; i < at; i++)
                buffer_put_char(b, char_lower(rest->data[i]));
        size_t name_len = b->len;
        char quote = '\0';
        for (; at < rest->len && (quote || rest->data[at] != '>'); at++) {
                char c = rest->data[at];
                if (c == quote)
                        quote = '\0';
                else if (!quote && (c == '"' || c == '\'') && rest->data[at - 1] == '=')
                        quote = c;
                else if (c != ' ' && c != '\n' && c != '\r')
                        buffer_put_char(b, char_lower(c));
        }
        Text all = buffer_text(b);
        tag.name = (Text){ all.data, name_len };
        tag.attributes = text_from_offset(all, name_len);
        *rest = text_from_offset(*rest, MIN_OF(at + 1, rest->len));
        return tag;
}

static void quote_follow(HtmlReader *h, const HtmlTag *tag)
{
        if (h->quote_depth > 0 && text_equal(tag->name, h->quote))
                h->quote_depth += tag->is_end ? (size_t)-1 : 1;
        else if (h->quote_depth == 0 && !tag->is_end && is_any_in(tag->attributes, QUOTES, COUNT_OF(QUOTES))) {
                h->quote = arena_text(h->out.arena, tag->name);
                h->quote_depth = 1;
        }
}

/* The http or https address in a tag's href. */
static Text link_target(Text tag)
{
        Text name;
        while (text_split(&tag, '=', &name)) {
                if (tag.len == 0 || name.len < 4 || !text_is_in_any_case(text_from_offset(name, name.len - 4), "href"))
                        continue;
                const Text value = text_from_offset(tag, tag.data[0] == '"' || tag.data[0] == '\'');
                size_t len = 0;
                while (len < value.len && !strchr(" \t\r\n\"<>", value.data[len]) && value.data[len] != '\'')
                        len++;
                return len > 4 && text_is_in_any_case((Text){ value.data, 4 }, "http") ? (Text){ value.data, len }
                                                                                       : TEXT_NONE;
        }
        return TEXT_NONE;
}

/* Writes "here <https://...>", as mail programs do in plain text, unless the link has no text or shows an address. */
static void link_end(HtmlReader *h)
{
        const Text shown = text_from_offset(buffer_text(&h->out), h->link_at);
        if (!h->link.data || text_trim(shown).len == 0 || memmem(shown.data, shown.len, "://", 3))
                return;
        h->is_blank = true;
        character_put(h, '<');
        while (h->link.len > 0)
                character_put(h, character_cut(&h->link));
        character_put(h, '>');
}

static void tag_read(HtmlReader *h, Text *rest)
{
        if (text_starts(*rest, TEXT("!--"))) {
                *rest = passed(*rest, "-->");
                return;
        }
        const Text before = *rest;
        HtmlTag tag = tag_cut(rest, &h->tag);
        if (text_is(tag.name, "a")) {
                link_end(h);
                h->link = h->quote_depth == 0 ? link_target((Text){ before.data, before.len - rest->len }) : TEXT_NONE;
                h->link_at = h->out.len;
        }
        if (is_any_in(tag.attributes, ENDS, COUNT_OF(ENDS))) { /* as in Outlook's plain text */
                buffer_put_literal(&h->out, "\n________________________________");
                line_end(h);
        }
        if (text_is(tag.name, "br") || (h->is_in_line && text_is_one_of(tag.name, BLOCKS)))
                line_end(h);
        else if (text_is(tag.name, "td"))
                h->is_blank = true;
        else if (!tag.is_end && text_is_one_of(tag.name, UNSEEN)) {
                *rest = passed(*rest, "</");
                if (rest->data)
                        *rest = (Text){ rest->data - 2, rest->len + 2 };
        }
        quote_follow(h, &tag);
}

Text html_read(Text html, Arena *arena)
{
        HtmlReader h = { .out = buffer_in(arena), .tag = buffer_in(arena) };
        while (html.len > 0) {
                bool is_tag = html.data[0] == '<' && html.len > 1 &&
                              (char_is_letter(html.data[1]) || strchr("/!?", html.data[1]));
                if (!is_tag) {
                        character_put(&h, character_cut(&html));
                        continue;
                }
                html = text_from_offset(html, 1);
                tag_read(&h, &html);
        }
        return buffer_text(&h.out);
}
