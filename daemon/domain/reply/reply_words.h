/* reply_words.h - the words of a reply, and what those of one language mean: reply_tbl.h, looked up.
 * Owns:    nothing; all is in the arena or part of the line.
 * Pure. */
#pragma once

#include "base/arena.h"
#include "reply/reply.h"

typedef enum Meaning {
        UNKNOWN = REPLY_NOTE,
        SPOKE = REPLY_SPOKE,
        VOICEMAIL = REPLY_VOICEMAIL,
        NO_ANSWER = REPLY_NO_ANSWER,
        NOT_MINE = REPLY_NOT_MINE,
        CLAIM = REPLY_CLAIM,
        UNDO = REPLY_UNDO,
        CALLED = REPLY_SAID_MAX, /* a contact only with FINE, HEARD or TOLD behind it */
        LIKELY,   /* "visited her": the same, but also a contact if nothing else is said */
        FINE,     /* "all sorted" */
        HEARD,    /* "she said", "we agreed" */
        TOLD,     /* "explained" */
        MISTAKE,  /* an undo if it is the whole reply */
        CLOSE,
        RECOVERED,
        PARTLY,
        LOST,
        OPEN,     /* not yet, another person: its sentence reports no contact */
        CAVEAT,   /* "last year", "later": the same, unless it is about something else */
        ABSENT,   /* "not available": the customer, or the writer */
        LEAD,     /* "only", "there": may precede a failed attempt, but not a contact */
        RETRACT,  /* "before the survey": the whole reply reports none */
        ASIDE,    /* our own staff, writing, tomorrow: its clause is not about a conversation with the customer */
        NEGATION,
        BUT,   /* a clause begins that may limit the one before */
        BREAK, /* another clause begins */
        SMALL, /* words that change nothing */
        WHO,   /* the customer; where a clause begins with her, it says what she did */
        MEANING_MAX
} Meaning;

enum {
        REPLY_WORDS_MAX = 64 /* of a line; what follows them is not looked at */
};

typedef struct ReplyWord {
        Text plain, source; /* plain: as words are compared */
        uint32_t sign;      /* what ends a clause before it; 0: nothing */
        Text after_and;     /* plain without a leading Arabic "and", which is a prefix; absent: there is none */
        bool is_name;       /* the customer's */
} ReplyWord;

typedef struct ReplyWords {
        ReplyWord list[REPLY_WORDS_MAX];
        size_t count;
        uint32_t sign; /* behind the last */
        bool is_all;
        bool knows_name;
} ReplyWords;

ReplyWords words_read(Text line, Arena *arena);
/* Appends as many words of the following lines as fit. The end of a line ends a sentence. */
ReplyWords words_extend(const ReplyWords *line, Text rest, Arena *arena);
/* Each word that is one of these names is the customer. */
void names_mark(ReplyWords *w, Text names, Arena *arena);

typedef struct ReplyLanguage {
        Text phrases[MEANING_MAX]; /* plain, with | between them */
} ReplyLanguage;

ReplyLanguage language_words(const char *tag, Arena *arena);

/* Words prepared for matching in one language. */
typedef struct ReplyScan {
        const ReplyLanguage *language;
        const ReplyWords *words;
        uint8_t small[REPLY_WORDS_MAX], who[REPLY_WORDS_MAX]; /* length of such a phrase at each word, or 0 */
} ReplyScan;

ReplyScan reply_scan(const ReplyLanguage *l, const ReplyWords *w);

/* What is said there, and in how many words: the longest phrase of all. */
Meaning meaning_at(const ReplyScan *s, size_t at, size_t *ret_count);

bool sign_is_question(uint32_t sign);
bool sign_ends_sentence(uint32_t sign);
