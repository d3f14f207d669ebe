#include "header.h"

#include "base/base64.h"
#include "base/buffer.h"
#include "decode.h"
#include "text/sink.h"

/* --- lines --- */

/* One header with the lines on which it goes on. */
static Text field_cut(Text *mail)
{
        Text field = TEXT_NONE, line;
        while (text_split(mail, '\n', &line)) {
                field = field.data ? (Text){ field.data, (size_t)(line.data + line.len - field.data) } : line;
                bool goes_on = text_starts(*mail, TEXT(" ")) || text_starts(*mail, TEXT("\t"));
                if (!goes_on || text_is_empty(text_trim(field)))
                        break;
        }
        return field;
}

static Text unfold(Text value, Arena *arena)
{
        Buffer b = buffer_in(arena);
        value = text_trim((Text){ value.data, MIN_OF(value.len, (size_t)HEADER_BYTES_MAX) });
        for (size_t i = 0; i < value.len; i++)
                if (value.data[i] != '\r' && value.data[i] != '\n')
                        buffer_put_char(&b, (uint8_t)value.data[i] < 0x20 ? ' ' : value.data[i]);
        return buffer_text(&b);
}

MailHeaders headers_read(Text *mail, Arena *arena)
{
        MailHeader *list = NULL;
        size_t count = 0, capacity = 0;
        for (Text field = field_cut(mail); !text_is_empty(text_trim(field)); field = field_cut(mail)) {
                const char *colon = memchr(field.data, ':', field.len);
                size_t len = colon ? (size_t)(colon - field.data) : 0;
                Text name = text_trim((Text){ field.data, len });
                if (count == HEADERS_MAX || text_is_empty(name) || !text_is_word(name, "-_."))
                        continue; /* also the line "From ana Fri Nov 20" with which local delivery begins */
                list = arena_grow(arena, list, count, &capacity, sizeof(MailHeader));
                list[count++] = (MailHeader){ name, unfold(text_from_offset(field, len + 1), arena) };
        }
        return (MailHeaders){ list, count };
}

Text header_find(const MailHeaders *headers, const char *name)
{
        for (size_t i = 0; i < headers->count; i++)
                if (text_is_in_any_case(headers->list[i].name, name))
                        return headers->list[i].value;
        return TEXT_NONE;
}

/* --- words and parameters --- */

Text header_word(Text value, Arena *arena)
{
        size_t len = 0;
        while (len < value.len && !strchr("; \t(", value.data[len]))
                len++;
        return arena_lower(arena, (Text){ value.data, len });
}

/* Up to a semicolon that stands in no quotation marks. */
static Text parameter_cut(Text *rest)
{
        size_t at = 0;
        bool is_quoted = false;
        for (; at < rest->len && (is_quoted || rest->data[at] != ';'); at++) {
                if (rest->data[at] == '"')
                        is_quoted = !is_quoted;
                else if (is_quoted && rest->data[at] == '\\' && at + 1 < rest->len)
                        at++;
        }
        Text part = { rest->data, at };
        *rest = text_from_offset(*rest, MIN_OF(at + 1, rest->len));
        return part;
}

Text header_parameter(Text value, const char *name, Arena *arena)
{
        while (value.len > 0) {
                Text is = parameter_cut(&value), own;
                if (!text_split(&is, '=', &own) || !text_is_in_any_case(text_trim(own), name))
                        continue;
                is = text_trim(is);
                if (!text_starts(is, TEXT("\"")))
                        return is;
                Buffer b = buffer_in(arena);
                for (size_t i = 1; i < is.len && is.data[i] != '"'; i++) {
                        i += is.data[i] == '\\' && i + 1 < is.len;
                        buffer_put_char(&b, is.data[i]);
                }
                return buffer_text(&b);
        }
        return TEXT_NONE;
}

