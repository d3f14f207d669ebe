#include "text/sink.h"

#include <unictype.h>

#include "base/base64.h"
#include "base/buffer.h"

#define REPLACEMENT TEXT("\xef\xbf\xbd")

/* --- characters --- */

static void character_put(Buffer *b, Character c)
{
        buffer_put(b, c.is_broken ? REPLACEMENT : c.bytes);
}

static bool is_control(uint32_t code)
{
        return code < 0x20 || (code >= 0x7f && code < 0xa0);
}

/* XML has no others, and a server may end its text at a NUL. */
static bool is_of_text(Character c)
{
        bool is_layout = c.code == '\n' || c.code == '\r' || c.code == '\t';
        return !c.is_broken && (is_layout || !is_control(c.code));
}

static bool is_line_separator(uint32_t code)
{
        return code == 0x2028 || code == 0x2029;
}

/* Puts one character; before: the one that stood before it, 0 at the start. */
typedef void (*CharacterPut)(Buffer *b, Character c, uint32_t before);

static Text characters_put(Arena *arena, Text text, CharacterPut put)
{
        if (!text.data)
                return TEXT_NONE;
        Buffer b = buffer_in(arena);
        for (uint32_t before = 0; text.len > 0;) {
                Character c = text_next(&text);
                put(&b, c, before);
                before = c.code;
        }
        return buffer_text(&b);
}

