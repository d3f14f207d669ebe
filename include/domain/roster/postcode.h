/* postcode.h - reads a territory as customers type it, and finds the postcode in it.
 * Owns:    nothing; texts live in the arena. */
#pragma once

#include "base/arena.h"

/* A parsed territory value. Positions are byte offsets in `key`, and are 0 if they do not apply. */
typedef struct TerritoryCode {
        Text normal, key; /* The value after name_normalize_and_fold_case(), and after name_key(). */
        size_t start;     /* The start of the postcode, after any country. */
        size_t district;  /* the end of a British district's number: after "ec1" in "EC1A 1BB" */
        size_t separator; /* where a space or hyphen belongs: after "n1" in "N12AB", and before the 4 of ZIP+4 */
        bool is_postcode; /* The value has a complete British postcode, or a postcode of five digits. */
} TerritoryCode;

TerritoryCode territory_code_read(Text written, Arena *arena);

bool territory_code_has_space_at(const TerritoryCode *code, size_t at);
/* Returns whether the code ends at this position, or has or should have a separator there. */
bool territory_code_breaks_at(const TerritoryCode *code, size_t at);
/* Returns whether a code without digits could be a British postcode area: one or two letters, perhaps after a
 * country, as in "BA" or "GB B". */
bool territory_code_may_be_uk_area(const TerritoryCode *code);
/* Returns whether the code consists of digits, perhaps after a country: "86", "DE 86". Corsica's "2A" and "2B" count
 * too. */
bool territory_code_is_number(const TerritoryCode *code);

/* These functions return another spelling of the same postcode, or TEXT_NONE if they do not apply. */
Text postcode_without_country(const TerritoryCode *code);                      /* "D-86150" becomes "86150". */
Text postcode_without_doubled_country(const TerritoryCode *code, Arena *arena); /* "DE D-86150" becomes "DE 86150". */
/* "20200" becomes "2b", and "2B000" becomes "20200". */
Text postcode_corsican_alternative(const TerritoryCode *code, Arena *arena);
