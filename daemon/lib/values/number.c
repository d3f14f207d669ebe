#include "values/number.h"

#include <unictype.h>

#include "values/spelling.h"

static const char DIGITS[] = "0123456789";

/* The sign and currency found before or after the digits of a number. */
typedef struct Affixes {
        bool is_negative, has_currency;
        CurrencySet currencies;
} Affixes;

static bool affix_read(Text affix, Affixes *a)
{
        Text rest = text_trim(affix);
        if (text_starts(rest, TEXT("-")) || text_ends(rest, TEXT("-"))) {
                if (a->is_negative)
                        return false;
                a->is_negative = true;
                rest = text_trim((Text){ rest.data + (rest.data[0] == '-'), rest.len - 1 });
        }
        if (rest.len == 0)
                return true;
        a->has_currency = true;
        const CurrencySet named = currencies_named(rest);
        /* In "$ 5 CAD", the code says which dollar is meant. */
        a->currencies = a->currencies & named ? a->currencies & named : named;
        return named != 0;
}

/* Accepts plain digits, or groups of three with one kind of separator. Indian numbers have groups of two before the
 * last. */
static bool is_plain_or_grouped_digits(Text text)
{
        size_t first = MIN_OF(strspn(text.data, DIGITS), text.len);
        if (first == text.len)
                return true;
        char separator = text.data[first];
        if (first == 0 || first > 3 || text.data[0] == '0' || !strchr("., '", separator))
                return false;
        for (Text rest = text_from_offset(text, first + 1), group; text_split(&rest, separator, &group);) {
                if (strspn(group.data, DIGITS) < group.len)
                        return false;
                const bool is_indian_group = group.len == 2 && rest.data && separator == ',';
                if (group.len != 3 && !is_indian_group)
                        return false;
        }
        return true;
}

/* Converts the digits to a number. `point` is the offset of the decimal separator; all other separators are skipped. */
static bool digits_to_double(Text text, size_t point, double *ret)
{
        char plain[PLAIN_BYTES + 1] = "0";
        size_t len = 1;
        for (size_t i = 0; i < text.len; i++)
                if (i == point || char_is_digit(text.data[i]))
                        plain[len++] = i == point ? '.' : text.data[i];
        return text_number((Text){ plain, len }, ret);
}

/* Parses digits and separators in both interpretations of Number. The text must end with a digit. */
static bool digits_parse_both_interpretations(Text text, Number *ret)
{
        size_t point = text.len - 1;
        while (point > 0 && char_is_digit(text.data[point]))
                point--;
        bool is_grouped = is_plain_or_grouped_digits(text) && digits_to_double(text, SIZE_MAX, &ret->grouped);
        bool is_decimal = strchr(".,", text.data[point]) && !memchr(text.data, text.data[point], point) &&
                          is_plain_or_grouped_digits((Text){ text.data, point }) &&
                          digits_to_double(text, point, &ret->decimal);
        if (!is_decimal)
                ret->decimal = ret->grouped;
        if (!is_grouped)
                ret->grouped = ret->decimal;
        return is_grouped || is_decimal;
}

bool number_parse(Text text, Number *ret)
{
        char buffer[PLAIN_BYTES];
        Text plain = spelling_plain(text, buffer);
        Affixes affixes = { .is_negative = text_starts(plain, TEXT("(")) && text_ends(plain, TEXT(")")) };
        Number n = { 0 };
        if (affixes.is_negative)
                plain = (Text){ plain.data + 1, plain.len - 2 };
        (void)text_scan(&plain, "+");
        size_t first = strcspn(plain.data, DIGITS), end = plain.len;
        if (first >= plain.len)
                return false;
        while (!char_is_digit(plain.data[end - 1]))
                end--;
        if (first > 0 && strchr(".,", plain.data[first - 1]) && (first == 1 || !char_is_letter(plain.data[first - 2])))
                first--;
        Text suffix = text_from_offset(plain, end);
        affixes.has_currency = text_scan(&suffix, ",-") || text_scan(&suffix, ".-");
        if (!affix_read((Text){ plain.data, first }, &affixes) || !affix_read(suffix, &affixes) ||
            !digits_parse_both_interpretations((Text){ plain.data + first, end - first }, &n))
                return false;
        double sign = affixes.is_negative ? -1 : 1;
        *ret = (Number){ sign * n.decimal, sign * n.grouped, affixes.has_currency, affixes.currencies };
        return true;
}

bool amount_parse(Text text, double *ret)
{
        Number n;
        if (!number_parse(text, &n))
                return false;
        *ret = n.grouped;
        return true;
}

Text amount_argument(double amount, Arena *arena)
{
        return arena_textf(arena, "%.16e", amount);
}

/* ---- Scores ---- */

static bool stars_read(Text text, double scale_max, double *ret)
{
        int filled = 0, hollow = 0;
        while (text_scan(&text, "★") || text_scan(&text, "⭐"))
                filled++;
        while (text_scan(&text, "☆"))
                hollow++;
        if (text.len > 0 || filled == 0 || (hollow > 0 && filled + hollow != scale_max))
                return false;
        *ret = filled;
        return true;
}

