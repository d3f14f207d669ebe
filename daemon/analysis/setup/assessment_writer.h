/* assessment_writer.h - what the parts of an assessment's JSON are written with. */
#pragma once

#include "report/plot.h"
#include "setup/assessment.h"

typedef struct Writer {
        JsonWriter *w;
        Arena *arena;
        const Assessment *a;
        const SourcePlan *plan;
        Notation notation;
        double weeks; /* NAN without dates */
} Writer;

#define say(x, english, ...) phrase_with((x)->arena, (x)->notation.language, english, __VA_ARGS__)

static inline Text words(const Writer *x, const char *english)
{
        return text_from(phrase(x->notation.language, english));
}

static inline Text count(const Writer *x, int64_t n)
{
        return quantity_text(QUANTITY_COUNT, (double)n, &x->notation, x->arena);
}

/* How the file was read: the scores with their values, the columns, guesses and warnings, and what was left out. */
void reading_write(const Writer *x);
