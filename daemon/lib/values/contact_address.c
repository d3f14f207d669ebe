#include "values/contact_address.h"

#include <idn2.h>

#include "base/buffer.h"
#include "text/grapheme.h"
#include "text/outside.h"
#include "text/sink.h"

enum {
        TYPED_BYTES_MAX = 1024,
        DIGITS_MIN = 8, /* The shortest phone number, including its calling code. */
        DIGITS_MAX = 15,
        NATIONAL_DIGITS_MIN = 7,
        /* A calling code without "+" is recognised if this many digits follow it and the country's number length is
         * unknown. */
        UNMISTAKABLE_DIGITS = 9,
};

/* ---- email ------------------------------------------------------------------------------------------------------ */

/* Returns the address in "Name <address>". Returns the text unchanged if it has another form, or if the name
 * contains a different address. */
static Text address_without_name(Text text)
{
        Text address = text, name;
        if (!text_ends(text, TEXT(">")) || !text_split(&address, '<', &name) || address.len < 2)
                return text;
        address = text_trim((Text){ address.data, address.len - 1 });
        return memchr(name.data, '@', name.len) && !memmem(name.data, name.len, address.data, address.len) ? text
                                                                                                           : address;
}

static Text domain_to_ascii(Text domain, Arena *arena)
{
        char *ascii = NULL;
        if (text_is_word(domain, ".-"))
                return domain;
        const int r = idn2_to_ascii_8z(arena_text(arena, domain).data, &ascii, IDN2_NFC_INPUT | IDN2_NONTRANSITIONAL);
        const Text result = r == IDN2_OK ? arena_text(arena, text_from(ascii)) : TEXT_NONE;
        idn2_free(ascii);
        return result;
}

Text email_normalise(Text typed, Arena *arena)
{
        if (sink_mail_address_is_valid(typed))
                return arena_text(arena, typed);
        Text domain = address_without_name(grapheme_clean(arena, typed, TYPED_BYTES_MAX)), mailbox;
        if (!text_split(&domain, '@', &mailbox) || domain.len == 0)
                return TEXT_NONE;
        const Text address = arena_join(arena, mailbox, TEXT("@"), domain_to_ascii(domain, arena));
        return sink_mail_address_is_valid(address) ? address : TEXT_NONE;
}

/* ---- phone ------------------------------------------------------------------------------------------------------ */

typedef struct NumberingPlan {
        const char *codes; /* The calling codes that use this plan, separated by spaces. */
        const char *trunk; /* The prefix of a national number, which is not dialled from abroad. */
        /* The length of a national number without the trunk prefix; 0 if lengths vary too much to recognise one. */
        size_t digits_min, digits_max;
        const char *exit; /* A prefix for international calls, accepted besides "00"; may be NULL. */
} NumberingPlan;

static const NumberingPlan PLANS[] = {
        { "1", "1", 10, 10, "011" },
        { "7", "8", 10, 10, "810" },
        { "61", "0", 9, 9, "0011" },
        { "81", "0", 9, 10, "010" },
        { "36", "06", 8, 9 },
        { "27 31 33 40 41 212 380", "0", 9, 9 },
        { "32 51 353 966 971 972", "0", 8, 9 },
        { "20 44", "0", 9, 10 },
        { "54 63 90 91 92 234", "0", 10, 10 },
        { "55 86", "0", 10, 11 },
        /* These countries have no trunk prefix. A leading zero, as in Italy, is dialled from abroad too. */
        { "45 47 65 216 226 241 356 357 371 502 503 506 852 853 965 968 973 974", "", 8, 8 },
        { "354 372 507", "", 7, 8 },
        { "34 48 56 242 351 420 992", "", 9, 9 },
        { "352", "", 8, 9 },
        { "30 52 57 225 229", "", 10, 10 },
        { "39 378", "", 9, 10 },
};

