/* growing.h - which answers are stored and may still change, roughly: a satisfied record costs a look into the store only
 * where it may be the correction of an unhappy one. A Bloom filter whose places hold the last day for which they count, so
 * that nothing ever has to be taken out. It may say yes in vain, and never says no wrongly.
 * The same for customers whose second score is waited for.
 * Owns:    one MiB, of which no page is touched where neither is asked for.
 * Called:  from any thread. */
#pragma once

#include "rules/field.h"

typedef struct Growing Growing;

Growing *growing_new(void);
Growing *growing_free(Growing *g);

/* While what the store has is being added, it says yes to everything; so it does at first. */
void growing_set_whole(Growing *g, bool is_whole);
/* And to what is from later than this: it has not heard what other instances have stored since. */
void growing_set_known(Growing *g, WallTime until);

void growing_add(Growing *g, const Source *source, Text id, WallTime stored_at);
void growing_add_until(Growing *g, const Source *source, Text id, WallTime until); /* also a customer's id */
uint32_t growing_mark(const Source *source, Text id); /* stands for both, between instances */
void growing_mark_add(Growing *g, uint32_t mark, WallTime until);
bool growing_may_have(const Growing *g, const Source *source, Text id, WallTime at);
