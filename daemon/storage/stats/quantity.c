#include "stats/quantity.h"

#include <math.h>

/* Only one member is not 0, or hours and minutes. */
typedef struct RoundedDuration {
        double days, hours, minutes;
} RoundedDuration;

static RoundedDuration duration_round(double seconds)
{
        const double minutes = round(seconds / 60);
        if (fabs(minutes) < 60)
                return (RoundedDuration){ .minutes = minutes };
        if (fabs(minutes) >= 11 * 1440)
                return (RoundedDuration){ .days = minutes / 1440 };
        if (fabs(minutes) >= 600)
                return (RoundedDuration){ .hours = minutes / 60 };
        return (RoundedDuration){ .hours = trunc(minutes / 60), .minutes = fmod(fabs(minutes), 60) };
}

static Text seconds_text(double seconds, const Notation *notation, Arena *arena)
{
        const RoundedDuration d = duration_round(seconds);
        const char *english = PHRASE("%minutes% min");
        if (fabs(d.days) > 0)
                english = PHRASE("%days% days");
        else if (fabs(d.hours) > 0)
                english = d.minutes > 0 ? PHRASE("%hours% h %minutes% min") : PHRASE("%hours% h");
        return phrase_with(arena, notation->language, english, { "days", localize_whole(d.days, notation, arena) },
                           { "hours", localize_whole(d.hours, notation, arena) },
                           { "minutes", localize_whole(d.minutes, notation, arena) });
}

Text quantity_duration_words(double seconds, const Notation *notation, Arena *arena)
{
        const Language *language = notation->language;
        const RoundedDuration d = duration_round(seconds);
        if (d.days > 0)
                return localize_count(PHRASES("%n% day", "%n% days"), llround(d.days), language, arena);
        const Text hours = localize_count(PHRASES("%n% hour", "%n% hours"), llround(d.hours), language, arena);
        const Text minutes = localize_count(PHRASES("%n% minute", "%n% minutes"), llround(d.minutes), language, arena);
        if (d.hours > 0 && d.minutes > 0)
                return phrase_with(arena, language, PHRASE("%hours% and %minutes%"), { "hours", hours }, { "minutes", minutes });
        return d.hours > 0 ? hours : minutes;
}

Text quantity_counts(Quantity quantity, double value, int64_t n, const Notation *notation, Arena *arena)
{
        const bool is_percentage = quantity == QUANTITY_SHARE || quantity == QUANTITY_PERCENT;
        if (!is_percentage || !isfinite(value) || n == 0)
                return TEXT_NONE;
        const double part = (quantity == QUANTITY_SHARE ? value : value / 100) * (double)n;
        const bool is_whole = fabs(part - round(part)) < 0.05; /* scores are rounded to six decimals */
        return phrase_with(arena, notation->language, is_whole ? PHRASE("%part% of %n%") : PHRASE("about %part% of %n%"),
                           { "part", localize_whole(part, notation, arena) }, { "n", localize_whole((double)n, notation, arena) });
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
                return localize_money(value, MONEY_CENTS, notation, arena);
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
