#include "stats/quantity.h"

#include <math.h>

#include "base/buffer.h"

/* In threes, with a space between them: a comma or a point means something else in the next country. */
static Text whole_text(double value, Arena *arena)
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

static Text tenths_text(double value, bool with_sign, const Language *language, Arena *arena)
{
        const double tenths = round(fabs(value) * 10);
        const char *sign = tenths < 1 ? "" : value < 0 ? "-" : with_sign ? "+" : "";
        return phrase_with(arena, language, PHRASE("%whole%.%tenths%"),
                           { "whole", arena_textf(arena, "%s%.0f", sign, floor(tenths / 10)) },
                           { "tenths", arena_textf(arena, "%.0f", fmod(tenths, 10)) });
}

static Text seconds_text(double seconds, const Language *language, Arena *arena)
{
        const double minutes = round(seconds / 60), rest = fmod(fabs(minutes), 60);
        if (fabs(minutes) < 60)
                return phrase_with(arena, language, PHRASE("%minutes% min"), { "minutes", whole_text(minutes, arena) });
        if (fabs(minutes) >= 11 * 1440)
                return phrase_with(arena, language, PHRASE("%days% days"),
                                   { "days", whole_text(minutes / 1440, arena) });
        if (fabs(minutes) >= 600 || rest < 1)
                return phrase_with(arena, language, PHRASE("%hours% h"), { "hours", whole_text(minutes / 60, arena) });
        return phrase_with(arena, language, PHRASE("%hours% h %minutes% min"),
                           { "hours", whole_text(trunc(minutes / 60), arena) }, { "minutes", whole_text(rest, arena) });
}

Text quantity_text(Quantity quantity, double value, const Notation *notation, Arena *arena)
{
        if (!isfinite(value))
                return TEXT_NONE;
        if (quantity == QUANTITY_SHARE)
                return arena_join(arena, whole_text(100 * value, arena), TEXT(" %"));
        if (quantity == QUANTITY_PERCENT)
                return arena_join(arena, whole_text(value, arena), TEXT(" %"));
        if (quantity == QUANTITY_POINTS && value >= 0.5)
                return arena_join(arena, TEXT("+"), whole_text(value, arena));
        if (quantity == QUANTITY_SECONDS)
                return seconds_text(value, notation->language, arena);
        if (quantity == QUANTITY_SCORE || quantity == QUANTITY_CHANGE)
                return tenths_text(value, quantity == QUANTITY_CHANGE, notation->language, arena);
        if (quantity == QUANTITY_MONEY && notation->currency.len > 0)
                return arena_join(arena, whole_text(value, arena), TEXT(" "), notation->currency);
        return whole_text(value, arena);
}

Text quantity_range(Quantity quantity, double low, double high, const Notation *notation, Arena *arena)
{
        const Text from = quantity_text(quantity, low, &(Notation){ notation->language }, arena);
        const Text to = quantity_text(quantity, high, notation, arena);
        if (!from.data)
                return TEXT_NONE;
        return phrase_with(arena, notation->language, to.data ? PHRASE("%low% to %high%") : PHRASE("%low% or more"),
                           { "low", from }, { "high", to });
}
