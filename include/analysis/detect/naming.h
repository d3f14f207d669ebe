/* naming.h - splits keys, headings and questions into words, and tells whom or what a name is about. Pure. */
#pragma once

#include "base/arena.h"

/* "respondentId", "respondentid" and "Respondent ID" all become " respondent id ": no capitals, no accents. */
Text words_from(Arena *arena, Text name);
size_t words_count(Text words);
Text words_first(Text words);
Text words_last(Text words);
Text words_without_last(Text words);

/* wanted is "id|response id|submit*|*datum"; a star stands for the rest of the word. */
bool words_have(Text words, const char *wanted);
bool words_are_all(Text words, const char *wanted);

/* Long names are questions, whose words say nothing about the subject of the answer. */
bool words_are_question(Text words);

typedef enum Referent {
        REFERENT_UNKNOWN,
        REFERENT_RESPONSE,
        REFERENT_EVENT, /* the message that carries the response */
        REFERENT_PERSON,
        REFERENT_ACCOUNT,
        REFERENT_STAFF,
        REFERENT_SURVEY,
        REFERENT_OTHER, /* a ticket, an order, a shop */
        REFERENT_MAX,
} Referent;

/* By the last word that has one: "survey response" is a response. */
Referent words_referent(Text words);
