#include "classify/growing.h"

#include <stdatomic.h>
#include <stdlib.h>

#include "values/customer_id.h"

enum {
        PLACE_BITS = 19,
        PROBES = 3
};

struct Growing {
        atomic_bool is_whole;
        atomic_llong known_until;
        atomic_ushort last_days[1 << PLACE_BITS]; /* since 1970 */
};

Growing *growing_new(void)
{
        Growing *g = calloc(1, sizeof(*g));
        must(g != NULL);
        growing_set_known(g, WALL_NEVER);
        return g;
}

Growing *growing_free(Growing *g)
{
        free(g);
        return NULL;
}

void growing_set_whole(Growing *g, bool is_whole)
{
        atomic_store(&g->is_whole, is_whole);
}

void growing_set_known(Growing *g, WallTime until)
{
        atomic_store(&g->known_until, until.us);
}

static uint16_t day_of(WallTime t)
{
        return (uint16_t)MIN_OF(t.us / SPAN_DAY.us, (int64_t)UINT16_MAX);
}

static size_t place_next(uint64_t *hash)
{
        *hash = (*hash ^ *hash >> 32) * 0x9e3779b97f4a7c15;
        return (size_t)(*hash >> (64 - PLACE_BITS));
}

void growing_add(Growing *g, const Source *source, Text id, WallTime stored_at)
{
        growing_add_until(g, source, id, wall_add(stored_at, source_editable_for(source)));
}

void growing_add_until(Growing *g, const Source *source, Text id, WallTime until)
{
        growing_mark_add(g, growing_mark(source, id), until);
}

uint32_t growing_mark(const Source *source, Text id)
{
        char lower[256];
        if (customer_is_address(id)) {
                id.len = MIN_OF(id.len, sizeof(lower));
                for (size_t i = 0; i < id.len; i++)
                        lower[i] = char_lower(id.data[i]);
                id.data = lower;
        }
        uint64_t hash = text_hash(source->name) + text_hash(id);
        return (uint32_t)(hash ^ hash >> 32);
}

void growing_mark_add(Growing *g, uint32_t mark, WallTime until)
{
        uint64_t hash = mark;
        uint16_t last = day_of(until);
        for (int i = 0; i < PROBES; i++) {
                atomic_ushort *place = &g->last_days[place_next(&hash)];
                uint16_t was = atomic_load(place);
                while (was < last && !atomic_compare_exchange_weak(place, &was, last))
                        continue;
        }
}

bool growing_may_have(const Growing *g, const Source *source, Text id, WallTime at)
{
        if (!atomic_load(&g->is_whole) || at.us > atomic_load(&g->known_until))
                return true;
        uint64_t hash = growing_mark(source, id);
        for (int i = 0; i < PROBES; i++)
                if (atomic_load(&g->last_days[place_next(&hash)]) < day_of(at))
                        return false;
        return true;
}
