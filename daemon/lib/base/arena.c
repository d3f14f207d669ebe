#include "base/arena.h"

#include <stdatomic.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/memory_bound.h"

/* What was given back and what was never given is nobody's: under the address sanitizer a look at it ends the program. */
#ifdef __SANITIZE_ADDRESS__
#include <sanitizer/asan_interface.h>
#define HIDE(at, bytes) ASAN_POISON_MEMORY_REGION((at), (bytes))
#define SHOW(at, bytes) ASAN_UNPOISON_MEMORY_REGION((at), (bytes))
#else
#define HIDE(at, bytes) (void)(at)
#define SHOW(at, bytes) (void)(at)
#endif

typedef struct Block Block;
struct Block {
        Block *next;
        size_t capacity;
        size_t used;
        _Alignas(16) char data[];
};

struct Arena {
        Block *first;
        Block *current;
        int others; /* users but one */
        size_t weighed;
        MemoryHold hold;
};

static atomic_size_t weighed; /* of all */

static Block *block_new(size_t capacity)
{
        Block *b = malloc(sizeof(Block) + capacity);
        must(b != NULL);
        b->next = NULL;
        b->capacity = capacity;
        b->used = 0;
        HIDE(b->data, capacity);
        return b;
}

static void arena_destroy(void *arena)
{
        (void)arena_free(arena);
}

Arena *arena_new(size_t first_block_bytes)
{
        Block *b = block_new(MAX_OF(first_block_bytes, (size_t)256));
        /* The arena itself lives in its first block: one malloc for a small message. */
        Arena *arena = (Arena *)(void *)b->data;
        b->used = (sizeof(Arena) + 15) & ~(size_t)15;
        SHOW(b->data, b->used);
        *arena = (Arena){ .first = b, .current = b, .hold = { arena_destroy, arena } };
        memory_bound_hold(&arena->hold);
        return arena;
}

static void blocks_free(Block *b)
{
        while (b) {
                Block *next = b->next;
                free(b);
                b = next;
        }
}

Arena *arena_free(Arena *arena)
{
        if (arena && arena->others-- == 0) {
                memory_bound_release(&arena->hold);
                (void)atomic_fetch_sub_explicit(&weighed, arena->weighed, memory_order_relaxed);
                blocks_free(arena->first);
        }
        return NULL;
}

Arena *arena_ref(Arena *arena)
{
        arena->others++;
        return arena;
}

void arena_reset(Arena *arena)
{
        arena_rewind(arena, (ArenaMark){ arena->first, (sizeof(Arena) + 15) & ~(size_t)15 });
}

ArenaMark arena_mark(const Arena *arena)
{
        return (ArenaMark){ arena->current, arena->current->used };
}

void arena_rewind(Arena *arena, ArenaMark mark)
{
        Block *b = mark.block;
        blocks_free(b->next);
        b->next = NULL;
        b->used = mark.used;
        HIDE(b->data + b->used, b->capacity - b->used);
        arena->current = b;
}

size_t arena_bytes(const Arena *arena)
{
        size_t sum = 0;
        for (const Block *b = arena->first; b; b = b->next)
                sum += sizeof(Block) + b->capacity;
        return sum;
}

int64_t arena_weigh(Arena *arena)
{
        size_t grown = arena_bytes(arena) - arena->weighed;
        arena->weighed += grown;
        (void)atomic_fetch_add_explicit(&weighed, grown, memory_order_relaxed);
        return (int64_t)grown; /* wraps around where it has shrunk, and so do the sums */
}

size_t arenas_weighed(void)
{
        return atomic_load_explicit(&weighed, memory_order_relaxed);
}

static size_t rounded_up(size_t bytes)
{
        must(bytes < SIZE_MAX / 4);
        return (bytes + 15) & ~(size_t)15;
}

enum {
        FULL_BLOCK_BYTES = 1 << 20
};

static size_t next_capacity(const Arena *arena, size_t rounded)
{
        return MAX_OF(rounded, MIN_OF(arena->current->capacity * 2, (size_t)FULL_BLOCK_BYTES));
}

