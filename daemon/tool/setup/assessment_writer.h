/* assessment_writer.h - holds the context and the text formatters that the writers of an assessment's JSON share.
 * Sources: assessment_reading.c. */
#pragma once

#include "message/wording.h"
#include "report/plot.h"
#include "setup/assessment.h"
#include "setup/volume.h"
#include "text/localize.h"

typedef struct Writer {
        JsonWriter *w;
        Arena *arena;
        const Assessment *a;
        const SourcePlan *plan;
        Notation notation;
        Volume volume;
        CurrencySum revenue;
        bool has_revenue; /* The file has a value column, and its amounts are in one currency. */
} Writer;

#define phrase_format(x, english, ...) phrase_with((x)->arena, (x)->notation.language, english, __VA_ARGS__)

static inline Text phrase_translate(const Writer *x, const char *english)
{
        return text_from(phrase(x->notation.language, english));
}

static inline Text count_format(const Writer *x, int64_t n)
{
        return quantity_text(QUANTITY_COUNT, (double)n, &x->notation, x->arena);
}

static inline Text plural_phrase_format(const Writer *x, const char *one, const char *many, int64_t n)
{
        return localize_count(one, many, n, x->notation.language, x->arena);
}

static inline Text date_format(const Writer *x, int64_t day)
{
        const Civil c = civil_from_days(day);
        return arena_textf(x->arena, "%s %d", wording_date(x->arena, x->notation.language, c).data, (int)c.year);
}

static inline Text money_format(const Writer *x, double value, Text currency)
{
        Notation notation = x->notation;
        notation.currency = currency;
        return localize_money(value, MONEY_ROUNDED, &notation, x->arena);
}

/* Writes how the file was interpreted: the scores with their values, the columns, guesses and warnings, and what was
 * left out. */
void file_interpretation_write(const Writer *x);
