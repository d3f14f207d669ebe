#include "fairness.h"

#include <stdlib.h>

/* A request that takes this long is slow. The value is just below the shortest timeout. */
static const Span SLOW = { 900000 };
/* How long a stalled recipient is remembered, which is longer than any retry delay. */
static const Span STALL_MEMORY = { INT64_C(3600) * 1000000 };

struct SlotHolder {
        uint64_t recipient; /* a hash of the recipient */
        size_t slots;
        bool has_succeeded; /* the last request was accepted */
        Span last_took;     /* the duration of the last request, or zero if it was fast */
        Span pace;
        MonoTime active_at; /* the time of the last result, or when the first slot was taken */
};

static bool holder_last_request_failed_slowly(const SlotHolder *h)
{
        return !h->has_succeeded && h->last_took.us > 0;
}

static bool is_expired(const SlotHolder *h, MonoTime now)
{
        const int64_t memory_us =
                holder_last_request_failed_slowly(h) ? STALL_MEMORY.us : MAX_OF(h->pace.us, SPAN_SECOND.us);
        return h->slots == 0 && mono_since(now, h->active_at).us >= memory_us;
}

static SlotHolder *holder_find(const Fairness *f, uint64_t recipient, MonoTime now)
{
        for (size_t i = 0; i < f->count; i++)
                if (f->holders[i].recipient == recipient && !is_expired(&f->holders[i], now))
                        return &f->holders[i];
        return NULL;
}

static bool holder_may_acquire(const SlotHolder *h, size_t used_slots, size_t free_slots)
{
        if (holder_last_request_failed_slowly(h))
                return h->slots == 0 && (free_slots > 1 || used_slots == 0);
        if (h->slots == 0 || !h->has_succeeded || h->pace.us > 0)
                return h->slots == 0;
        return h->last_took.us > 0 ? h->slots < free_slots : free_slots > 1;
}

SlotOffer fairness_offer(const Fairness *f, uint64_t recipient, size_t used_slots, size_t slots, MonoTime now)
{
        const SlotHolder *h = holder_find(f, recipient, now);
        if (!h)
                return (SlotOffer){ .is_allowed = true };
        if (!holder_may_acquire(h, used_slots, slots - used_slots))
                return (SlotOffer){ .is_allowed = false };
        const MonoTime ready_at = mono_add(h->active_at, h->pace);
        if (mono_before(now, ready_at))
                return (SlotOffer){ .paced_until = ready_at };
        return (SlotOffer){ .is_allowed = true,
                            .rank = holder_last_request_failed_slowly(h) ? STALL_MEMORY.us + h->active_at.us
                                                                         : h->last_took.us };
}

Responsiveness fairness_state(const Fairness *f, uint64_t recipient, MonoTime now)
{
        const SlotHolder *h = holder_find(f, recipient, now);
        if (!h)
                return RESPONSIVENESS_FAST;
        if (holder_last_request_failed_slowly(h))
                return RESPONSIVENESS_STALLED;
        const bool is_slow = h->pace.us > 0 || h->last_took.us > 0 || mono_since(now, h->active_at).us >= SLOW.us;
        return is_slow ? RESPONSIVENESS_SLOW : RESPONSIVENESS_FAST;
}

static SlotHolder *holder_add(Fairness *f, uint64_t recipient, MonoTime now)
{
        for (size_t i = f->count; i > 0; i--)
                if (is_expired(&f->holders[i - 1], now))
                        f->holders[i - 1] = f->holders[--f->count];
        if (f->count == f->capacity) {
                f->capacity = 2 * f->capacity + 1;
                f->holders = reallocarray(f->holders, f->capacity, sizeof(SlotHolder));
        }
        must(f->holders != NULL);
        f->holders[f->count] = (SlotHolder){ .recipient = recipient };
        return &f->holders[f->count++];
}

void fairness_acquire(Fairness *f, uint64_t recipient, Span pace, MonoTime now)
{
        SlotHolder *h = holder_find(f, recipient, now);
        if (!h)
                h = holder_add(f, recipient, now);
        h->pace = pace;
        if (h->slots++ == 0)
                h->active_at = now;
}

void fairness_release(Fairness *f, uint64_t recipient, const Fate *fate, bool has_backlog, MonoTime now)
{
        SlotHolder *h = holder_find(f, recipient, now);
        must(h != NULL);
        h->has_succeeded = fate->kind == FATE_ACCEPTED;
        h->last_took = fate->took.us >= SLOW.us ? fate->took : SPAN_ZERO;
        h->active_at = now;
        if (--h->slots == 0 && !has_backlog && !holder_last_request_failed_slowly(h) && h->pace.us == 0)
                *h = f->holders[--f->count];
}

void fairness_done(Fairness *f)
{
        free(f->holders);
        *f = (Fairness){ 0 };
}
