#include "text/outside.h"

#include <unictype.h>

#include "base/buffer.h"
#include "text/grapheme.h"

enum {
        LOOKED_AT_BYTES = 1024, /* of a name or a number */
};

/* --- quotations --- */

Text outside_words(Arena *arena, Text text, size_t characters)
{
        const Text excerpt = grapheme_excerpt(arena, text, characters > 2 ? characters - 2 : 0);
        if (excerpt.len == 0)
                return TEXT_NONE;
        return arena_join(arena, TEXT("\u201c"), grapheme_isolate(arena, excerpt), TEXT("\u201d"));
}

Text outside_lines(Arena *arena, Text text, size_t characters)
{
        Buffer b = buffer_in(arena);
        for (Text rest = grapheme_lines(arena, text, characters > 2 ? characters - 2 : 0), line; text_split(&rest, '\n', &line);)
                buffer_putf(&b, "%s" TEXT_F "%s", b.len > 0 ? "" : "\u201c", TEXT_ARG(grapheme_isolate(arena, line)), rest.data ? "\n" : "\u201d");
        return b.len > 0 ? buffer_text(&b) : TEXT_NONE;
}

Text outside_words_bare(Text words)
{
        const size_t mark = strlen("\u201c");
        return words.len > 0 ? (Text){ words.data + mark, words.len - 2 * mark } : words;
}

/* --- names --- */

/* Forms and exports use punctuation alone, such as "-" or "???", for a missing name. */
static bool has_letter_digit_or_emoji(Text text)
{
        const uint32_t categories = UC_CATEGORY_MASK_L | UC_CATEGORY_MASK_N | UC_CATEGORY_MASK_So;
        while (text.len > 0)
                if (uc_is_general_category_withtable(text_next(&text).code, categories))
                        return true;
        return false;
}

Text outside_name(Arena *arena, Text text, size_t characters)
{
        const Text name = grapheme_clean(arena, text, LOOKED_AT_BYTES);
        if (!has_letter_digit_or_emoji(name))
                return TEXT_NONE;
        return grapheme_isolate(arena, grapheme_cut(arena, name, characters));
}

/* --- telephone numbers --- */

enum {
        PHONE_BYTES_MAX = 40,
        DIGITS_MIN = 3,             /* an extension in one's own house */
        DIGITS_MIN_AMONG_WORDS = 6, /* not a year, not a room */
};

/* Digits of every script as ASCII, letters as small ones or "a", what separates as it is, anything else as ";". */
static Text phone_plain(Arena *arena, Text rest)
{
        Buffer b = buffer_in(arena);
        while (rest.len > 0) {
                ucs4_t c = text_next(&rest).code;
                int digit = uc_decimal_value(c);
                bool is_letter = uc_is_property_alphabetic(c);
                if (digit >= 0)
                        buffer_put_char(&b, (char)('0' + digit));
                else if (c == '+' || c == 0xff0b)
                        buffer_put_char(&b, '+');
                else if (uc_is_general_category_withtable(c, UC_CATEGORY_MASK_Pd))
                        buffer_put_char(&b, '-');
                else if (is_letter)
                        buffer_put_char(&b, c < 0x80 ? (char)(c | 0x20) : 'a');
                else
                        buffer_put_char(&b, c < 0x80 && strchr(" ./()", (int)c) ? (char)c : ';');
        }
        return buffer_text(&b);
}

static size_t digits_count(Text text)
{
        size_t count = 0;
        for (size_t i = 0; i < text.len; i++)
                count += char_is_digit(text.data[i]);
        return count;
}

/* People who separate groups of digits with dots use several, and their groups are short. */
Text outside_phone_without_fraction(Text phone)
{
        enum {
                WHOLE_DIGITS_MIN = 6
        };
        const char *dot = phone.len > 0 ? memchr(phone.data, '.', phone.len) : NULL;
        if (!dot)
                return phone;
        const Text whole = { phone.data, (size_t)(dot - phone.data) };
        for (size_t i = whole.len + 1; i < phone.len; i++)
                if (phone.data[i] != '0')
                        return phone;

        size_t digits = 0;
        while (digits < whole.len && char_is_digit(whole.data[whole.len - 1 - digits]))
                digits++;
        return digits >= WHOLE_DIGITS_MIN ? whole : phone;
}