/* "=?utf-8?Q?Jos=C3=A9?=" at the start of the rest. */
static bool encoded_word_cut(Text *rest, Arena *arena, Text *ret_charset, Text *ret_bytes)
{
        Text left = *rest, charset, way, encoded;
        if (!text_starts(left, TEXT("=?")))
                return false;
        left = text_from_offset(left, 2);
        if (!text_split(&left, '?', &charset) || !text_split(&left, '?', &way) || way.len != 1 ||
            !text_split(&left, '?', &encoded) || !text_starts(left, TEXT("=")))
                return false;
        *rest = text_from_offset(left, 1);
        (void)text_split(&charset, '*', ret_charset); /* behind a star stands a language */
        *ret_bytes = char_lower(way.data[0]) == 'b' ? base64_read(encoded, arena)
                                                    : quoted_printable_read(encoded, true, arena);
        return true;
}

static Text blanks_cut(Text text)
{
        while (text_starts(text, TEXT(" ")))
                text = text_from_offset(text, 1);
        return text;
}

/* Words that follow each other are one text: a character may begin in one and end in the next. */
Text header_text(Text value, Arena *arena)
{
        Buffer b = buffer_in(arena), bytes = buffer_in(arena);
        Text charset = TEXT_NONE, next, word;
        while (value.len > 0) {
                Text ahead = charset.data ? blanks_cut(value) : value;
                bool is_word = encoded_word_cut(&ahead, arena, &next, &word);
                if (charset.data && (!is_word || !text_equal(charset, next))) {
                        buffer_put(&b, charset_read(buffer_text(&bytes), charset, arena));
                        bytes.len = 0;
                }
                charset = is_word ? next : TEXT_NONE;
                if (is_word)
                        buffer_put(&bytes, word);
                else
                        buffer_put_char(&b, value.data[0]);
                value = is_word ? ahead : text_from_offset(value, 1);
        }
        buffer_put(&b, charset_read(buffer_text(&bytes), charset, arena));
        Text text = text_repair(buffer_text(&b), arena);
        for (const char *end; (end = memchr(text.data, '\n', text.len)) != NULL;) /* a line feed that was encoded */
                text.len = (size_t)(end - text.data);
        return text_trim(text);
}

Text header_id(Text value, bool is_last)
{
        Text id = TEXT_NONE;
        const char *begin = value.len == 0 ? NULL
                            : is_last      ? memrchr(value.data, '<', value.len)
                                           : memchr(value.data, '<', value.len);
        Text rest = begin ? text_from_offset(value, (size_t)(begin - value.data) + 1) : value;
        (void)text_split(&rest, begin ? '>' : ' ', &id);
        id = text_trim(id);
        return text_is_empty(id) ? TEXT_NONE : id;
}

/* --- addresses --- */

/* One mailbox of a list, without comments and names: what stands in <>, or all there is. */
static Text mailbox_cut(Text *rest, Arena *arena)
{
        Buffer b = buffer_in(arena);
        size_t comments = 0;
        bool is_quoted = false, is_complete = false;
        size_t at = 0;
        for (; at < rest->len; at++) {
                char c = rest->data[at];
                if (c == '\\' && (is_quoted || comments > 0))
                        at++;
                else if (c == '"' && comments == 0)
                        is_quoted = !is_quoted;
                else if (!is_quoted && c == '(')
                        comments++;
                else if (!is_quoted && c == ')')
                        comments -= comments > 0;
                else if (is_quoted || comments > 0)
                        continue;
                else if (c == ',' || c == ';')
                        break;
                else if (c == '<' || c == ':') /* what came before was a name, or that of a group */
                        b.len = 0;
                else if (c == '>')
                        is_complete = true;
                else if (!is_complete)
                        buffer_put_char(&b, c);
        }
        *rest = text_from_offset(*rest, MIN_OF(at + 1, rest->len));
        return text_trim(buffer_text(&b));
}

void header_addresses(const MailHeaders *headers, const char *name, Arena *arena, MailAddresses *to)
{
        for (size_t i = 0; i < headers->count; i++) {
                Text rest = headers->list[i].value;
                if (!text_is_in_any_case(headers->list[i].name, name))
                        continue;
                while (rest.len > 0 && to->count < ADDRESSES_MAX) {
                        Text address = arena_lower(arena, mailbox_cut(&rest, arena));
                        if (sink_mail_address_is_valid(address) && !text_is_among(address, to->list, to->count))
                                to->list[to->count++] = address;
                }
        }
}
