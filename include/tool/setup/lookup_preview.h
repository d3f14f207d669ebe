/* lookup_preview.h - counts how many sampled responses each lookup finds a row for, and shows what it supplies.
 * Owns:    nothing; everything is in the arena. Examples point into the configuration. */
#pragma once

#include "rules/lookup.h"

typedef struct LookupPreview {
        size_t responses, matched;
        Text unmatched_key; /* An example of a key that has no row; may be absent. */
        Value *examples;    /* A value for each of the lookup's fields; unknown if no response got one. */
} LookupPreview;

/* Returns an empty preview for each of the table's lookups. */
LookupPreview *lookup_previews_new(const FieldTable *fields, Arena *arena);
void lookup_previews_tally(LookupPreview *previews, Response *r);
/* Appends a paragraph for each lookup to `text`, and a line to `warnings` for each that has matched nothing. */
void lookup_previews_put(const LookupPreview *previews, const FieldTable *fields, Buffer *text, Buffer *warnings);