static const NumberingPlan *numbering_plan_or_default(Text code)
{
        static const NumberingPlan USUAL = { .trunk = "0" };
        for (size_t i = 0; i < COUNT_OF(PLANS); i++)
                for (Text rest = text_from(PLANS[i].codes), known; text_split(&rest, ' ', &known);)
                        if (text_equal(known, code))
                                return &PLANS[i];
        return &USUAL;
}

/* Returns the calling code at the start of the digits. This is unambiguous, because no code is a prefix of another. */
static Text leading_calling_code(Text digits)
{
        static const char SHORT[] = "1 7 20 27 30 31 32 33 34 36 39 40 41 43 44 45 46 47 48 49 51 52 53 54 55 56 57 58 "
                                    "60 61 62 63 64 65 66 81 82 84 86 90 91 92 93 94 95 98";
        for (Text rest = text_from(SHORT), code; text_split(&rest, ' ', &code);)
                if (text_starts(digits, code))
                        return code;
        return text_cut(digits, 3);
}

/* Removes the prefix from *digits. Returns false if the prefix is NULL or empty, or the digits do not start with it. */
static bool prefix_remove(Text *digits, const char *prefix)
{
        if (!prefix || !prefix[0] || !text_starts(*digits, text_from(prefix)))
                return false;
        *digits = text_from_offset(*digits, strlen(prefix));
        return true;
}

static bool plan_allows_length(const NumberingPlan *plan, Text national)
{
        return national.len >= plan->digits_min && national.len <= plan->digits_max;
}

static Text e164_number_make(Text code, Text national, Arena *arena)
{
        const size_t digits = code.len + national.len;
        if (digits < DIGITS_MIN || digits > DIGITS_MAX || code.data[0] == '0')
                return TEXT_NONE;
        if (national.data[0] == '0' && numbering_plan_or_default(code)->trunk[0])
                return TEXT_NONE;
        const bool is_north_american = text_is(code, "1");
        if (is_north_american && (national.len != 10 || national.data[0] == '1'))
                return TEXT_NONE;
        return arena_join(arena, TEXT("+"), code, national);
}

/* Normalises digits that start with a calling code. Drops the trunk prefix that people leave in, as in "+44 (0)20
 * ...". A prefix such as Russia's 8 also begins area codes, so it is dropped only from a number that is too long. */
static Text international_number_normalise(Text digits, Arena *arena)
{
        const Text code = leading_calling_code(digits);
        const NumberingPlan *plan = numbering_plan_or_default(code);
        Text national = text_from_offset(digits, code.len);
        if (plan->trunk[0] == '0' || national.len > plan->digits_max)
                (void)prefix_remove(&national, plan->trunk);
        return e164_number_make(code, national, arena);
}

/* Normalises a number without an international prefix. A spreadsheet may have dropped a leading zero or "+". Returns
 * TEXT_NONE if the length does not show which, or whether the number is foreign: a guess would reach a stranger. */
static Text national_number_normalise(Text digits, Text code, Arena *arena)
{
        const NumberingPlan *plan = numbering_plan_or_default(code);
        Text national = digits;
        const bool has_trunk = prefix_remove(&national, plan->trunk);
        if (has_trunk &&
            (plan->digits_max > 0 ? plan_allows_length(plan, national) : national.len >= NATIONAL_DIGITS_MIN))
                return e164_number_make(code, national, arena);
        if (plan_allows_length(plan, digits))
                return e164_number_make(code, digits, arena);
        if (!text_starts(digits, code))
                return TEXT_NONE;
        national = text_from_offset(digits, code.len);
        return (plan->digits_max > 0 ? plan_allows_length(plan, national) : national.len >= UNMISTAKABLE_DIGITS)
                       ? international_number_normalise(digits, arena)
                       : TEXT_NONE;
}

