/* arena.h - memory that is freed all at once: one arena a message, one a batch, one a configuration.
 * Owns:    blocks from malloc.
 * Errors:  none: when the machine has no memory left the process ends (must_fail) and a restart goes on
 *          from the last commit. Chosen over error returns everywhere: no code path after a failed small
 *          allocation was ever worth what it cost to write and test.
 * Called:  by the thread that owns the arena; an arena is handed over whole, also one with several users, such as an
 *          answer and the messages about it. */
#pragma once

#include <stdarg.h>
#include <stddef.h>

#include "base/must.h"
#include "base/text.h"

typedef struct Arena Arena;

Arena *arena_new(size_t first_block_bytes);
Arena *arena_ref(Arena *arena); /* one more user; the last arena_free() frees it */
Arena *arena_free(Arena *arena);
DEFINE_CLEANUP(Arena, arena_free)

/* Forgets everything, keeps the first block. */
void arena_reset(Arena *arena);
size_t arena_bytes(const Arena *arena);
/* What it has grown by since the last time, or shrunk. */
int64_t arena_weigh(Arena *arena);
/* Of all that were weighed and are not freed: what answers and messages take, wherever on their road they are. */
size_t arenas_weighed(void);

/* Where an arena stands, to go back to: what was taken since is given back. */
typedef struct ArenaMark {
        void *block;
        size_t used;
} ArenaMark;
ArenaMark arena_mark(const Arena *arena);
void arena_rewind(Arena *arena, ArenaMark mark);

/* An arena asks the thread's memory bound (memory_bound.h) before it takes a block of a MiB or more. This asks now, if
 * taking so many bytes would. */
void arena_announce(const Arena *arena, size_t bytes);

/* Zeroed, aligned for any type. */
void *arena_alloc(Arena *arena, size_t bytes) __attribute__((malloc, returns_nonnull));
#define arena_new_of(arena, Type) ((Type *)arena_alloc((arena), sizeof(Type)))
#define arena_array(arena, Type, count) ((Type *)arena_alloc((arena), sizeof(Type) * (count)))

/* So many bytes instead of the first ones, which it keeps: where they are, if nothing was taken since, else a copy. The
 * new ones are not zeroed. */
void *arena_stretch(Arena *arena, void *data, size_t bytes, size_t larger) __attribute__((returns_nonnull));

/* A growing array in an arena: doubles, zeroed. Returns items. */
void *arena_grow(Arena *arena, void *items, size_t count, size_t *capacity, size_t item_bytes);

/* Copies; the result is followed by a NUL that does not count. An absent text stays absent. */
Text arena_text(Arena *arena, Text text);
Text arena_lower(Arena *arena, Text text); /* with small ASCII letters for capital ones */
Text arena_capital(Arena *arena, Text text); /* for the start of a sentence, if it begins with an ASCII letter */
Text arena_textf(Arena *arena, const char *format, ...) PRINTF_LIKE(2, 3);
/* The same without a format, and cheaper: arena_join(arena, name, TEXT(" is "), TEXT("yes")). */
#define arena_join(arena, ...) \
        arena_join_all((arena), (const Text[]){ __VA_ARGS__ }, COUNT_OF(((const Text[]){ __VA_ARGS__ })))
Text arena_join_all(Arena *arena, const Text *parts, size_t count);
Text arena_textv(Arena *arena, const char *format, va_list args) PRINTF_LIKE(2, 0);
