/* naming.h - splits keys, headings and questions into words, and guesses which entity a name refers to. All
 * functions are pure. */
#pragma once

#include "base/arena.h"

/* Splits a name into lower-case words without accents, with a space before and after each: "respondentId",
 * "respondentid" and "Respondent ID" all become " respondent id ". The other functions take text in this form. */
Text words_from(Arena *arena, Text name);
size_t words_count(Text words);
Text words_first(Text words);
Text words_last(Text words);
Text words_without_last(Text words);

/* `wanted` lists patterns, as in "id|response id|submit*|*datum", where a star matches the rest of a word.
 * words_have() returns true if any pattern occurs, and words_are_all() if every word matches a pattern. */
bool words_have(Text words, const char *wanted);
bool words_are_all(Text words, const char *wanted);

/* Returns true if the name has more than four words. Such a name is taken for a question, whose words do not show
 * which entity the value belongs to. */
bool words_are_question(Text words);

typedef enum Referent {
        REFERENT_UNKNOWN,
        REFERENT_RESPONSE,
        REFERENT_EVENT, /* The message that carries the response. */
        REFERENT_PERSON,
        REFERENT_ACCOUNT,
        REFERENT_STAFF,
        REFERENT_SURVEY,
        REFERENT_OTHER, /* Any other entity, such as a ticket, an order or a shop. */
        REFERENT_MAX,
} Referent;

/* Returns the entity named by the last word that names one: "survey response" gives REFERENT_RESPONSE. */
Referent words_referent(Text words);
