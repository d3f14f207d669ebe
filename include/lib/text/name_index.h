/* name_index.h - finds names regardless of case, spacing and Unicode form.
 * Owns:    nothing; keys and the hash table live in the arena, values are the caller's.
 * Called:  from any thread once it is filled. */
#pragma once

#include "base/arena.h"

/* Returns the name case-folded, in NFKC and trimmed, with single spaces and plain hyphens, and without invisible
 * characters. The result is NUL-terminated. */
Text name_normalize_and_fold_case(Arena *arena, Text name);

/* Like name_normalize_and_fold_case(), but also removes all spaces. Two names match if their keys are equal. */
Text name_key(Arena *arena, Text name);
bool names_match(Text a, Text b);

typedef struct NameIndex NameIndex;

NameIndex *name_index_new(Arena *arena);

/* A name that is added with two different values becomes ambiguous. Empty names are ignored. */
void name_index_add(NameIndex *index, Text name, Text value);
/* Like name_index_add(), with a priority: if a name is added several times, only the values with the lowest rank
 * count. */
void name_index_add_ranked(NameIndex *index, Text name, Text value, int rank);

/* Returns the name's value, or TEXT_NONE if the name is unknown or ambiguous. */
Text name_index_find(const NameIndex *index, Text name);
/* Returns the name's values in the order in which they were added: none, one, or several if the name is ambiguous. A
 * value is listed once if it was added in one run. The list belongs to the index. */
TextList name_index_find_all(const NameIndex *index, Text name);
bool name_index_has(const NameIndex *index, Text name); /* Returns true for an ambiguous name too. */
