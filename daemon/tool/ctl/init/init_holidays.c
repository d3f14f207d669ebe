#include "init_holidays.h"

#include <unistd.h>

#include "calendar/country.h"
#include "calendar/ics.h"
#include "config/shipped.h"

static bool calendar_exists(Arena *arena, Text directory, Text name)
{
        return access(arena_join(arena, directory, TEXT("/"), name).data, R_OK) == 0 ||
               shipped_file_read(arena, name, ICS_BYTES_MAX, &(Text){ 0 }) >= 0;
}

void init_holidays_choose(Arena *arena, InitAnswers *a)
{
        a->country = country_of_zone(&(Countries){ .arena = arena }, a->time_zone);
        if (!a->country.data || text_is(a->hours, "always"))
                return;
        const Text name = arena_join(arena, TEXT("holidays/"), a->country, TEXT(".ics"));
        if (calendar_exists(arena, a->directory, name))
                a->holidays = name;
}

Text init_holidays_explain(Arena *arena, const InitAnswers *a)
{
        if (text_is(a->hours, "always"))
                return TEXT("Every day is a working day, including public holidays.\n");
        if (!a->country.data)
                return arena_textf(arena,
                                   "Public holidays count as working days, because the time zone " TEXT_F
                                   " names no country.\n"
                                   "Use a zone such as Europe/London, or add holidays = [ \"holidays/gb.ics\" ]; with "
                                   "your country's code.\n",
                                   TEXT_ARG(a->time_zone));
        const Text country = country_name(a->country, arena);
        if (!a->holidays.data)
                return arena_textf(
                        arena,
                        "Public holidays count as working days, because no calendar is included for %s.\n"
                        "Generate one with \"holidays/make %s\", or use your own iCalendar file, and list it "
                        "in the option holidays.\n",
                        country.data, a->country.data);
        return arena_textf(arena,
                           "The public holidays of %s are days off (%s). For regional holidays and staff abroad,\n"
                           "see docs/configuration/people.md.\n",
                           country.data, a->holidays.data);
}
