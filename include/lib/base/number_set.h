/* number_set.h - an in-memory hash set of positive row IDs, such as those of deliveries in flight or of held cases.
 * Owns:    its table (malloc), which grows by doubling and never shrinks. Removal shifts entries back and leaves no
 *          tombstones. */
#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

typedef struct NumberSet {
        int64_t *slots; /* An empty slot holds 0. */
        size_t capacity; /* The number of slots, a power of two. */
        size_t count;
} NumberSet;

bool number_set_has(const NumberSet *set, int64_t number);
void number_set_add(NumberSet *set, int64_t number);
void number_set_remove(NumberSet *set, int64_t number);
void number_set_clear(NumberSet *set);
/* Frees the table and leaves an empty set. */
void number_set_done(NumberSet *set);
