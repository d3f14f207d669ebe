#include "stats/quantity.h"

#include <math.h>

#include "text/localize.h"

static Text seconds_text(double seconds, const Language *language, Arena *arena)
{
        const double minutes = round(seconds / 60), rest = fmod(fabs(minutes), 60);
        if (fabs(minutes) < 60)
                return phrase_with(arena, language, PHRASE("%minutes% min"), { "minutes", localize_whole(minutes, arena) });
        if (fabs(minutes) >= 11 * 1440)
                return phrase_with(arena, language, PHRASE("%days% days"),
                                   { "days", localize_whole(minutes / 1440, arena) });
        if (fabs(minutes) >= 600 || rest < 1)
                return phrase_with(arena, language, PHRASE("%hours% h"), { "hours", localize_whole(minutes / 60, arena) });
        return phrase_with(arena, language, PHRASE("%hours% h %minutes% min"),
                           { "hours", localize_whole(trunc(minutes / 60), arena) }, { "minutes", localize_whole(rest, arena) });
}

Text quantity_text(Quantity quantity, double value, const Notation *notation, Arena *arena)
{
        if (!isfinite(value))
                return TEXT_NONE;
        if (quantity == QUANTITY_SHARE)
                return arena_join(arena, localize_whole(100 * value, arena), TEXT(" %"));
        if (quantity == QUANTITY_PERCENT)
                return arena_join(arena, localize_whole(value, arena), TEXT(" %"));
        if (quantity == QUANTITY_POINTS && value >= 0.5)
                return arena_join(arena, TEXT("+"), localize_whole(value, arena));
        if (quantity == QUANTITY_SECONDS)
                return seconds_text(value, notation->language, arena);
        if (quantity == QUANTITY_SCORE || quantity == QUANTITY_CHANGE)
                return localize_tenths(value, quantity == QUANTITY_CHANGE, notation->language, arena);
        if (quantity == QUANTITY_MONEY && notation->currency.len > 0)
                return arena_join(arena, localize_whole(value, arena), TEXT(" "), notation->currency);
        return localize_whole(value, arena);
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
