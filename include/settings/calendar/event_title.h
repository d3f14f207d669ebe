/* event_title.h - the words of a calendar event's title, and what they say about the event, in six languages.
 * Pure.    Results are in the arena. */
#pragma once

#include "base/arena.h"

enum {
        TITLE_WORDS_MAX = 64
};

typedef struct TitleWord {
        Text key;  /* without case and accents */
        char sign; /* the last ASCII punctuation before it, or 0 */
        bool is_capitalised;
} TitleWord;

typedef struct TitleWords {
        TitleWord list[TITLE_WORDS_MAX];
        size_t count;
} TitleWords;

TitleWords title_words(Text title, Arena *arena);
bool title_has_word(const TitleWords *title, Text key);

bool title_says_cancelled(const TitleWords *title); /* "Canceled: ...", "... (rejected)" */
bool title_says_leave(const TitleWords *title);
bool title_says_at_work(const TitleWords *title); /* home office, a birthday */

/* Drops "(cover: Ben)" and whatever follows it. */
void title_cut_stand_in(TitleWords *title);
/* Is this word capitalised, and neither about leave nor part of a place ("in New York")? */
bool title_may_be_name(const TitleWords *title, size_t at);