/* From `at` on, without what separates it from the rest. */
static Text number_at(Text text, size_t at)
{
        size_t len = 1 + strspn(text.data + at + 1, "0123456789 -./()");
        Text number = { text.data + at, MIN_OF(len, (size_t)PHONE_BYTES_MAX) };
        if (number.len < len) /* two numbers, or more: whole ones stay */
                while (number.len > 0 && char_is_digit(number.data[number.len]))
                        number.len--;
        bool is_open = memchr(number.data, '(', number.len) != NULL;
        while (number.len > 0 && strchr(is_open ? " -./(" : " -./()", number.data[number.len - 1]))
                number.len--;
        return number;
}

/* Two numbers are about equally long, and a slash is more likely to separate them than a space. */
Text outside_phone_first(Text phone)
{
        enum {
                DIGITS_MAX = 15, /* E.164 */
                WHOLE_MIN = 7
        };
        const Text numbers = { phone.data, phone.len > 0 ? strcspn(phone.data, "e") : 0 }; /* without " ext. 12" */
        const size_t total = digits_count(numbers);
        const size_t prefixes = 2U * text_starts(phone, TEXT("00")) + (phone.len > 0 && strstr(phone.data, "(0)"));
        size_t best = SIZE_MAX;
        Text first = phone;
        for (size_t i = 1; i < numbers.len && total > DIGITS_MAX + prefixes; i++) {
                const Text before = { phone.data, i };
                const size_t digits = digits_count(before), separators = strspn(phone.data + i, " -./()");
                const size_t cost = MAX_OF(digits, total - digits) + (memchr(phone.data + i, '/', separators) ? 0 : total);
                if (char_is_digit(phone.data[i - 1]) && separators > 0 && digits >= WHOLE_MIN && digits <= DIGITS_MAX + prefixes &&
                    total - digits >= WHOLE_MIN && cost < best) {
                        best = cost;
                        first = before;
                }
        }
        return first;
}

/* " ext. 12" */
static Text extension_at(Arena *arena, const char *after)
{
        static const char *const words[] = { "extension", "ext", "x" };
        after += strspn(after, " ");
        for (size_t i = 0; i < COUNT_OF(words); i++) {
                size_t len = strlen(words[i]);
                if (strncmp(after, words[i], len) != 0)
                        continue;
                const char *digits = after + len + strspn(after + len, " .");
                size_t count = strspn(digits, "0123456789");
                if (count > 0 && count <= 6)
                        return arena_textf(arena, " ext. %.*s", (int)count, digits);
        }
        return TEXT("");
}

Text outside_phone(Arena *arena, Text text)
{
        Text plain = phone_plain(arena, grapheme_clean(arena, text, LOOKED_AT_BYTES));
        bool has_words = false;
        for (size_t i = 0; i < plain.len; i++)
                has_words |= char_is_letter(plain.data[i]);
        for (size_t at = 0; at < plain.len; at++) {
                if (!char_is_digit(plain.data[at]) && !strchr("+(", plain.data[at]))
                        continue;
                Text number = number_at(plain, at);
                const char *after = number.data + number.len;
                Text extension = extension_at(arena, after);
                /* "4.93055E+11" is what a spreadsheet has made of one */
                bool is_joined = (at > 0 && char_is_letter(plain.data[at - 1]) && char_is_digit(plain.data[at])) ||
                                 (char_is_letter(*after) && extension.len == 0);
                if (!is_joined && digits_count(number) >= (has_words ? DIGITS_MIN_AMONG_WORDS : DIGITS_MIN))
                        return arena_join(arena, outside_phone_without_fraction(number), extension);
                at += number.len > 0 ? number.len - 1 : 0;
        }
        return TEXT_NONE;
}
