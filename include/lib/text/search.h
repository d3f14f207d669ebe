/* search.h - free-text search that ignores case and accents.
 * Every word of the query must occur somewhere in the text. A query that looks like a phone number also matches that
 * number in any notation, with or without its country code.
 * Owns:    nothing; results are in the arena. Pure. Texts must be valid UTF-8. */
#pragma once

#include "base/arena.h"

typedef struct TextSearch {
        Text *words; /* The query's words, after search_normalize(). */
        size_t word_count;
        Text digits;    /* The query's digits without leading zeros; absent unless it looks like a phone number. */
        int64_t number; /* The case number, if the query is like "12" or "#12"; otherwise 0. */
} TextSearch;

/* Parses a query. A query like "#12" yields no words, and so matches only that case number. */
TextSearch search_parse(Text query, Arena *arena);
bool search_matches(const TextSearch *search, Text text, Arena *scratch);
bool search_matches_phone(const TextSearch *search, Text phone, Arena *scratch);
Text search_normalize(Text text, Arena *arena); /* Returns the text case-folded and without accents. */
