#include "fairness.h"

#include <stdlib.h>

struct SlotHolder {
        uint64_t recipient; /* hash */
        size_t slots;
};

static SlotHolder *holder_find(const Fairness *f, uint64_t recipient)
{
        for (size_t i = 0; i < f->count; i++)
                if (f->holders[i].recipient == recipient)
                        return &f->holders[i];
        return NULL;
}

bool fairness_allows(const Fairness *f, Text recipient, size_t free_slots)
{
        const SlotHolder *holder = holder_find(f, text_hash(recipient));
        return !holder || holder->slots < free_slots || holder->recipient == f->exempt;
}

void fairness_acquire(Fairness *f, Text recipient)
{
        SlotHolder *holder = holder_find(f, text_hash(recipient));
        if (holder) {
                holder->slots++;
                return;
        }
        if (f->count == f->capacity) {
                f->capacity = 2 * f->capacity + 1;
                f->holders = reallocarray(f->holders, f->capacity, sizeof(SlotHolder));
        }
        must(f->holders != NULL);
        f->holders[f->count++] = (SlotHolder){ text_hash(recipient), 1 };
}

void fairness_release(Fairness *f, Text recipient, bool becomes_exempt)
{
        SlotHolder *holder = holder_find(f, text_hash(recipient));
        must(holder != NULL);
        f->exempt = becomes_exempt ? holder->recipient : 0;
        if (--holder->slots == 0)
                *holder = f->holders[--f->count];
}

void fairness_done(Fairness *f)
{
        free(f->holders);
        *f = (Fairness){ 0 };
}