static bool number_take(Text *rest, double *ret)
{
        size_t point = strspn(rest->data, DIGITS), len = point;
        if (len < rest->len && strchr(".,", rest->data[len]) && char_is_digit(rest->data[len + 1]))
                len += 1 + strspn(rest->data + len + 1, DIGITS);
        bool is_read = point > 0 && digits_to_double((Text){ rest->data, len }, point, ret);
        *rest = text_from_offset(*rest, len);
        return is_read;
}

/* Skips a suffix such as "/10", " out of 10" or "%". Returns false if it contradicts scale_max, or if any other
 * number follows. */
static bool scale_suffix_skip(Text *rest, double scale_max)
{
        double end;
        Text between = { rest->data, strcspn(rest->data, DIGITS) };
        if (text_scan(rest, "%") || text_scan(rest, " %"))
                return scale_max == 100 && rest->len == 0;
        if (between.len == rest->len)
                return true;
        *rest = text_from_offset(*rest, between.len);
        return spelling_is_one_of(text_trim(between), "/|of|out of|stars out of|von|de|sobre|sur|em|من") &&
               number_take(rest, &end) && end == scale_max && !strpbrk(rest->data, DIGITS);
}

/* Returns true if the text after a number is empty or a score's label, as in "0 - Not at all likely" and "0 Not at
 * all likely", but not in "10 days late". */
static bool suffix_is_empty_or_score_label(Text after)
{
        Text label = text_trim(after), rest = label;
        if (label.len == 0 || strchr("-:=.()[]|", label.data[0]) || after.data[0] == '\n' ||
            spelling_is_one_of(spelling_word(label),
                               "bintang|sao|gwiazdka|gwiazdki|gwiazdek|yildiz|"
                               "star|stars|stern|sterne|sternen|estrella|estrellas|etoile|etoiles|estrela|estrelas|"
                               "point|points|punkt|punkte|puntos|pontos"))
                return true;
        uint32_t first = text_next(&rest).code;
        return !uc_is_lower(first) && (first >= 0x80 || spelling_word(label).len > 1);
}

bool score_parse(Text text, double scale_max, double *ret)
{
        char buffer[PLAIN_BYTES];
        double score;
        Text plain = spelling_plain(text, buffer), before = { plain.data, strcspn(plain.data, DIGITS) };
        Text rest = text_from_offset(plain, before.len);
        if (rest.len == 0)
                return stars_read(plain, scale_max, ret);
        bool is_negative = text_is(before, "-") || text_ends(before, TEXT("(-")) || text_ends(before, TEXT(" -"));
        before.len -= is_negative || text_ends(before, TEXT("+"));
        if (text_ends(before, TEXT("-"))) /* This is an ID such as "C-7". */
                return false;
        while (text_ends(before, TEXT(" ")))
                before.len--;
        const bool follows_other_text = before.len > 0 && !strchr("-:=([|\n", before.data[before.len - 1]);
        if (follows_other_text || strpbrk(plain.data, "<>"))
                return false;
        if (!number_take(&rest, &score) || !scale_suffix_skip(&rest, scale_max) ||
            !suffix_is_empty_or_score_label(rest))
                return false;
        *ret = is_negative ? -score : score;
        return true;
}

enum {
        DECIMAL_BYTES_MAX = 64,
        DECIMAL_DIGITS_MAX = 160,
};

/* digits = digits * factor + carry, least significant digit first. Returns the new count. */
static size_t digits_multiply_add(uint8_t *digits, size_t count, unsigned factor, unsigned carry)
{
        size_t i = 0;
        for (; i < count || carry > 0; i++) {
                carry += digits[i] * factor;
                digits[i] = (uint8_t)(carry % 10);
                carry /= 10;
        }
        return i;
}

/* The conversion is exact, because database connectors write integer keys as decimals. */
void json_put_unscaled_decimal(JsonWriter *w, Text unscaled, int64_t scale)
{
        if (unscaled.len > DECIMAL_BYTES_MAX || scale < -DECIMAL_DIGITS_MAX || scale > DECIMAL_DIGITS_MAX) {
                json_put_null(w);
                return;
        }
        const bool is_negative = unscaled.len > 0 && (uint8_t)unscaled.data[0] >= 0x80;
        uint8_t digits[DECIMAL_DIGITS_MAX] = { 0 };
        size_t count = 1;
        for (size_t i = 0; i < unscaled.len; i++)
                count = digits_multiply_add(digits, count, 256, (uint8_t)unscaled.data[i] ^ (is_negative ? 0xffU : 0));
        count = digits_multiply_add(digits, count, 1, is_negative);

        size_t lowest = 0;
        for (; scale > 0 && lowest + 1 < count && digits[lowest] == 0; scale--)
                lowest++;
        json_put_raw(w, is_negative ? TEXT("-") : TEXT(""));
        while (count > lowest)
                buffer_put_char(w->buffer, (char)('0' + digits[--count]));
        if (scale != 0)
                buffer_putf(w->buffer, "e%d", (int)-scale);
}
