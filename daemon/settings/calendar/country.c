#include "calendar/country.h"

#include <unicode/uloc.h>
#include <unicode/ustring.h>

#include "files/file.h"
#include "text/unaccent.h"
#include "values/contact_address.h"

enum {
        COUNTRY_NAME_BYTES_MAX = 256,
        ZONE_TABLE_BYTES_MAX = 1 << 20,
};

typedef int32_t DisplayName(const char *locale, const char *language, UChar *name, int32_t room, UErrorCode *status);

static Text icu_display_name(DisplayName *display, const char *language, Text locale, Arena *arena)
{
        UChar name[COUNTRY_NAME_BYTES_MAX];
        char utf8[COUNTRY_NAME_BYTES_MAX];
        UErrorCode status = U_ZERO_ERROR;
        int32_t len = display(arena_text(arena, locale).data, language, name, COUNTRY_NAME_BYTES_MAX, &status);
        (void)u_strToUTF8(utf8, COUNTRY_NAME_BYTES_MAX, &len, name, len, &status);
        return U_SUCCESS(status) ? arena_text(arena, (Text){ utf8, (size_t)len }) : TEXT_NONE;
}

Text language_name(Text tag, const Language *language, Arena *arena)
{
        const Text name = tag.len > 0 && text_is_word(tag, "-_")
                                  ? icu_display_name(uloc_getDisplayLanguage, language_tag(language), tag, arena)
                                  : TEXT_NONE;
        /* ICU echoes an unknown code in lower case. */
        return name.len == 0 || text_starts(arena_lower(arena, tag), name) ? tag : name;
}

const Language *language_parse(Text text, const Language *fallback)
{
        if (language_is_known(text))
                return text.len > 0 ? language_find(text) : fallback;
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        Text word = text_unaccent(language_name(text, NULL, arena), arena);
        word.len = strcspn(word.data, " (,-_");
        for (size_t i = 0; i < LANGUAGE_MAX; i++)
                for (size_t reader = 0; reader < LANGUAGE_MAX; reader++) {
                        const Text name =
                                language_name(text_from(language_tag(language_of(i))), language_of(reader), arena);
                        if (text_equal(word, text_unaccent(name, arena)))
                                return language_of(i);
                }
        return fallback;
}

static NameIndex *country_index_build(Arena *arena)
{
        static const char *const LANGUAGES[] = { "en", "de", "es", "fr", "pt", "ar", "it", "nl" };
        /* Names that HR systems use and ICU lacks. */
        static const char *const ALIASES[][2] = {
                { "gb", "UK|Great Britain|United Kingdom of Great Britain and Northern Ireland" },
                { "us", "United States of America|U.S.|U.S.A." },
                { "ae", "UAE" },
                { "cz", "Czech Republic" },
                { "hk", "Hong Kong" },
                { "kr", "Korea, Republic of" },
                { "nl", "The Netherlands" },
                { "ru", "Russian Federation" },
                { "tr", "Turkey|Türkiye" },
        };
        NameIndex *index = name_index_new(arena);
        for (const char *const *iso = uloc_getISOCountries(); *iso; iso++) {
                const Text code = arena_lower(arena, text_from(*iso));
                const Text locale = arena_textf(arena, "_%s", *iso);
                name_index_add(index, code, code);
                name_index_add(index, text_from(uloc_getISO3Country(locale.data)), code);
                for (size_t i = 0; i < COUNT_OF(LANGUAGES); i++)
                        name_index_add(index, icu_display_name(uloc_getDisplayCountry, LANGUAGES[i], locale, arena),
                                       code);
        }
        for (size_t i = 0; i < COUNT_OF(ALIASES); i++)
                for (Text rest = text_from(ALIASES[i][1]), name; text_split(&rest, '|', &name);)
                        name_index_add(index, name, text_from(ALIASES[i][0]));
        return index;
}

Text country_code(Countries *countries, Text name)
{
        if (name.len == 0)
                return TEXT_NONE;
        if (!countries->codes)
                countries->codes = country_index_build(countries->arena);
        return name_index_find(countries->codes, name);
}

