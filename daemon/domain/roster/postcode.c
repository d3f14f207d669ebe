#include "roster/postcode.h"

#include "text/name_index.h"

enum {
        ZIP_DIGITS = 5,
        INWARD_BYTES = 3, /* The second half of a British postcode: a digit and two letters. */
};

/* Converts an offset in `key` to the corresponding offset in `normal`, which includes spaces. */
static size_t normal_offset(const TerritoryCode *code, size_t at)
{
        size_t offset = 0;
        while (offset < code->normal.len && (code->normal.data[offset] == ' ' || at-- > 0))
                offset++;
        return offset;
}

bool territory_code_has_space_at(const TerritoryCode *code, size_t at)
{
        return at > 0 && code->normal.data[normal_offset(code, at) - 1] == ' ';
}

bool territory_code_breaks_at(const TerritoryCode *code, size_t at)
{
        if (at == code->key.len || at == code->district || at == code->separator)
                return true;
        const char next = code->key.data[at];
        return (!(next & 0x80) && !char_is_digit(next) && !char_is_letter(next)) ||
               territory_code_has_space_at(code, at);
}

/* Returns whether the key matches `shape` from `at` up to a separator or its end. In shape, '0' stands for a digit
 * and 'a' for a letter. */
static bool has_shape(const TerritoryCode *code, size_t at, const char *shape)
{
        for (; *shape; shape++, at++)
                if (at == code->key.len || !(*shape == '0' ? char_is_digit : char_is_letter)(code->key.data[at]))
                        return false;
        return territory_code_breaks_at(code, at);
}

/* Returns the length of the word of letters that ends at offset `at`. */
static size_t letter_count_before(const TerritoryCode *code, size_t at)
{
        size_t count = 0;
        while (count < at && char_is_letter(code->key.data[at - count - 1]) &&
               (count == 0 || !territory_code_has_space_at(code, at - count)))
                count++;
        return count;
}

/* Recognises a complete British postcode, and sets its separator and district. The inward code (the last three
 * characters) is counted from the end, wherever the spaces are. "R12NW" and "N12 NW" are not postcodes: there is no
 * area R, and an inward code has no space. */
static bool british_postcode_read(TerritoryCode *code, size_t digit, size_t area)
{
        static const char *const SHAPES[] = { "00aa", "000aa", "0a0aa" };
        for (size_t i = 0; i < COUNT_OF(SHAPES) && (area == 2 || strchr("beglmnsw", code->key.data[digit - 1])); i++) {
                const size_t inward = digit + strlen(SHAPES[i]) - INWARD_BYTES;
                if (!has_shape(code, digit, SHAPES[i]) || territory_code_has_space_at(code, inward + 1))
                        continue;
                code->separator = inward;
                code->district = inward - !char_is_digit(code->key.data[inward - 1]);
                return true;
        }
        return false;
}

static void british_postcode_or_district_read(TerritoryCode *code, size_t digit, size_t area)
{
        code->is_postcode = british_postcode_read(code, digit, area);
        if (code->is_postcode) {
                code->start = digit - area;
                return;
        }
        if (territory_code_has_space_at(code, digit))
                return;
        if (has_shape(code, digit, "0") || has_shape(code, digit, "0a"))
                code->district = digit + 1;
        else
                code->district = has_shape(code, digit, "00") ? digit + 2 : 0;
}

TerritoryCode territory_code_read(Text written, Arena *arena)
{
        TerritoryCode code = { .normal = name_normalize_and_fold_case(arena, written) };
        code.key = memchr(code.normal.data ?: "", ' ', code.normal.len) ? name_key(arena, code.normal) : code.normal;
        size_t digit = 0;
        while (digit < code.key.len && !char_is_digit(code.key.data[digit]))
                digit++;
        if (digit == code.key.len)
                return code;
        const size_t area = letter_count_before(&code, digit);
        code.start = digit;
        if (has_shape(&code, digit, "00000") || has_shape(&code, digit, "000000000")) {
                code.is_postcode = true;
                code.separator = digit + ZIP_DIGITS;
        } else if (area == 1 || area == 2) {
                british_postcode_or_district_read(&code, digit, area);
        }
        return code;
}

/* ---- Countries ---- */

/* Removes a leading country code. Only the countries whose postcodes this file understands are removed: "I-20121"
 * and "CH-8001" must not match a table of German postcodes. */
static Text country_skip(Text text)
{
        static const char *const COUNTRIES[] = { "d", "de", "f", "fr", "gb", "uk", "us", "usa" };
        size_t len = 0;
        while (len < text.len && char_is_letter(text.data[len]))
                len++;
        if (!text_is_one_of(((Text){ text.data, len }), COUNTRIES))
                return text;
        while (len < text.len && (text.data[len] == ' ' || text.data[len] == '-'))
                len++;
        return text_from_offset(text, len);
}

bool territory_code_may_be_uk_area(const TerritoryCode *code)
{
        const size_t area = letter_count_before(code, code->key.len);
        return (area == 1 || area == 2) && country_skip((Text){ code->key.data, code->key.len - area }).len == 0;
}

bool territory_code_is_number(const TerritoryCode *code)
{
        const Text lead = { code->normal.data, normal_offset(code, code->start) };
        const Text number = text_from_offset(code->key, code->start);
        size_t digits = 0;
        while (digits < number.len && char_is_digit(number.data[digits]))
                digits++;
        const bool is_numeric = digits == number.len || text_is(number, "2a") || text_is(number, "2b");
        if (!is_numeric)
                return false;
        const bool has_two_letter_prefix = lead.len == strlen("at ") && text_ends(lead, TEXT(" "));
        return country_skip(lead).len == 0 || has_two_letter_prefix;
}

Text postcode_without_country(const TerritoryCode *code)
{
        const Text lead = { code->normal.data, normal_offset(code, code->start) };
        return code->is_postcode && lead.len > 0 && country_skip(lead).len == 0
                       ? text_from_offset(code->normal, lead.len)
                       : TEXT_NONE;
}

Text postcode_without_doubled_country(const TerritoryCode *code, Arena *arena)
{
        const Text lead = { code->normal.data, normal_offset(code, code->start) }, second = country_skip(lead);
        if (!code->is_postcode || second.len == 0 || country_skip(second).len > 0)
                return TEXT_NONE;
        return arena_join(arena, (Text){ lead.data, lead.len - second.len }, text_from_offset(code->normal, lead.len));
}

Text postcode_corsican_alternative(const TerritoryCode *code, Arena *arena)
{
        const Text number = text_from_offset(code->key, code->start);
        const char *other = NULL;
        if (text_starts(number, TEXT("20")) && has_shape(code, code->start, "00000"))
                other = number.data[2] < '2' ? "2a" : "2b";
        else if (has_shape(code, code->start, "0a000"))
                other = text_starts(number, TEXT("2a")) ? "20000" : text_starts(number, TEXT("2b")) ? "20200" : NULL;
        return other ? arena_join(arena, (Text){ code->normal.data, normal_offset(code, code->start) },
                                  text_from(other))
                     : TEXT_NONE;
}
