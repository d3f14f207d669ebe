#include "base/memory_bound.h"

#include <setjmp.h>
#include <stdatomic.h>

#include "base/memory.h"

enum {
        /* Measuring takes system calls, so smaller requests are added up first. */
        MEASURE_EVERY_BYTES = 512 << 10,
};

static _Thread_local struct {
        bool is_active;
        jmp_buf abandon;
        MemoryHold *holds; /* The newest is first. */
        size_t requested_bytes;
        size_t unmeasured_bytes;
        size_t granted_bytes; /* The last request, which may not be allocated yet. */
} bound;

/* The sum of granted_bytes over all threads: a reload and a subscribed calendar must not count on the same memory. */
static atomic_size_t all_granted_bytes;

static void grant_set(size_t bytes)
{
        (void)atomic_fetch_add(&all_granted_bytes, bytes);
        (void)atomic_fetch_sub(&all_granted_bytes, bound.granted_bytes);
        bound.granted_bytes = bytes;
}

size_t memory_reserve(void)
{
        return (size_t)memory_share(24, 4 << 20, 64 << 20);
}

bool memory_fits_with_threads(size_t bytes, int threads, size_t freed_bytes)
{
        const size_t granted_to_others = atomic_load(&all_granted_bytes) - bound.granted_bytes;
        const size_t needed = bytes + memory_reserve() + granted_to_others;
        if (memory_available_with_threads(threads, freed_bytes) >= needed)
                return true;

        memory_release(NULL); /* What malloc keeps for later counts as used. */
        return memory_available_with_threads(threads, freed_bytes) >= needed;
}

bool memory_fits(size_t bytes)
{
        return memory_fits_with_threads(bytes, 0, 0);
}

static _Noreturn void work_abandon(void)
{
        while (bound.holds) {
                MemoryHold *hold = bound.holds;
                bound.holds = hold->next;
                hold->destroy(hold->object);
        }
        longjmp(bound.abandon, 1);
}

void memory_bound_request(size_t bytes)
{
        if (!bound.is_active)
                return;
        bound.requested_bytes += bytes;
        bound.unmeasured_bytes += bytes;
        if (bound.unmeasured_bytes < MEASURE_EVERY_BYTES)
                return;

        bound.unmeasured_bytes = 0;
        grant_set(bytes);
        if (!memory_fits(bytes))
                work_abandon();
}

size_t memory_bound_take_requested(void)
{
        const size_t bytes = bound.requested_bytes;
        bound.requested_bytes = 0;
        return bytes;
}

static void bound_end(void)
{
        grant_set(0);
        bound.holds = NULL;
        bound.is_active = false;
}

bool memory_bound_run(void (*work)(void *userdata), void *userdata)
{
        must(!bound.is_active);
        bound.is_active = true;
        bound.requested_bytes = 0;
        bound.unmeasured_bytes = 0;
        if (setjmp(bound.abandon) != 0) {
                bound_end();
                return false;
        }
        work(userdata);
        bound_end();
        return true;
}

void memory_bound_hold(MemoryHold *hold)
{
        if (!bound.is_active)
                return;
        hold->next = bound.holds;
        bound.holds = hold;
}

void memory_bound_release(MemoryHold *hold)
{
        MemoryHold **link = &bound.holds;
        while (*link && *link != hold)
                link = &(*link)->next;
        if (*link)
                *link = hold->next;
}
