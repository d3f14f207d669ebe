#include "stats/quantity.h"

#include <math.h>

static Text seconds_text(double seconds, const Notation *notation, Arena *arena)
{
        const Language *language = notation->language;
        const double minutes = round(seconds / 60), rest = fmod(fabs(minutes), 60);
        if (fabs(minutes) < 60)
                return phrase_with(arena, language, PHRASE("%minutes% min"), { "minutes", localize_whole(minutes, notation, arena) });
        if (fabs(minutes) >= 11 * 1440)
                return phrase_with(arena, language, PHRASE("%days% days"),
                                   { "days", localize_whole(minutes / 1440, notation, arena) });
        if (fabs(minutes) >= 600 || rest < 1)
                return phrase_with(arena, language, PHRASE("%hours% h"), { "hours", localize_whole(minutes / 60, notation, arena) });
        return phrase_with(arena, language, PHRASE("%hours% h %minutes% min"),
                           { "hours", localize_whole(trunc(minutes / 60), notation, arena) }, { "minutes", localize_whole(rest, notation, arena) });
}

Text quantity_text(Quantity quantity, double value, const Notation *notation, Arena *arena)
{
        if (!isfinite(value))
                return TEXT_NONE;
        if (quantity == QUANTITY_SHARE || quantity == QUANTITY_PERCENT)
                return localize_percent(quantity == QUANTITY_SHARE ? 100 * value : value, notation, arena);
        if (quantity == QUANTITY_POINTS && value >= 0.5)
                return arena_join(arena, TEXT("+"), localize_whole(value, notation, arena));
        if (quantity == QUANTITY_SECONDS)
                return seconds_text(value, notation, arena);
        if (quantity == QUANTITY_SCORE || quantity == QUANTITY_CHANGE)
                return localize_tenths(value, quantity == QUANTITY_CHANGE, notation->language, arena);
        if (quantity == QUANTITY_MONEY)
                return localize_money(value, MONEY_WHOLE, notation, arena);
        return localize_whole(value, notation, arena);
}

Text quantity_range(Quantity quantity, double low, double high, const Notation *notation, Arena *arena)
{
        const Notation unitless = { notation->language, .is_for_programs = true };
        const Text from = quantity_text(quantity, low, notation->is_for_programs ? &unitless : notation, arena);
        const Text to = quantity_text(quantity, high, notation, arena);
        if (!from.data)
                return TEXT_NONE;
        return phrase_with(arena, notation->language, to.data ? PHRASE("%low% to %high%") : PHRASE("%low% or more"),
                           { "low", from }, { "high", to });
}
