/* details.h - formats the extra response fields that reps see, which are the fields that have a label in their
 * source.
 * Owns:    nothing; results are in the arena. Pure. */
#pragma once

#include "rules/response.h"
#include "text/phrase.h"

typedef struct Detail {
        FieldId field;
        Text label;
        Text value; /* one line, with its unit */
        Text url;   /* Built from the field's `link` option; absent if there is none. */
} Detail;

typedef struct Details {
        Detail *items;
        size_t count;
} Details;

/* Returns the labelled fields that the response has, in the order of the configuration. r may be NULL. */
Details details_of(Response *r, const Language *language, Arena *arena);

/* Returns the WORDING_NAME_COUNT + fields->count names that message templates may use: WORDING_NAMES, then
 * "field_NAME" for each field, by FieldId. A field that no source labels has an empty name. */
const char *const *details_template_names(const FieldTable *fields, const Source *sources, size_t source_count,
                                          Arena *arena);
/* Fills in the values of the "field_NAME" variables. Free text is quoted, so that it cannot be mistaken for the
 * template's own words. */
void details_template_values(Response *r, const Language *language, Arena *arena, Text ret[static FIELDS_MAX]);