/* Receivers whose rule looks at one character at a time, and at the one before it. */
#define DEFINE_SINK(receiver)                                       \
        Text sink_##receiver(Arena *arena, Text text)               \
        {                                                           \
                return characters_put(arena, text, receiver##_put); \
        }

/* --- chat, web --- */

static void slack_put(Buffer *b, Character c, uint32_t before UNUSED)
{
        if (c.code == '&')
                buffer_put_literal(b, "&amp;");
        else if (c.code == '<')
                buffer_put_literal(b, "&lt;");
        else if (c.code == '>')
                buffer_put_literal(b, "&gt;");
        else
                character_put(b, c);
}
DEFINE_SINK(slack)

static void html_put(Buffer *b, Character c, uint32_t before)
{
        if (c.code == '"')
                buffer_put_literal(b, "&quot;");
        else if (c.code == '\'')
                buffer_put_literal(b, "&#39;");
        else if (!is_of_text(c))
                buffer_put(b, REPLACEMENT);
        else
                slack_put(b, c, before);
}
DEFINE_SINK(html)

static void html_lines_put(Buffer *b, Character c, uint32_t before)
{
        if (c.code == '\n')
                buffer_put_literal(b, "<br>");
        else
                html_put(b, c, before);
}
DEFINE_SINK(html_lines)

#define APART TEXT("\u2060") /* word joiner: no width, no break */

/* An "@" that could begin a mention: one inside a mail address cannot. */
static bool begins_mention(uint32_t code, uint32_t before)
{
        return code == '@' && (before >= 0x80 || (!char_is_letter((char)before) && !char_is_digit((char)before)));
}

static void telegram_put(Buffer *b, Character c, uint32_t before)
{
        slack_put(b, c, before);
        if (begins_mention(c.code, before))
                buffer_put(b, APART);
}
DEFINE_SINK(telegram)

static void card_put(Buffer *b, Character c, uint32_t before)
{
        if (c.code == '{' && (before == '{' || before == 0))
                buffer_put(b, APART);
        character_put(b, c);
}
DEFINE_SINK(card)

/* A number and a dot begin a list. */
static bool is_markdown(uint32_t code, uint32_t before, const char *signs)
{
        bool is_list = code == '.' && before >= '0' && before <= '9';
        return is_list || (code > ' ' && code < 0x7f && strchr(signs, (int)code));
}

/* ":" and "=" have no backslash escape, so they become character references: a colon that would begin an emoji or a link
 * (which would include the backslashes), and an equals sign that would underline a heading. */
static void mattermost_put(Buffer *b, Character c, uint32_t before)
{
        const bool is_letter = c.code < 0x80 && char_is_letter((char)c.code);
        if (before == ':' && (is_letter || c.code == '/')) {
                b->len -= strlen(":");
                buffer_put_literal(b, "&#58;");
        }
        if (is_markdown(c.code, before, "\\`*{}[]()#+-.!_~|"))
                buffer_put_char(b, '\\');
        if (c.code == '=' && (before == 0 || before == '\n'))
                buffer_put_literal(b, "&#61;");
        else
                slack_put(b, c, before);
        if (begins_mention(c.code, before))
                buffer_put(b, APART);
}

DEFINE_SINK(mattermost)

static void discord_put(Buffer *b, Character c, uint32_t before)
{
        if (is_markdown(c.code, before, "\\`*_~|<>[]()#+-:@"))
                buffer_put_char(b, '\\');
        character_put(b, c);
}

DEFINE_SINK(discord)

static void plain_put(Buffer *b, Character c, uint32_t before UNUSED)
{
        if (c.code == '<')
                buffer_put(b, TEXT("\u2039"));
        else if (c.code == '>')
                buffer_put(b, TEXT("\u203a"));
        else
                character_put(b, c);
}

DEFINE_SINK(plain)

static bool ends_in_reference(Text text)
{
        while (text.len > 0 && text_is_word(text_from_offset(text, text.len - 1), "#"))
                text.len--;
        return text_ends(text, TEXT("&"));
}

/* `after` follows a colon and ends in a NUL. */
static bool begins_emoji(const char *after)
{
        const size_t len = strspn(after, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_+-");
        return after[len] == ':' && strspn(after, "0123456789") < len;
}

/* The text that contains c ends in a NUL. */
static void inert_put(Buffer *b, Character c, uint32_t before, const char *kept_signs)
{
        static const char SIGNS[] = "*_~`[]{\\|";
        static const char *const LOOKALIKES[] = { "\u2217", "\uff3f", "\u223c", "\u02cb", "\uff3b", "\uff3d", "\uff5b", "\u2216", "\u2223" };
        const char *sign = c.code > 0 && c.code < 0x80 ? strchr(SIGNS, (int)c.code) : NULL;
        const char *after = c.bytes.data + c.bytes.len;
        const bool is_in_word = c.code == '_' && before < 0x80 && text_is_word((Text){ (char[]){ (char)before, *after }, 2 }, "");
        const bool is_for_all = c.code == '@' && (!strncmp(after, "here", 4) || !strncmp(after, "everyone", 8)); /* in Discord, inside a word too */
        if (c.code == ';' && ends_in_reference(buffer_text(b))) /* "&#64;" would be an "@" */
                buffer_put(b, APART);
        if (sign && !is_in_word && !strchr(kept_signs, *sign))
                buffer_put(b, text_from(LOOKALIKES[sign - SIGNS]));
        else
                plain_put(b, c, before);
        if (begins_mention(c.code, before) || is_for_all || (c.code == ':' && begins_emoji(after)))
                buffer_put(b, APART);
}

/* A word joiner keeps "- ", "1. " or "#" at the start from being a list or a heading. */
static Text inert_make(Arena *arena, Text text, const char *kept_signs)
{
        if (!text.data)
                return TEXT_NONE;
        Buffer b = buffer_in(arena);
        Text rest = arena_text(arena, text);
        for (uint32_t before = 0; rest.len > 0;) {
                const Character c = text_next(&rest);
                inert_put(&b, c, before, kept_signs);
                before = c.code;
        }
        const Text inert = buffer_text(&b);
        if (inert.len == 0)
                return inert;
        const size_t digits = strspn(inert.data, "0123456789"), marks = strspn(inert.data + digits, digits > 0 ? ".)" : "-+#*");
        return marks > 0 && strchr(" ", inert.data[digits + marks]) ? arena_join(arena, APART, inert) : inert;
}

Text sink_inert(Arena *arena, Text text)
{
        return inert_make(arena, text, "");
}

Text sink_slack_mrkdwn(Arena *arena, Text text)
{
        return sink_slack(arena, inert_make(arena, text, "[]{\\"));
}

static bool occurs_at_most_once(const char *text, char sign)
{
        return strchr(text, sign) == strrchr(text, sign);
}

Text sink_title(Arena *arena, Text text)
{
        if (!text.data)
                return TEXT_NONE;
        const char *title = arena_text(arena, text).data;
        const bool may_link = strstr(title, "](") || strstr(title, "]:");
        const Text kept_signs = arena_textf(arena, "{%s%s%s%s", may_link ? "" : "[]", strstr(title, "||") ? "" : "|",
                                            occurs_at_most_once(title, '*') ? "*" : "", occurs_at_most_once(title, '`') ? "`" : "");
        return inert_make(arena, text, kept_signs.data);
}

/* A top-level domain has at least two letters, which spares "S.A." and "3.50". */
static bool begins_with_two_letters(Text text)
{
        for (int i = 0; i < 2; i++)
                if (text.len == 0 || !uc_is_property_alphabetic(text_next(&text).code))
                        return false;
        return true;
}

static void unlinked_word_put(Buffer *b, Text word)
{
        Text bare = word;
        if (text_ends(bare, TEXT(",")) || text_ends(bare, TEXT(":")))
                bare.len--;
        const bool is_mail_address = sink_mail_address_is_valid(bare) && !memchr(bare.data, '/', bare.len);
        for (size_t i = 0; i < word.len; i++) {
                const char c = word.data[i];
                const Text rest = text_from_offset(word, i + 1);
                const bool follows_www = i >= 3 && text_is_in_any_case((Text){ word.data + i - 3, 3 }, "www");
                const bool ends_scheme = c == ':' && i > 0 && char_is_letter(word.data[i - 1]) && rest.len > 0;
                const bool is_in_host = c == '.' && i > 0 && !is_mail_address && begins_with_two_letters(rest);
                if (c == '.' && follows_www)
                        buffer_put(b, APART);
                buffer_put_char(b, c);
                if (ends_scheme || is_in_host)
                        buffer_put(b, APART);
        }
}

Text sink_unlinked(Arena *arena, Text text)
{
        if (text.len == 0)
                return text;
        Buffer b = buffer_in(arena);
        for (Text rest = text, word; text_split(&rest, ' ', &word);) {
                unlinked_word_put(&b, word);
                if (rest.data)
                        buffer_put_char(&b, ' ');
        }
        return buffer_text(&b);
}

static void url_put(Buffer *b, Character c, uint32_t before UNUSED)
{
        Text bytes = is_of_text(c) ? c.bytes : REPLACEMENT;
        for (size_t i = 0; i < bytes.len; i++)
                if (text_is_word((Text){ &bytes.data[i], 1 }, "-._~"))
                        buffer_put_char(b, bytes.data[i]);
                else
                        buffer_putf(b, "%%%02X", (uint8_t)bytes.data[i]);
}
DEFINE_SINK(url)

/* --- mail --- */

enum {
        LINE_MAX_CHARACTERS = 76,
        FIRST_LINE_MAX = LINE_MAX_CHARACTERS - MAIL_HEADER_NAME_MAX - 2, /* ": " */
        WORD_BYTES_MAX = 45,       /* 60 characters of base64 and 12 around them */
        FIRST_WORD_BYTES_MAX = 30, /* 40 and 12 */
};

/* Valid UTF-8, with spaces for what must not stand in a header. */
static void header_put(Buffer *b, Character c, uint32_t before UNUSED)
{
        if (is_control(c.code) || is_line_separator(c.code))
                buffer_put_char(b, ' ');
        else
                character_put(b, c);
}

/* As many whole characters as fit into one encoded word. */
static Text word_take(Text *rest, size_t bytes_max)
{
        Text word = { rest->data, 0 };
        while (rest->len > 0) {
                Text after = *rest;
                Character c = text_next(&after);
                if (word.len + c.bytes.len > bytes_max)
                        break;
                word.len += c.bytes.len;
                *rest = after;
        }
        return word;
}

static Text encoded_words(Arena *arena, Text text)
{
        Buffer b = buffer_in(arena);
        for (Text rest = text; rest.len > 0;) {
                if (b.len > 0)
                        buffer_put_literal(&b, "\r\n ");
                buffer_put_literal(&b, "=?UTF-8?B?");
                Text word = word_take(&rest, b.len == strlen("=?UTF-8?B?") ? FIRST_WORD_BYTES_MAX : WORD_BYTES_MAX);
                base64_put(&b, word);
                buffer_put_literal(&b, "?=");
        }
        return buffer_text(&b);
}

/* May it stand in a header as it is? Only printable ASCII, nothing like an encoded word, no two spaces (folding would
 * make them one for some readers), and no word too long for a line. */
static bool header_is_plain(Text text)
{
        size_t word = 0;
        for (size_t i = 0; i < text.len; i++) {
                char c = text.data[i];
                if (c < ' ' || c > '~')
                        return false;
                if (c == '=' && i + 1 < text.len && text.data[i + 1] == '?')
                        return false;
                if (c == ' ' && word == 0)
                        return false;
                word = c == ' ' ? 0 : word + 1;
                if (word > FIRST_LINE_MAX)
                        return false;
        }
        return true;
}

static Text header_fold(Arena *arena, Text text)
{
        Buffer b = buffer_in(arena);
        size_t column = LINE_MAX_CHARACTERS - FIRST_LINE_MAX;
        bool is_first = true;
        for (Text word, rest = text; text_split(&rest, ' ', &word); is_first = false) {
                if (!is_first && column + 1 + word.len > LINE_MAX_CHARACTERS) {
                        buffer_put_literal(&b, "\r\n");
                        column = 0;
                }
                if (!is_first)
                        buffer_put_char(&b, ' ');
                buffer_put(&b, word);
                column += word.len + (is_first ? 0 : 1);
        }
        return buffer_text(&b);
}

Text sink_mail_header(Arena *arena, Text text)
{
        if (!text.data)
                return TEXT_NONE;
        Text clean = text_trim(characters_put(arena, text, header_put));
        return header_is_plain(clean) ? header_fold(arena, clean) : encoded_words(arena, clean);
}

Text sink_mailto(Arena *arena, Text address)
{
        Text domain = address, local;
        if (address.len == 0 || text_is_word(address, "@.-_+") || !text_split(&domain, '@', &local))
                return address;
        return arena_join(arena, sink_url(arena, local), TEXT("@"), sink_url(arena, domain));
}

Text sink_mail_name(Arena *arena, Text text)
{
        if (!text.data)
                return TEXT_NONE;
        Text clean = text_trim(characters_put(arena, text, header_put));
        return text_is_word(clean, " -") && header_is_plain(clean) ? header_fold(arena, clean)
                                                                   : encoded_words(arena, clean);
}

static void mail_text_put(Buffer *b, Character c, uint32_t before)
{
        if (c.code == '\r' || (c.code == '\n' && before != '\r'))
                buffer_put_literal(b, "\r\n");
        else if (c.code == '\t' || !is_control(c.code))
                character_put(b, c);
}
DEFINE_SINK(mail_text)

static bool local_part_is_valid(Text local)
{
        enum {
                LOCAL_BYTES_MAX = 64
        };
        if (local.len == 0 || local.len > LOCAL_BYTES_MAX || local.data[0] == '-')
                return false;
        for (Text atom; text_split(&local, '.', &atom);)
                if (atom.len == 0 || !text_is_word(atom, "#$&'*+-/=?^_`{|}~"))
                        return false;
        return true;
}

static bool label_is_valid(Text label)
{
        enum {
                LABEL_BYTES_MAX = 63
        };
        return label.len > 0 && label.len <= LABEL_BYTES_MAX && label.data[0] != '-' &&
               label.data[label.len - 1] != '-' && text_is_word(label, "-");
}

static bool domain_is_valid(Text domain)
{
        Text label = TEXT("");
        for (Text rest = domain; text_split(&rest, '.', &label);)
                if (!label_is_valid(label))
                        return false;
        double number; /* 127.0.0.1 is no name */
        return label.len > 0 && !text_number(label, &number);
}

bool sink_mail_address_is_valid(Text text)
{
        enum {
                ADDRESS_BYTES_MAX = 254
        };
        if (!text.data || text.len > ADDRESS_BYTES_MAX)
                return false;
        const char *at = memchr(text.data, '@', text.len);
        if (!at)
                return false;
        size_t local_len = (size_t)(at - text.data);
        return local_part_is_valid((Text){ text.data, local_len }) &&
               domain_is_valid(text_from_offset(text, local_len + 1));
}

/* --- the journal --- */

static void escape_put(Buffer *b, Character c)
{
        if (c.is_broken)
                buffer_putf(b, "\\x%02x", (unsigned)(uint8_t)c.bytes.data[0]);
        else if (c.code == '\n' || c.code == '\r' || c.code == '\t')
                buffer_putf(b, "\\%c", c.code == '\n' ? 'n' : c.code == '\r' ? 'r' : 't');
        else if (c.code == '"' || c.code == '\\')
                buffer_putf(b, "\\%c", (char)c.code);
        else
                buffer_putf(b, c.code < 0x80 ? "\\x%02x" : "\\u%04x", (unsigned)c.code);
}

Text sink_log(Arena *arena, Text text)
{
        if (!text.data)
                return TEXT_NONE;
        Buffer b = buffer_in(arena);
        while (text.len > 0) {
                size_t before = b.len;
                Character c = text_next(&text);
                if (c.is_broken || character_steers(c.code) || c.code == '"' || c.code == '\\')
                        escape_put(&b, c);
                else
                        character_put(&b, c);
                if (b.len > SINK_LOG_BYTES_MAX) {
                        b.len = before;
                        buffer_put_literal(&b, "\xe2\x80\xa6");
                        break;
                }
        }
        return buffer_text(&b);
}

static void terminal_put(Buffer *b, Character c, uint32_t before)
{
        bool is_layout = c.code == '\n' || c.code == '\t';
        bool is_isolate = c.code == 0x2068 || c.code == 0x2069; /* ours, see grapheme.h; they end with the line */
        if (c.code == '\n' && before == '\r') /* of a mail that is shown as it is sent: one line end */
                b->len -= strlen("\\r");
        if (c.is_broken || (character_steers(c.code) && !is_layout && !is_isolate))
                escape_put(b, c);
        else
                character_put(b, c);
}
DEFINE_SINK(terminal)
