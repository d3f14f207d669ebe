/* field_match.h - finds the field of a sample whose values occur in a table. It matches them as the daemon does.
 * Owns:    nothing; results point into the sample. */
#pragma once

#include "roster/people.h"
#include "rules/lookup.h"
#include "setup/source_plan.h"

/* How far init relies on something that it has found. */
typedef enum Certainty {
        CERTAINTY_NONE,
        CERTAINTY_POSSIBLE, /* It is worth a question, but is never used without an answer. */
        CERTAINTY_LIKELY,   /* It is the question's default, and is used if there is no terminal. */
        CERTAINTY_SURE,     /* It is used without a question. */
        CERTAINTY_MAX,
} Certainty;

/* Patterns for words_have(). */
#define PLACE_WORDS \
        "postcode|post code|postal*|zip*|outcode|plz|postleitzahl|cp|cep|territory|region|area|district|" \
        "county|state|country|city|town"
#define IDENTIFIER_WORDS "id|no|nr|num|number|nummer|numero|ref|reference|code"

typedef struct FieldMatch {
        const SampleLeaf *leaf; /* NULL: no field matches */
        size_t matched;         /* The number of responses whose value is in the table. */
        Certainty certainty;
} FieldMatch;

/* Returns the number of responses whose value has a row other than "*" in the roster's territories. */
size_t territory_match_count(const ResponseSample *s, const SampleLeaf *leaf, const Roster *roster, WallTime now);
FieldMatch territory_field_find(const ResponseSample *s, const SourcePlan *plan, const Roster *roster, WallTime now);

/* Returns the number of responses whose value has a row in the table, which must have a key of one part. */
size_t key_match_count(const ResponseSample *s, const SampleLeaf *leaf, const LookupTable *table);
FieldMatch key_field_find(const ResponseSample *s, const SourcePlan *plan, const LookupTable *table);

/* These take the result of words_from(). */
bool words_name_account(Text words); /* "Trading Name", "customer_no" */
bool words_name_id(Text words);      /* "Account No", "crmId" */
