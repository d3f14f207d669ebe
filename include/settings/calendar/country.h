/* country.h - looks up countries by name, their time zones, and the names of languages.
 * Owns:    nothing; everything lives in the arena, and is loaded when it is first needed.
 * Source:  ICU for the names, tzdata's zone.tab for the zones. */
#pragma once

#include "calendar/zones.h"
#include "text/name_index.h"
#include "text/phrase.h"

typedef struct Countries {
        Arena *arena;
        NameIndex *codes;
        ZoneCache *zones;
        Text zone_table;
} Countries;

/* Returns the ISO 3166 code in lower case: "de" for "DE", "DEU", "Germany" or "Deutschland". The result is absent if
 * the name is unknown. */
Text country_code(Countries *countries, Text name);

Text country_name(Text code, Arena *arena); /* In English. */
/* Returns the code of the country to which an IANA time zone belongs. The result is absent for names that several
 * countries use, such as "UTC", "CET" or Windows's "W. Europe Standard Time". */
Text country_of_zone(Countries *countries, Text zone_name);

/* Returns a language's name in the reader's language: "Spanish" for "es" or "es-MX". An unknown tag is returned
 * unchanged. */
Text language_name(Text tag, const Language *language, Arena *arena);
/* Finds a supported language by its tag, or by its name in any supported language: "de-AT", "deu", "German",
 * "Deutsch (Schweiz)". Returns fallback if none matches. */
const Language *language_parse(Text text, const Language *fallback);

/* Returns false if the country's time zones are known, and none of them has the same offsets as `zone` in the coming
 * year. */
bool country_may_use_zone(Countries *countries, Text code, const Zone *zone, WallTime now);

/* Returns whether the number is international, such as "+55 11 5550 0103", and its country is not on UTC all year. */
bool phone_is_outside_utc(Text phone, Arena *scratch);
