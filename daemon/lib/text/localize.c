#include "text/localize.h"

#include <math.h>

#include "base/buffer.h"

/* In threes, with a space between them: a comma or a point means something else in the next country. */
Text localize_whole(double value, Arena *arena)
{
        const Text digits = arena_textf(arena, "%.0f", fabs(round(value)));
        Buffer b = buffer_in(arena);
        if (value <= -0.5)
                buffer_put_char(&b, '-');
        for (size_t i = 0; i < digits.len; i++) {
                if (i > 0 && (digits.len - i) % 3 == 0)
                        buffer_put_literal(&b, "\u00a0");
                buffer_put_char(&b, digits.data[i]);
        }
        return buffer_text(&b);
}

Text localize_tenths(double value, bool with_sign, const Language *language, Arena *arena)
{
        const double tenths = round(fabs(value) * 10);
        const char *sign = tenths < 1 ? "" : value < 0 ? "-" : with_sign ? "+" : "";
        return phrase_with(arena, language, PHRASE("%whole%.%tenths%"),
                           { "whole", arena_textf(arena, "%s%.0f", sign, floor(tenths / 10)) },
                           { "tenths", arena_textf(arena, "%.0f", fmod(tenths, 10)) });
}

Text localize_amount(double value, const Language *language, Arena *arena)
{
        const double cents = round(fabs(value) * 100);
        const Text whole =
                arena_join(arena, value < 0 ? TEXT("-") : TEXT(""), localize_whole(floor(cents / 100), arena));
        if (fmod(cents, 100) < 1)
                return whole;
        return phrase_with(arena, language, PHRASE("%whole%.%tenths%"), { "whole", whole },
                           { "tenths", arena_textf(arena, "%02.0f", fmod(cents, 100)) });
}

Text localize_rounded(double value, const Language *language, Arena *arena)
{
        const double step = fmax(1, pow(10, ceil(log10(fabs(value) + 1)) - 3)), rounded = round(value / step) * step;
        if (fabs(rounded) < 1e6)
                return localize_whole(rounded, arena);
        Text decimals = arena_textf(arena, "%.15g", rounded / 1e6), millions;
        (void)text_split(&decimals, '.', &millions);
        if (decimals.len > 0)
                millions = phrase_with(arena, language, PHRASE("%whole%.%tenths%"), { "whole", millions },
                                       { "tenths", decimals });
        return phrase_with(arena, language, PHRASE("%n% M"), { "n", millions });
}

const char *localize_month(const Language *language, int month)
{
        static const char *const MONTHS[] = { PHRASE("Jan"), PHRASE("Feb"), PHRASE("Mar"), PHRASE("Apr"),
                                              PHRASE("May"), PHRASE("Jun"), PHRASE("Jul"), PHRASE("Aug"),
                                              PHRASE("Sep"), PHRASE("Oct"), PHRASE("Nov"), PHRASE("Dec") };
        return phrase(language, MONTHS[month - 1]);
}

Text localize_day(int month, int day, const Language *language, Arena *arena)
{
        return phrase_with(arena, language, PHRASE("%number% %month%"), { "number", arena_textf(arena, "%d", day) },
                           { "month", text_from(localize_month(language, month)) });
}

Text localize_date(Text iso, bool with_year, const Language *language, Arena *arena)
{
        Text rest = iso, year, digits;
        int64_t month, day;
        if (!text_split(&rest, '-', &year) || year.len != 4 || !text_split(&rest, '-', &digits) ||
            !text_integer(digits, &month) || month < 1 || month > 12)
                return iso;
        if (rest.len == 0)
                return arena_join(arena, text_from(localize_month(language, (int)month)), TEXT(" "), year);
        if (rest.len != 2 || !text_integer(rest, &day))
                return iso;
        const Text date = localize_day((int)month, (int)day, language, arena);
        return with_year ? arena_join(arena, date, TEXT(" "), year) : date;
}