Text country_name(Text code, Arena *arena)
{
        return icu_display_name(uloc_getDisplayCountry, "en", arena_join(arena, TEXT("_"), code), arena);
}

static bool zones_have_same_offsets(const Zone *a, const Zone *b, WallTime now)
{
        for (int64_t quarter = 0; quarter < 4; quarter++) {
                const WallTime at = wall_add(now, span_times(SPAN_DAY, 91 * quarter));
                if (zone_offset(a, at) != zone_offset(b, at))
                        return false;
        }
        return true;
}

static Text zone_table_load(Countries *countries)
{
        if (!countries->zones) {
                countries->zones = zone_cache_new(countries->arena, NULL);
                if (file_read(countries->arena, "/usr/share/zoneinfo/zone.tab", ZONE_TABLE_BYTES_MAX,
                              &countries->zone_table) < 0)
                        countries->zone_table = TEXT_NONE;
        }
        return countries->zone_table;
}

/* A line of the table has a code, coordinates and a zone, separated by tabs. */
static bool zone_table_next(Text *rest, Text *ret_code, Text *ret_zone)
{
        for (Text line, coordinates; text_split(rest, '\n', &line);) {
                if (text_starts(line, TEXT("#")) || !text_split(&line, '\t', ret_code))
                        continue;
                if (text_split(&line, '\t', &coordinates) && text_split(&line, '\t', ret_zone))
                        return true;
        }
        return false;
}

static Text zone_table_find(Countries *countries, Text name)
{
        for (Text rest = zone_table_load(countries), code, zone; zone_table_next(&rest, &code, &zone);)
                if (text_equal(zone, name))
                        return arena_lower(countries->arena, code);
        return TEXT_NONE;
}

/* Returns whether the name is the zone's own, apart from case and spaces, and is no abbreviation such as "CET". */
static bool name_is_of_place(Text written, const Zone *zone, Arena *arena)
{
        const bool is_abbreviation = !memchr(zone->name.data, '/', zone->name.len) && text_ends(zone->name, TEXT("T"));
        Buffer b = buffer_in(arena);
        for (size_t i = 0; i < written.len; i++)
                buffer_put_char(&b, written.data[i] == ' ' ? '_' : written.data[i]);
        return !is_abbreviation && names_match(buffer_text(&b), zone->name);
}

Text country_of_zone(Countries *countries, Text zone_name)
{
        const Zone *zone;
        if (!zone_table_load(countries).data || zone_find(countries->zones, zone_name, &zone) < 0)
                return TEXT_NONE;
        if (!name_is_of_place(zone_name, zone, countries->arena))
                return TEXT_NONE;
        /* The name comes before its link, because tzdata may link Europe/Oslo to Europe/Berlin. */
        const Text code = zone_table_find(countries, zone->name);
        return code.data ? code : zone_table_find(countries, zone_link_target(countries->zones, zone->name));
}

bool country_may_use_zone(Countries *countries, Text code, const Zone *zone, WallTime now)
{
        bool is_known = false;
        for (Text rest = zone_table_load(countries), listed, name; zone_table_next(&rest, &listed, &name);) {
                const Zone *own;
                if (!text_is_in_any_case(listed, code.data) || zone_load(countries->zones, name, &own) < 0)
                        continue;
                if (zones_have_same_offsets(own, zone, now))
                        return true;
                is_known = true;
        }
        return !is_known;
}

bool phone_is_outside_utc(Text phone, Arena *scratch)
{
        /* Iceland, West Africa and the islands of the South Atlantic. */
        static const char *const UTC_CODES[] = { "+220", "+221", "+222", "+223", "+224", "+225", "+226", "+228",
                                                 "+231", "+232", "+233", "+239", "+245", "+247", "+290", "+354" };
        Text number = phone_dialled(scratch, phone);
        if (text_scan(&number, "00"))
                number = arena_join(scratch, TEXT("+"), number);
        return text_starts(number, TEXT("+")) && !text_is_one_of(text_cut(number, strlen("+354")), UTC_CODES);
}