Text phone_normalise(Text typed, Text calling_code, Arena *arena)
{
        const Text written = outside_phone(arena, typed);
        Buffer b = buffer_in(arena);
        for (size_t i = 0; i < written.len && !char_is_letter(written.data[i]); i++) /* Stop at an extension. */
                if (char_is_digit(written.data[i]) || (written.data[i] == '+' && b.len == 0))
                        buffer_put_char(&b, written.data[i]);
        if (b.len < NATIONAL_DIGITS_MIN)
                return TEXT_NONE;

        Text digits = buffer_text(&b);
        (void)prefix_remove(&calling_code, "+");
        if (prefix_remove(&digits, "+")) {
                (void)prefix_remove(&digits, "00");
                return international_number_normalise(digits, arena);
        }
        if (prefix_remove(&digits, numbering_plan_or_default(calling_code)->exit) || prefix_remove(&digits, "00"))
                return international_number_normalise(digits, arena);
        return calling_code.len > 0 ? national_number_normalise(digits, calling_code, arena) : TEXT_NONE;
}

/* "+49 (0)30 5550" has a zero for those who call from the country itself. */
Text phone_digits(Text phone, Arena *arena)
{
        Text rest = outside_phone_first(outside_phone(arena, phone));
        Buffer b = buffer_in(arena);
        for (size_t i = 0; i < rest.len && !char_is_letter(rest.data[i]); i++) {
                bool is_own_zero = b.len > 0 && b.data[0] == '+' && text_starts(text_from_offset(rest, i), TEXT("(0)"));
                if (is_own_zero)
                        i += 2;
                else if (char_is_digit(rest.data[i]) || (rest.data[i] == '+' && b.len == 0))
                        buffer_put_char(&b, rest.data[i]);
        }
        return b.len > 0 ? buffer_text(&b) : TEXT_NONE;
}

Text phone_dialled(Arena *arena, Text phone)
{
        const Text first = outside_phone_first(outside_phone(arena, phone));
        const Text international = phone_normalise(first, TEXT_NONE, arena);
        if (international.data)
                return international;
        const Text digits = phone_digits(first, arena);
        return text_starts(digits, TEXT("+")) ? TEXT_NONE : digits;
}

Text phone_key(Text typed, Text calling_code, Arena *arena)
{
        const Text number = phone_normalise(typed, calling_code, arena);
        return number.data ? number : phone_digits(typed, arena);
}

Text phone_key_with_fraction(Text typed, Text calling_code, Arena *arena)
{
        const char *dot = typed.len > 0 ? memmem(typed.data, typed.len, ".0", 2) : NULL;
        if (!dot)
                return TEXT_NONE;
        const Text whole = { typed.data, (size_t)(dot - typed.data) };
        return phone_key(arena_join(arena, whole, text_from_offset(typed, whole.len + 1)), calling_code, arena);
}

bool calling_code_is_valid(Text text)
{
        if (!prefix_remove(&text, "+") || text.len == 0 || text.len > 3 || text.data[0] == '0')
                return false;
        char padded[] = "000";
        memcpy(padded, text.data, text.len);
        return strspn(padded, "0123456789") == 3 && text_equal(leading_calling_code(text_from(padded)), text);
}

size_t phone_other_spellings(Text number, Text calling_code, Arena *arena, Text ret[static PHONE_SPELLINGS_MAX])
{
        (void)prefix_remove(&number, "+");
        (void)prefix_remove(&calling_code, "+");
        const Text code = leading_calling_code(number), national = text_from_offset(number, code.len);
        const NumberingPlan *plan = numbering_plan_or_default(code), *home = numbering_plan_or_default(calling_code);
        size_t count = 0;
        Text without_zero = national;
        if (plan->trunk[0])
                ret[count++] = arena_join(arena, TEXT("+"), code, text_from(plan->trunk), national);
        else if (prefix_remove(&without_zero, "0") && !plan_allows_length(plan, without_zero))
                ret[count++] = arena_join(arena, TEXT("+"), code, without_zero);
        if (home->exit)
                ret[count++] = arena_join(arena, text_from(home->exit), number);
        if (!text_equal(code, calling_code))
                return count;
        ret[count++] = national;
        if (plan->trunk[0])
                ret[count++] = arena_join(arena, text_from(plan->trunk), national);
        return count;
}
