/* growing.h - a Bloom filter of the stored responses that may still be edited. With it, a satisfied record needs a
 * database lookup only if it may be an edit of a dissatisfied response. The filter also holds the customers whose
 * follow-up score is awaited. Each slot stores the last day on which it counts, so entries expire without being
 * removed. There are false positives, but no false negatives.
 * Owns:    1 MiB, whose pages stay untouched if neither feature is used.
 * Called:  from any thread. */
#pragma once

#include "rules/field.h"

typedef struct Growing Growing;

Growing *growing_new(void);
Growing *growing_free(Growing *g);

/* Sets whether the filter is fully loaded from the database. Until it is, as at first, every lookup returns true. */
void growing_set_whole(Growing *g, bool is_whole);
/* Sets the time up to which the filter has the other instances' entries. A lookup for a later time returns true. */
void growing_set_known(Growing *g, WallTime until);

/* Adds a response's ID for as long as its source accepts edits. */
void growing_add(Growing *g, const Source *source, Text id, WallTime stored_at);
/* Adds a response's or a customer's ID, which expires after `until`. */
void growing_add_until(Growing *g, const Source *source, Text id, WallTime until);
/* Returns the hash of the source and the ID, which instances exchange instead of them. */
uint32_t growing_mark(const Source *source, Text id);
void growing_mark_add(Growing *g, uint32_t mark, WallTime until);
bool growing_may_have(const Growing *g, const Source *source, Text id, WallTime at);
