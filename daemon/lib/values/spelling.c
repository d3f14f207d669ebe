#include "values/spelling.h"

#include <unicase.h>
#include <unictype.h>
#include <uninorm.h>

static const char *const MONTHS[] = {
        "january|januar|janner|enero|janvier|janeiro|يناير",
        "february|februar|febrero|fevrier|fevereiro|فبراير",
        "march|marz|mrz|marzo|mars|marco|مارس",
        "april|abril|avril|ابريل",
        "may|mai|mayo|maio|مايو",
        "june|juni|junio|juin|junho|يونيو",
        "july|juli|julio|juillet|julho|يوليو",
        "august|agosto|aout|اغسطس",
        "september|septiembre|septembre|setembro|سبتمبر",
        "october|oktober|octubre|octobre|outubro|اكتوبر",
        "november|noviembre|novembre|novembro|نوفمبر",
        "december|dezember|diciembre|decembre|dezembro|ديسمبر",
};

static const char *const WEEKDAYS[SPELLING_LANGUAGES][7] = {
        { "monday", "tuesday", "wednesday|weds", "thursday", "friday", "saturday", "sunday" },
        { "montag", "dienstag", "mittwoch", "donnerstag", "freitag", "samstag", "sonntag" },
        { "lunes", "martes", "miercoles", "jueves", "viernes", "sabado", "domingo" },
        { "lundi", "mardi", "mercredi", "jeudi", "vendredi", "samedi", "dimanche" },
        { "segunda", "terca", "quarta", "quinta", "sexta", "sabado", "domingo" },
        { "الاثنين", "الثلاثاء", "الاربعاء", "الخميس", "الجمعة", "السبت", "الاحد" },
};

/* Returns the ASCII replacement for a Unicode digit, space, dash or number separator, or 0 for any other character. */
static char ascii_digit_or_separator(uint32_t code)
{
        enum {
                ARABIC_DECIMAL = 0x66b,
                ARABIC_THOUSANDS = 0x66c,
                APOSTROPHE = 0x2019
        };
        if (uc_decimal_value(code) >= 0)
                return (char)('0' + uc_decimal_value(code));
        if (uc_is_property_white_space(code) && code != '\n')
                return ' ';
        if (uc_is_property_dash(code))
                return '-';
        if (code == ARABIC_THOUSANDS || code == APOSTROPHE)
                return '\'';
        return code == ARABIC_DECIMAL ? '.' : '\0';
}

Text spelling_plain(Text text, char buffer[static PLAIN_BYTES])
{
        char *end = buffer;
        if (text.len == 0 || text.len >= PLAIN_BYTES || memchr(text.data, '\0', text.len))
                return TEXT("");
        while (text.len > 0) {
                Character c = text_next(&text);
                char variant = ascii_digit_or_separator(c.code);
                if (variant)
                        *end++ = variant;
                else if (!uc_is_property_default_ignorable_code_point(c.code))
                        end = mempcpy(end, c.bytes.data, c.bytes.len);
        }
        Text plain = text_trim((Text){ buffer, (size_t)(end - buffer) });
        buffer[(size_t)(plain.data - buffer) + plain.len] = '\0';
        return plain;
}

Text spelling_word(Text text)
{
        Text word = { text.data, 0 };
        while (text.len > 0) {
                Character c = text_next(&text);
                if (!uc_is_property_alphabetic(c.code) && uc_combining_class(c.code) == 0)
                        break;
                word.len += c.bytes.len;
        }
        return word;
}

static uint32_t base_letter(uint32_t code)
{
        ucs4_t parts[UC_DECOMPOSITION_MAX_LENGTH];
        return uc_tolower(uc_canonical_decomposition(code, parts) > 0 ? parts[0] : code);
}

static bool word_matches(Text text, Text word, bool may_abbreviate)
{
        while (text.len > 0) {
                uint32_t code = text_next(&text).code;
                if (uc_combining_class(code) == 0 && (word.len == 0 || base_letter(code) != text_next(&word).code))
                        return false;
        }
        return may_abbreviate || word.len == 0;
}

static bool word_matches_any(Text text, const char *words, bool may_abbreviate)
{
        for (Text rest = text_from(words), word; text_split(&rest, '|', &word);)
                if (word_matches(text, word, may_abbreviate))
                        return true;
        return false;
}

bool spelling_is_one_of(Text text, const char *words)
{
        return word_matches_any(text, words, false);
}

/* Returns the index of the only name that starts with the word, or -1 if none or several do. */
static int abbreviation_find(Text word, const char *const *names, int count)
{
        int found = -1;
        for (int i = 0; i < count; i++) {
                if (!word_matches_any(word, names[i], true))
                        continue;
                if (found >= 0)
                        return -1;
                found = i;
        }
        return found;
}

int month_parse(Text word)
{
        int index = word.len < 3 ? -1 : abbreviation_find(word, MONTHS, 12);
        return index < 0 ? -1 : index + 1;
}

int weekday_parse(Text word, int language)
{
        must(language >= 0 && language < SPELLING_LANGUAGES);
        return abbreviation_find(word, WEEKDAYS[language], 7);
}

bool flag_parse(Text text, bool *ret)
{
        static const char *const answers[] = { "no|nein|non|nao|لا", "yes|ja|oui|si|sim|نعم" };
        static const char *const codes[] = {
                "0|0.0|n|f|false|falsch|falso|faux|off|unchecked",
                "1|1.0|y|j|s|t|x|true|wahr|verdadero|verdadeiro|vrai|on|checked|✓|✔",
        };
        char buffer[PLAIN_BYTES];
        Text plain = spelling_plain(text, buffer), first = spelling_word(plain);
        Text rest = text_trim(text_from_offset(plain, first.len));
        /* "No, thanks" means no, but "No preference" does not. */
        const bool ends_clause = rest.len == 0 || strchr(",.!(", rest.data[0]) || text_starts(rest, TEXT("- ")) ||
                                 text_starts(rest, TEXT("،"));
        const bool stands_alone =
                ends_clause ||
                spelling_is_one_of(
                        rest,
                        "please|thanks|thank you|bitte|gerne|danke|por favor|gracias|merci|obrigado|obrigada|شكرا");
        for (size_t i = 0; i < COUNT_OF(answers); i++) {
                if (spelling_is_one_of(plain, codes[i]) || (stands_alone && spelling_is_one_of(first, answers[i]))) {
                        *ret = i == 1;
                        return true;
                }
        }
        return false;
}

bool text_means_null(Text text)
{
        static const char *const words[] = { "null",      "(null)", "<null>", "[null]", "\\n",     "n/a",
                                             "#n/a",      "n.a.",   "none",   "(none)", "(blank)", "(empty)",
                                             "undefined", "<na>",   "-",      "--",     "–",       "—" };
        /* Every short text of every response passes here, so the first letter is compared first. */
        const char first = text.len > 0 ? char_lower(text.data[0]) : '\0';
        for (size_t i = 0; i < COUNT_OF(words); i++)
                if (words[i][0] == first && text_is_in_any_case(text, words[i]))
                        return true;
        return text_is(text, "NaN") || text_is(text, "NaT");
}
