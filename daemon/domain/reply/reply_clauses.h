/* reply_clauses.h - splits a reply into clauses in one language and decides what they report.
 * Pure. */
#pragma once

#include "reply_words.h"

typedef struct ReplyReading {
        ReplyIntent intent; /* without the note */
        size_t unknown;     /* words of the first line that are not in the vocabulary */
        bool is_empty;      /* the first line has no phrase that means anything */
        bool is_all_said;   /* the first line says no more than the one-tap reply of its kind */
} ReplyReading;

/* The first line_words words are the first line, which decides; later ones can only confirm or contradict it.
 * The first contact_words words are already known to report a contact. */
ReplyReading reply_clauses_read(const ReplyLanguage *l, const ReplyWords *w, size_t line_words, size_t contact_words);
