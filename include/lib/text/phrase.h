/* phrase.h - our own words in a reader's language. The English text is the key; what a language lacks is said in English.
 * Owns:    nothing: the phrases of conf/languages/NAME.po are compiled in.
 * Source:  the MO format and the plural rules of GNU gettext; BCP 47 for the names of languages.
 * Pure. */
#pragma once

#include <stdint.h>

#include "base/arena.h"

typedef struct Language Language;

/* "pt" for "pt-BR", "PT_br" and "pt". NULL: English, or one that we do not speak. */
const Language *language_find(Text tag);
bool language_is_known(Text tag); /* English is, and an absent one */
enum { LANGUAGE_MAX = 6 };
const Language *language_of(size_t index); /* 0: English, NULL; others up to LANGUAGE_MAX */
size_t language_index(const Language *language);
const char *language_tag(const Language *language); /* "en" of NULL */
bool language_is_from_right(const Language *language);

/* Marks what has to be translated, as N_() of gettext does: "make update-po" finds it by that. */
#define PHRASE(english) english
#define PHRASES(one, many) one, many

const char *phrase(const Language *language, const char *english);
/* The form for so many. */
const char *phrase_of(const Language *language, const char *one, const char *many, int64_t count);

/* With values in it: phrase_with(arena, language, "by %time%", { "time", time }). "%%" is a percent sign. */
typedef struct PhrasePart {
        const char *name;
        Text text;
} PhrasePart;
Text phrase_make(Arena *arena, const char *words, const PhrasePart *parts);
#define phrase_with(arena, language, english, ...) \
        phrase_make((arena), phrase((language), (english)), (const PhrasePart[]){ __VA_ARGS__, { NULL, { NULL, 0 } } })
