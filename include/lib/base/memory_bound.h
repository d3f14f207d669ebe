/* memory_bound.h - runs work whose memory depends on its input, and abandons it before the memory limit is reached.
 * Every arena of the thread asks the bound before it takes a large block. Code that calls a library which allocates
 * outside the arenas asks for an estimate first.
 * Errors:  abandoned work is left by longjmp(). So it must hold no lock, and must register with memory_bound_hold()
 *          whatever else it owns while it allocates. The arenas that it has created are freed for it.
 * Called:  by any thread. Bounds do not nest. Outside a bound, requests and holds have no effect. */
#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/must.h"

/* Returns false if the work was abandoned. What it has built is then unusable. */
bool memory_bound_run(void (*work)(void *userdata), void *userdata) MUST_CHECK;

/* Announces that the work is about to allocate so much. Does not return if that would not fit. */
void memory_bound_request(size_t bytes);
/* Returns the bytes that this thread's bound has been asked for since the last call, including a refused request. */
size_t memory_bound_take_requested(void);

/* Returns what is kept free for the responses that arrive meanwhile. */
size_t memory_reserve(void);
/* Returns whether so much can be allocated, leaving the reserve. */
bool memory_fits(size_t bytes);
/* The same once the process has started so many more threads, and has freed so much. */
bool memory_fits_with_threads(size_t bytes, int threads, size_t freed_bytes);

typedef struct MemoryHold {
        void (*destroy)(void *object);
        void *object;
        struct MemoryHold *next;
} MemoryHold;

/* Until memory_bound_release(), abandoning the work calls hold->destroy(). */
void memory_bound_hold(MemoryHold *hold);
void memory_bound_release(MemoryHold *hold);
