#include "base/text.h"

#include <math.h>
#include <stdarg.h>
#include <stdlib.h>
#include <strings.h>
#include <unictype.h>
#include <unistr.h>

int text_compare(Text a, Text b)
{
        size_t common = MIN_OF(a.len, b.len);
        int order = common > 0 ? memcmp(a.data, b.data, common) : 0;
        if (order != 0)
                return order;
        return a.len < b.len ? -1 : a.len > b.len;
}

bool text_is_word(Text text, const char *others)
{
        for (size_t i = 0; i < text.len; i++)
                if (!char_is_letter(text.data[i]) && !char_is_digit(text.data[i]) &&
                    (text.data[i] == '\0' || !strchr(others, text.data[i])))
                        return false;
        return true;
}

bool text_has_control(Text text)
{
        for (size_t i = 0; i < text.len; i++)
                if ((unsigned char)text.data[i] < 0x20 || text.data[i] == 0x7f)
                        return true;
        return false;
}

bool text_is_in_any_case(Text text, const char *string)
{
        return text.len == strlen(string) && strncasecmp(text.data, string, text.len) == 0;
}

bool text_is_among(Text word, const Text *list, size_t count)
{
        for (size_t i = 0; i < count; i++)
                if (text_equal(word, list[i]))
                        return true;
        return false;
}

size_t text_index(Text word, const char *const *list, size_t count)
{
        size_t at = 0;
        while (at < count && !text_is(word, list[at]))
                at++;
        return at;
}

static bool is_space(char c)
{
        return c == ' ' || c == '\t' || c == '\r' || c == '\n';
}

Text text_trim(Text text)
{
        while (text.len > 0 && is_space(text.data[0])) {
                text.data++;
                text.len--;
        }
        while (text.len > 0 && is_space(text.data[text.len - 1]))
                text.len--;
        return text;
}

bool text_split(Text *rest, char separator, Text *ret_part)
{
        if (!rest->data)
                return false;
        const char *end = rest->len > 0 ? memchr(rest->data, separator, rest->len) : NULL;
        if (!end) {
                *ret_part = *rest;
                *rest = TEXT_NONE;
                return true;
        }
        size_t len = (size_t)(end - rest->data);
        *ret_part = (Text){ rest->data, len };
        *rest = (Text){ end + 1, rest->len - len - 1 };
        return true;
}

bool text_scan(Text *rest, const char *shape, ...)
{
        Text left = *rest;
        bool fits = true;
        va_list numbers;
        va_start(numbers, shape);
        for (; *shape && fits; shape++) {
                int digits = char_is_digit(*shape) ? *shape - '0' : 0, value = 0;
                for (int i = 0; i < MAX_OF(digits, 1) && fits; i++, left = fits ? text_from_offset(left, 1) : left) {
                        fits = left.len > 0 && (digits ? char_is_digit(left.data[0]) : left.data[0] == *shape);
                        value = fits ? value * 10 + (left.data[0] - '0') : value;
                }
                if (digits)
                        *va_arg(numbers, int *) = value;
        }
        va_end(numbers);
        if (fits)
                *rest = left;
        return fits;
}

bool text_number(Text text, double *ret)
{
        char copy[64], *end;
        if (text.len == 0 || text.len >= sizeof(copy))
                return false;
        memcpy(copy, text.data, text.len);
        copy[text.len] = '\0';
        /* The library alone takes " 1", "0x1p3", "inf", "1." and ".5", too. */
        const char *point = memchr(copy, '.', text.len);
        if (strspn(copy, "+-0123456789.eE") < text.len ||
            (point && (point == copy || !char_is_digit(point[-1]) || !char_is_digit(point[1]))))
                return false;
        double value = strtod(copy, &end); /* LC_NUMERIC is never set: the point is a point */
        if (*end != '\0' || !isfinite(value))
                return false;
        *ret = value;
        return true;
}

bool text_integer(Text text, int64_t *ret)
{
        int sign = text_starts(text, TEXT("-")) ? -1 : 1;
        size_t at = sign < 0 || text_starts(text, TEXT("+"));
        int64_t value = 0;
        if (at == text.len)
                return false;
        for (; at < text.len; at++)
                if (!char_is_digit(text.data[at]) || __builtin_mul_overflow(value, 10, &value) ||
                    __builtin_add_overflow(value, sign * (text.data[at] - '0'), &value))
                        return false;
        *ret = value;
        return true;
}

