#include "text/localize.h"

#include <math.h>
#include <unictype.h>

Text localize_whole(double value, const Notation *notation, Arena *arena)
{
        const char *pattern = notation->is_for_programs ? "%thousands%\u00a0%units%"
                                                        : phrase(notation->language, PHRASE("%thousands%,%units%"));
        const Text digits = arena_textf(arena, "%.0f", fabs(round(value)));
        const size_t first = (digits.len - 1) % 3 + 1;
        Text text = arena_join(arena, value <= -0.5 ? TEXT("-") : TEXT(""), (Text){ digits.data, first });
        for (size_t i = first; i < digits.len; i += 3)
                text = phrase_make(arena, pattern,
                                   (PhrasePart[]){ { "thousands", text }, { "units", { digits.data + i, 3 } }, { 0 } });
        return text;
}

Text localize_count(const char *one, const char *many, int64_t count, const Language *language, Arena *arena)
{
        const Text number = localize_whole((double)count, &(Notation){ language }, arena);
        return phrase_make(arena, phrase_of(language, one, many, count), (PhrasePart[]){ { "n", number }, { 0 } });
}

Text localize_percent(double percent, const Notation *notation, Arena *arena)
{
        const Text number = localize_whole(percent, notation, arena);
        if (notation->is_for_programs)
                return arena_join(arena, number, TEXT(" %"));
        return phrase_with(arena, notation->language, PHRASE("%n%%%"), { "n", number });
}

Text localize_tenths(double value, bool with_sign, const Language *language, Arena *arena)
{
        const double tenths = round(fabs(value) * 10);
        const char *sign = with_sign ? "+" : "";
        if (tenths < 1)
                sign = "";
        else if (value < 0)
                sign = "-";
        return phrase_with(arena, language, PHRASE("%whole%.%tenths%"),
                           { "whole", arena_textf(arena, "%s%.0f", sign, floor(tenths / 10)) },
                           { "tenths", arena_textf(arena, "%.0f", fmod(tenths, 10)) });
}

static Text amount_format_with_cents(double value, const Notation *notation, Arena *arena)
{
        const double cents = round(value * 100);
        const Text whole = localize_whole(floor(cents / 100), notation, arena);
        if (fmod(cents, 100) < 1)
                return whole;
        return phrase_with(arena, notation->language, PHRASE("%whole%.%tenths%"), { "whole", whole },
                           { "tenths", arena_textf(arena, "%02.0f", fmod(cents, 100)) });
}

static Text amount_format_rounded(double value, const Notation *notation, Arena *arena)
{
        const double step = fmax(1, pow(10, ceil(log10(value + 1)) - 3)), rounded = round(value / step) * step;
        if (rounded < 1e6)
                return localize_whole(rounded, notation, arena);
        Text decimals = arena_textf(arena, "%.15g", rounded / 1e6), millions;
        (void)text_split(&decimals, '.', &millions);
        if (decimals.len > 0)
                millions = phrase_with(arena, notation->language, PHRASE("%whole%.%tenths%"), { "whole", millions },
                                       { "tenths", decimals });
        return phrase_with(arena, notation->language, notation->is_for_programs ? PHRASE("%n% M") : PHRASE("%n%m"),
                           { "n", millions });
}

/* Returns "€" for "EUR" or "€", and TEXT_NONE for a unit without a symbol, such as "CHF" or "seats". */
static Text localize_currency_symbol(Text unit)
{
        static const char *const CODES[] = { "BRL", "EUR", "GBP", "INR", "JPY", "USD" };
        static const char *const SYMBOLS[] = { "R$", "€", "£", "₹", "¥", "$" };
        const size_t index = text_index(unit, CODES, COUNT_OF(CODES));
        if (index < COUNT_OF(CODES))
                return text_from(SYMBOLS[index]);
        Text rest = unit;
        const bool is_one_sign = rest.len > 0 && uc_is_property_currency_symbol(text_next(&rest).code) && rest.len == 0;
        return is_one_sign || text_is_one_of(unit, SYMBOLS) ? unit : TEXT_NONE;
}

Text localize_money(double value, MoneyPrecision precision, const Notation *notation, Arena *arena)
{
        if (precision != MONEY_CENTS)
                value = round(value);
        const Text symbol = notation->is_for_programs ? TEXT_NONE : localize_currency_symbol(notation->currency);
        Text text = (precision == MONEY_ROUNDED ? amount_format_rounded : amount_format_with_cents)(fabs(value),
                                                                                                    notation, arena);
        if (symbol.data)
                text = phrase_with(arena, notation->language, PHRASE("%symbol%%amount%"), { "symbol", symbol },
                                   { "amount", text });
        else if (notation->currency.len > 0)
                text = arena_join(arena, text, notation->is_for_programs ? TEXT(" ") : TEXT("\u00a0"),
                                  notation->currency);
        return value < 0 ? arena_join(arena, TEXT("-"), text) : text;
}

const char *localize_month_abbreviation(const Language *language, int month)
{
        static const char *const MONTHS[] = { PHRASE("Jan"), PHRASE("Feb"), PHRASE("Mar"), PHRASE("Apr"),
                                              PHRASE("May"), PHRASE("Jun"), PHRASE("Jul"), PHRASE("Aug"),
                                              PHRASE("Sep"), PHRASE("Oct"), PHRASE("Nov"), PHRASE("Dec") };
        return phrase(language, MONTHS[month - 1]);
}

Text localize_day(int month, int day, const Language *language, Arena *arena)
{
        return phrase_with(arena, language, PHRASE("%number% %month%"), { "number", arena_textf(arena, "%d", day) },
                           { "month", text_from(localize_month_abbreviation(language, month)) });
}

Text localize_date(Text iso, bool with_year, const Language *language, Arena *arena)
{
        Text rest = iso, year, digits;
        int64_t month, day;
        if (!text_split(&rest, '-', &year) || year.len != 4)
                return iso;
        if (!text_split(&rest, '-', &digits) || !text_integer(digits, &month))
                return iso;
        if (month < 1 || month > 12)
                return iso;
        if (rest.len == 0)
                return arena_join(arena, text_from(localize_month_abbreviation(language, (int)month)), TEXT(" "), year);
        if (rest.len != 2 || !text_integer(rest, &day))
                return iso;
        const Text date = localize_day((int)month, (int)day, language, arena);
        return with_year ? arena_join(arena, date, TEXT(" "), year) : date;
}
