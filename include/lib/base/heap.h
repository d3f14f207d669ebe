/* heap.h - what is to come, the earliest first: a binary heap. An item is a struct that begins like a HeapKey.
 * Owns:    nothing; the items are in the arena.
 * Errors:  none. */
#pragma once

#include "base/arena.h"
#include "base/instant.h"

typedef struct HeapKey {
        WallTime at;
        int64_t number; /* decides among those of one time */
} HeapKey;

typedef struct Heap {
        Arena *arena;
        size_t item_bytes;
        char *items;
        size_t count, capacity;
} Heap;

#define heap_of(Type, in) ((Heap){ .arena = (in), .item_bytes = sizeof(Type) })

void heap_push(Heap *heap, const void *item);
void heap_pop(Heap *heap, void *ret);    /* of one that is not empty */
HeapKey heap_next(const Heap *heap);     /* likewise; it stays there */
WallTime heap_next_at(const Heap *heap); /* WALL_NEVER: it is empty */