void arena_announce(const Arena *arena, size_t bytes)
{
        const size_t rounded = rounded_up(bytes), capacity = next_capacity(arena, rounded);
        if (capacity >= FULL_BLOCK_BYTES && arena->current->capacity - arena->current->used < rounded)
                memory_bound_request(capacity);
}

static void *block_take(Arena *arena, size_t bytes)
{
        size_t rounded = rounded_up(bytes);
        Block *b = arena->current;
        if (b->capacity - b->used < rounded) {
                arena_announce(arena, rounded);
                b = block_new(next_capacity(arena, rounded));
                arena->current->next = b;
                arena->current = b;
        }
        void *taken = b->data + b->used;
        b->used += rounded;
        SHOW(taken, bytes);
        return taken;
}

void *arena_alloc(Arena *arena, size_t bytes)
{
        return memset(block_take(arena, bytes), 0, bytes);
}

void *arena_stretch(Arena *arena, void *data, size_t bytes, size_t larger)
{
        Block *b = arena->current;
        size_t more = rounded_up(larger) - rounded_up(bytes);
        if (data && (char *)data + rounded_up(bytes) == b->data + b->used && b->capacity - b->used >= more) {
                b->used += more;
                SHOW(data, larger);
                return data;
        }
        void *copy = block_take(arena, larger);
        if (bytes > 0)
                memcpy(copy, data, bytes);
        return copy;
}

void *arena_grow(Arena *arena, void *items, size_t count, size_t *capacity, size_t item_bytes)
{
        if (count < *capacity)
                return items;
        const size_t first = item_bytes > 256 ? 1 : 8; /* most lists of large things have one */
        size_t before = *capacity * item_bytes, larger = *capacity ? *capacity * 2 : first;
        char *grown = arena_stretch(arena, items, before, larger * item_bytes);
        memset(grown + before, 0, larger * item_bytes - before);
        *capacity = larger;
        return grown;
}

Text arena_text(Arena *arena, Text text)
{
        if (!text.data)
                return text;
        char *copy = block_take(arena, text.len + 1);
        memcpy(copy, text.data, text.len);
        copy[text.len] = '\0';
        return (Text){ copy, text.len };
}

Text arena_lower(Arena *arena, Text text)
{
        char *copy = block_take(arena, text.len + 1);
        for (size_t i = 0; i < text.len; i++)
                copy[i] = char_lower(text.data[i]);
        copy[text.len] = '\0';
        return (Text){ copy, text.len };
}

/* Most are short: they are written once. */
Text arena_textv(Arena *arena, const char *format, va_list args)
{
        char some[256];
        must(format != NULL);
        va_list again;
        va_copy(again, args);
        int len = vsnprintf(some, sizeof(some), format, again);
        va_end(again);
        must(len >= 0);
        if ((size_t)len < sizeof(some))
                return arena_text(arena, (Text){ some, (size_t)len });
        char *copy = block_take(arena, (size_t)len + 1);
        (void)vsnprintf(copy, (size_t)len + 1, format, args);
        return (Text){ copy, (size_t)len };
}

Text arena_textf(Arena *arena, const char *format, ...)
{
        va_list args;
        va_start(args, format);
        Text text = arena_textv(arena, format, args);
        va_end(args);
        return text;
}

Text arena_join_all(Arena *arena, const Text *parts, size_t count)
{
        size_t len = 0;
        for (size_t i = 0; i < count; i++)
                len += parts[i].len;
        char *joined = block_take(arena, len + 1), *at = joined;
        for (size_t i = 0; i < count; i++)
                at = mempcpy(at, parts[i].data ? parts[i].data : "", parts[i].len);
        *at = '\0';
        return (Text){ joined, len };
}

Text arena_capital(Arena *arena, Text text)
{
        Text capital = arena_text(arena, text);
        if (capital.len > 0 && capital.data[0] >= 'a' && capital.data[0] <= 'z')
                *(char *)(uintptr_t)capital.data -= 'a' - 'A';
        return capital;
}
