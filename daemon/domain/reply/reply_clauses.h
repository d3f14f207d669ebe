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
