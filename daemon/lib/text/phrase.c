#include "text/phrase.h"

#include <endian.h>

#include "base/buffer.h"
#include "base/must.h"
#include "languages.h"

/* Offsets in the header of an MO file: the number of messages, and where the two tables of (length, offset) pairs begin. */
enum {
        MO_COUNT = 8,
        MO_ORIGINALS = 12,
        MO_TRANSLATIONS = 16,
};

struct Language {
        const char *tag;
        const char *mo;
        size_t (*form)(uint64_t n); /* which one is for so many */
        bool is_from_right;
};

static size_t form_two(uint64_t n)
{
        return n != 1;
}

static size_t form_french(uint64_t n)
{
        return n > 1;
}

/* none, one, two, 3 to 10, 11 to 99, and hundreds */
static size_t form_arabic(uint64_t n)
{
        if (n <= 2)
                return (size_t)n;
        return n % 100 >= 3 && n % 100 <= 10 ? 3 : n % 100 >= 11 ? 4 : 5;
}

static const Language LANGUAGES[] = {
        { "ar", MO_ar, form_arabic, true }, { "de", MO_de, form_two }, { "es", MO_es, form_two },
        { "fr", MO_fr, form_french },       { "pt", MO_pt, form_two },
};

_Static_assert(COUNT_OF(LANGUAGES) + 1 == LANGUAGE_MAX, "and English");

const Language *language_of(size_t index)
{
        must(index < LANGUAGE_MAX);
        return index > 0 ? &LANGUAGES[index - 1] : NULL;
}

size_t language_index(const Language *language)
{
        return language ? (size_t)(language - LANGUAGES) + 1 : 0;
}

static bool speaks(const char *tag, Text wanted)
{
        return wanted.len >= 2 && (wanted.data[0] | 32) == tag[0] && (wanted.data[1] | 32) == tag[1] &&
               (wanted.len == 2 || wanted.data[2] == '-' || wanted.data[2] == '_');
}

const Language *language_find(Text tag)
{
        for (size_t i = 0; i < COUNT_OF(LANGUAGES); i++)
                if (speaks(LANGUAGES[i].tag, tag))
                        return &LANGUAGES[i];
        return NULL;
}

bool language_is_known(Text tag)
{
        return tag.len == 0 || speaks("en", tag) || language_find(tag);
}

const char *language_tag(const Language *language)
{
        return language ? language->tag : "en";
}

bool language_is_from_right(const Language *language)
{
        return language && language->is_from_right;
}

static size_t mo_number(const char *mo, size_t at)
{
        uint32_t number;
        memcpy(&number, mo + at, sizeof number);
        return le32toh(number);
}

static Text mo_string(const char *mo, size_t table, size_t index)
{
        size_t at = mo_number(mo, table) + 8 * index;
        return (Text){ mo + mo_number(mo, at + 4), mo_number(mo, at) };
}

/* Plural forms are separated by NUL bytes. */
static const char *mo_form(Text forms, size_t form)
{
        size_t at = 0;
        for (; form > 0 && at < forms.len; form--)
                at += strlen(forms.data + at) + 1;
        return at < forms.len ? forms.data + at : NULL;
}

/* gettext() would need installed catalogues and system locales. msgfmt sorts the messages; the first one is the header. */
static const char *form_find(const Language *language, const char *english, size_t form)
{
        for (size_t low = 1, high = language ? mo_number(language->mo, MO_COUNT) : 0; low < high;) {
                size_t middle = (low + high) / 2;
                int order = strcmp(english, mo_string(language->mo, MO_ORIGINALS, middle).data);
                if (order == 0)
                        return mo_form(mo_string(language->mo, MO_TRANSLATIONS, middle), form);
                if (order < 0)
                        high = middle;
                else
                        low = middle + 1;
        }
        return NULL;
}

const char *phrase(const Language *language, const char *english)
{
        const char *found = form_find(language, english, 0);
        return found && *found ? found : english;
}

const char *phrase_of(const Language *language, const char *one, const char *many, int64_t count)
{
        uint64_t n = count < 0 ? -(uint64_t)count : (uint64_t)count;
        const char *found = language ? form_find(language, one, language->form(n)) : NULL;
        return found && *found ? found : n == 1 ? one : many;
}

Text phrase_make(Arena *arena, const char *words, const PhrasePart *parts)
{
        Buffer b = buffer_in(arena);
        Text rest = text_from(words), plain, name;
        while (text_split(&rest, '%', &plain)) {
                buffer_put(&b, plain);
                if (!text_split(&rest, '%', &name))
                        break;
                const PhrasePart *part = parts;
                while (part->name && !text_is(name, part->name))
                        part++;
                buffer_put(&b, name.len > 0 ? part->text : TEXT("%"));
        }
        return buffer_text(&b);
}
