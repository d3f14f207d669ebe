/* tone.h - tells praise from complaint by keywords in the six languages. It is rough, and serves only to check a scale's
 * direction and to choose comment columns and quotes. Pure. */
#pragma once

#include "base/arena.h"

typedef struct Tone {
        int praise, complaint; /* keywords; a negated one counts as its opposite */
        int negations;         /* without such a keyword: "nobody came" */
} Tone;

Tone tone_of(Text text, Arena *scratch);

static inline int tone_sign(Tone t)
{
        return (t.praise > t.complaint) - (t.praise < t.complaint);
}

/* These take the result of words_from(). */
bool words_ask_for_praise(Text question);
bool words_are_private(Text comment); /* about violence, death or relatives, and so not for a board */
