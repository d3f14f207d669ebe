#include "values/person_name.h"

#include "base/buffer.h"
#include "text/name_index.h"
#include "text/search.h"

enum {
        WORDS_MAX = 16,
        TITLES_MR_AND_MRS = 3 /* The bits for the first two entries of TITLES. */
};

typedef struct PersonName {
        Text words[WORDS_MAX];
        size_t count;
        unsigned titles; /* The titles found in the name, one bit for each entry of TITLES. */
} PersonName;

static const char *const TITLES[] = { " mr herr monsieur sr senor senhor ",
                                      " mrs ms miss frau madame mme sra senora senhora ", " dr dra prof " };

static void word_or_title_add(PersonName *name, Text word, Arena *arena)
{
        const Text padded = arena_join(arena, TEXT(" "), word, TEXT(" "));
        for (size_t i = 0; i < COUNT_OF(TITLES); i++)
                if (strstr(TITLES[i], padded.data)) {
                        name->titles |= 1U << i;
                        return;
                }
        if (word.len > 0 && name->count < WORDS_MAX)
                name->words[name->count++] = word;
}

static PersonName name_normalize_and_parse(Text typed, Arena *arena)
{
        const Text text = search_normalize(typed, arena);
        PersonName name = { 0 };
        Buffer b = buffer_in(arena);
        for (size_t i = 0; i < text.len; i++) {
                const bool is_umlaut = text.data[i] == 'e' && i > 0 && strchr("aou", text.data[i - 1]);
                if (!is_umlaut && text.data[i] != '\'')
                        buffer_put_char(&b, strchr(".,-()\"", text.data[i]) ? ' ' : text.data[i]);
        }
        for (Text rest = buffer_text(&b), word; text_split(&rest, ' ', &word);)
                word_or_title_add(&name, word, arena);
        return name;
}

static bool is_initial_of(Text word, Text other)
{
        return word.len == 1 && char_is_letter(word.data[0]) && text_starts(other, word);
}

/* Returns true if every word of `name` occurs in `full`, or is the initial of a word that `name` does not spell out.
 * At least one word must match exactly. */
static bool is_short_for(const PersonName *name, const PersonName *full)
{
        size_t whole = 0;
        for (const Text *word = name->words; word < name->words + name->count; word++) {
                bool is_found = text_is_among(*word, full->words, full->count);
                whole += is_found;
                for (const Text *other = full->words; other < full->words + full->count; other++)
                        is_found |= is_initial_of(*word, *other) && !text_is_among(*other, name->words, name->count);
                if (!is_found)
                        return false;
        }
        return whole > 0;
}

bool person_names_agree(Text a, Text b, Arena *scratch)
{
        if (names_match(a, b))
                return true;
        const PersonName x = name_normalize_and_parse(a, scratch), y = name_normalize_and_parse(b, scratch);
        /* "Mr Reis" and "Mrs Reis" are different people. */
        const bool is_couple = ((x.titles | y.titles) & TITLES_MR_AND_MRS) == TITLES_MR_AND_MRS;
        return !is_couple && (is_short_for(&x, &y) || is_short_for(&y, &x));
}