unsigned text_distance(Text a, Text b)
{
        enum {
                COMPARED_MAX = 64
        };
        unsigned rows[3][COMPARED_MAX + 1] = { 0 };
        size_t a_len = MIN_OF(a.len, (size_t)COMPARED_MAX), b_len = MIN_OF(b.len, (size_t)COMPARED_MAX);
        for (size_t j = 0; j <= b_len; j++)
                rows[0][j] = (unsigned)j;
        for (size_t i = 1; i <= a_len; i++) {
                unsigned *row = rows[i % 3];
                const unsigned *above = rows[(i + 2) % 3], *two_above = rows[(i + 1) % 3];
                row[0] = (unsigned)i;
                for (size_t j = 1; j <= b_len; j++) {
                        unsigned change = above[j - 1] + (char_lower(a.data[i - 1]) != char_lower(b.data[j - 1]));
                        row[j] = MIN_OF(change, MIN_OF(above[j], row[j - 1]) + 1);
                        if (i > 1 && j > 1 && char_lower(a.data[i - 1]) == char_lower(b.data[j - 2]) &&
                            char_lower(a.data[i - 2]) == char_lower(b.data[j - 1]))
                                row[j] = MIN_OF(row[j], two_above[j - 2] + 1);
                }
        }
        return rows[a_len % 3][b_len];
}

Suggestion suggestion_for(Text wanted)
{
        return (Suggestion){ wanted, TEXT_NONE, (unsigned)(wanted.len < 4 ? 1 : wanted.len < 8 ? 2 : 3) + 1 };
}

static Text without_zeros(Text text)
{
        Text rest = text;
        while (text_starts(rest, TEXT("0")))
                rest = text_from_offset(rest, 1);
        return rest;
}

/* The zeros that a spreadsheet takes from 0042 are no distance at all. */
void suggestion_offer(Suggestion *s, Text candidate)
{
        unsigned distance = text_distance(s->wanted, candidate);
        if (text_equal(without_zeros(s->wanted), without_zeros(candidate)))
                distance = 0;
        if (distance >= s->distance || distance >= candidate.len)
                return;
        s->distance = distance;
        s->nearest = candidate;
}

uint64_t text_hash(Text text)
{
        uint64_t hash = 0xcbf29ce484222325u;
        for (size_t i = 0; i < text.len; i++)
                hash = (hash ^ (uint8_t)text.data[i]) * 0x100000001b3u;
        return hash;
}

Character text_next(Text *rest)
{
        Character c = { .bytes = { rest->data, 1 } };
        int len = u8_mbtoucr(&c.code, (const uint8_t *)rest->data, rest->len);
        if (len > 0)
                c.bytes.len = (size_t)len;
        else
                c = (Character){ 0xfffd, c.bytes, true };
        *rest = text_from_offset(*rest, c.bytes.len);
        return c;
}

bool character_steers(uint32_t code)
{
        return code < 0x20 || (code >= 0x7f && code < 0xa0) || code == 0x61c || code == 0x200e || code == 0x200f ||
               (code >= 0x2028 && code <= 0x202e) || (code >= 0x2066 && code <= 0x206f) || code == 0xfeff;
}

bool text_is_utf8(Text text)
{
        return u8_check((const uint8_t *)text.data, text.len) == NULL;
}

size_t text_blank_bytes(Text text, size_t offset)
{
        static const char *const blanks[] = { " ",      "\t",     "\r",     "\n",     "\f",
                                              "\u00a0", "\u202f", "\u3000", "\u200b", "\ufeff" };
        for (size_t i = 0; i < COUNT_OF(blanks) && offset < text.len; i++)
                if (text_starts(text_from_offset(text, offset), text_from(blanks[i])))
                        return strlen(blanks[i]);
        return 0;
}

size_t text_characters(Text text)
{
        return u8_mbsnlen((const uint8_t *)text.data, text.len);
}

Text text_cut(Text text, size_t bytes_max)
{
        size_t len = MIN_OF(text.len, bytes_max);
        while (len > 0 && len < text.len && ((unsigned char)text.data[len] & 0xc0) == 0x80)
                len--;
        return (Text){ text.data, len };
}

size_t text_next_character(Text text, size_t offset)
{
        offset = MIN_OF(offset + 1, text.len);
        while (offset < text.len && ((uint8_t)text.data[offset] & 0xc0) == 0x80)
                offset++;
        return offset;
}

static ucs4_t character_at(const char *at)
{
        ucs4_t c = 0;
        while ((*at & 0xC0) == 0x80)
                at--;
        (void)u8_next(&c, (const uint8_t *)at);
        return c;
}

bool character_is_of_word(const char *at)
{
        return uc_is_alnum(character_at(at));
}

bool character_is_capital(const char *at)
{
        return uc_is_upper(character_at(at));
}

int text_order(const void *a, const void *b)
{
        return text_compare(*(const Text *)a, *(const Text *)b);
}

Text text_without_bom(Text text)
{
        return text_starts(text, TEXT("\xef\xbb\xbf")) ? text_from_offset(text, 3) : text;
}
