/* tone.h - classifies text as praise or complaint by keywords in the six supported languages. It is rough, and
 * serves only to check a scale's direction and to choose comment columns and quotes. All functions are pure. */
#pragma once

#include "base/arena.h"

typedef struct Tone {
        int praise, complaint; /* The numbers of positive and negative keywords. A negated keyword counts as its opposite. */
        int negations;         /* The number of negations that no keyword follows, as in "nobody came". */
} Tone;

Tone tone_of(Text text, Arena *scratch);

/* Returns 1 if praise prevails, -1 if complaint prevails, and otherwise 0. */
static inline int tone_sign(Tone t)
{
        return (t.praise > t.complaint) - (t.praise < t.complaint);
}

/* Returns true if the question asks what the customer liked. The argument is a result of words_from(). */
bool words_ask_for_praise(Text question);
/* Returns true if the comment mentions violence, death, illness or relatives, and so should not be quoted to
 * management. The argument is a result of words_from(). */
bool words_mention_sensitive_topic(Text comment);
