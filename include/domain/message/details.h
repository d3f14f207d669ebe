/* details.h - the extra response fields that a source shows to reps: those with a label.
 * Owns:    nothing; results are in the arena. Pure. */
#pragma once

#include "rules/response.h"
#include "text/phrase.h"

typedef struct Detail {
        FieldId field;
        Text label;
        Text value; /* one line, with its unit */
        Text url;   /* from the field's link; absent: none */
} Detail;

typedef struct Details {
        Detail *items;
        size_t count;
} Details;

/* In the order of the configuration, without the fields that the response lacks. r may be NULL. */
Details details_of(Response *r, const Language *language, Arena *arena);

/* The names that message templates may use: WORDING_NAMES, then "field_NAME" for each field, by FieldId. A field that no
 * source labels has an empty name. There are WORDING_NAME_COUNT + fields->count of them. */
const char *const *details_template_names(const FieldTable *fields, const Source *sources, size_t source_count,
                                          Arena *arena);
/* The values of the "field_NAME" variables. Free text is quoted, so that it cannot pass for the template's own words. */
void details_template_values(Response *r, const Language *language, Arena *arena, Text ret[static FIELDS_MAX]);
