/* event_title.h - splits a calendar event's title, or a leave table's kind or status, into words, and recognises leave,
 * work and cancellations in six languages.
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
/* Returns true if the person works as usual, but elsewhere, for example at home. Every other kind is an absence, also
 * a business trip, training or an unknown kind: a needless alert to a substitute does less harm than an unread one. */
bool title_says_at_work(const TitleWords *title);
/* For calendars only. In a leave table, "Birthday" is a day off. */
bool title_says_celebration(const TitleWords *title);

typedef enum LeaveStatus {
        LEAVE_APPROVED,
        LEAVE_CANCELLED, /* or rejected */
        LEAVE_UNKNOWN,   /* or still undecided */
        LEAVE_STATUS_MAX,
} LeaveStatus;

/* Reads a text that is nothing but a status, such as "Cancelled by employee" or "Manager approved". */
LeaveStatus leave_status_read(const TitleWords *status);

/* Removes the words that name a substitute: "(cover: Ben)" with everything after it, or the "Ben" of "Ben covers for
 * Ana". */
void title_remove_substitute(TitleWords *title);
/* Returns whether word `at` could be a person's name: it is capitalised, is no common word or word for leave, and
 * follows no preposition ("in New York"). */
bool title_word_may_be_name(const TitleWords *title, size_t at);
