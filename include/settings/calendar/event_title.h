/* event_title.h - splits a calendar event's title into words, and recognises leave, work and cancellations in six
 * languages.
 * Pure.    Results are in the arena. */
#pragma once

#include "base/arena.h"

enum {
        TITLE_WORDS_MAX = 64
};

typedef struct TitleWord {
        Text key;  /* The word in lower case and without accents. */
        char sign; /* The last ASCII punctuation mark before the word, or 0. */
        bool is_capitalised;
} TitleWord;

typedef struct TitleWords {
        TitleWord list[TITLE_WORDS_MAX];
        size_t count;
} TitleWords;

TitleWords title_words(Text title, Arena *arena);
bool title_has_word(const TitleWords *title, Text key);

bool title_says_cancelled(const TitleWords *title); /* For example "Canceled: ..." or "... (rejected)". */
bool title_says_leave(const TitleWords *title);
bool title_says_at_work(const TitleWords *title); /* The event is no absence, for example home office or a birthday. */

/* Removes the words that name a substitute: "(cover: Ben)" with everything after it, or the "Ben" of "Ben covers for
 * Ana". */
void title_remove_substitute(TitleWords *title);
/* Returns whether word `at` could be a person's name: it is capitalised, is no common word or word for leave, and
 * follows no preposition ("in New York"). */
bool title_word_may_be_name(const TitleWords *title, size_t at);
