/* reply_clauses.h - splits a reply into clauses in one language and decides what they report.
 * Pure. */
#pragma once

#include "reply_words.h"

typedef struct ReplyReading {
        ReplyIntent intent; /* The result; its note is not filled in. */
        size_t unknown;     /* The number of words in the first line that are not in the vocabulary. */
        bool is_empty;      /* the first line has no phrase that means anything */
        bool is_all_said;   /* the first line says no more than the one-tap reply of its kind */
} ReplyReading;

/* Interprets the words in one language. The first line_words words form the first line, which decides the result;
 * later words can only confirm or contradict it. The first contact_words words are already known to report a
 * contact. */
ReplyReading reply_clauses_read(const ReplyLanguage *l, const ReplyWords *w, size_t line_words, size_t contact_words);

/* These two read what follows a yes or a no to "Did you reach them?", which takes the first `answer_words` words. */

/* Returns whether nothing casts doubt on the contact, as "Yes, her assistant" or "Yes, we meet next week" does. */
bool reply_clauses_support_yes(const ReplyLanguage *l, const ReplyWords *w, size_t line_words, size_t answer_words);
/* Returns whether the customer is why they were not reached, as in "No, she was not at home", but not in "No, I forgot"
 * or "No, she comes tomorrow". */
bool reply_clauses_blame_customer(const ReplyLanguage *l, const ReplyWords *w, size_t line_words, size_t answer_words);

/* Returns whether nothing limits the "Done" in the first `answer_words` words, as "Done, except for the credit" does. */
bool reply_clauses_support_done(const ReplyLanguage *l, const ReplyWords *line, size_t answer_words);
/* Returns the outcome whose name is the line's whole first sentence, as in "Recovered.", or NULL. */
const char *reply_clauses_bare_outcome(const ReplyLanguage *l, const ReplyWords *line);
