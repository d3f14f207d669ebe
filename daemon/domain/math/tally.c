#include "math/tally.h"

static const char *const tally_kind_texts[TALLY_KIND_MAX] = { "source", "territory", "account", "rule",
                                                              "unit",   "owner",     "cause" };
DEFINE_TEXT(TallyKind, tally_kind)

TallyList tallies_until(TallyList history, int64_t day)
{
        for (; history.count > 0 && history.items[0].day > day; history.count--)
                history.items++;
        return history;
}

Text tally_day_text(Arena *arena, int64_t day)
{
        const Civil c = civil_from_days(day);
        return arena_textf(arena, "%04d-%02d-%02d", c.year, c.month, c.day);
}

static Tally *slot_find(const TallySet *set, const Tally *t)
{
        for (uint64_t i = text_hash(t->name) + (uint64_t)t->day * 0x9e3779b1 + t->kind;; i++) {
                Tally *slot = &set->slots[i & (set->capacity - 1)];
                if (!slot->name.data ||
                    (slot->day == t->day && slot->kind == t->kind && text_equal(slot->name, t->name)))
                        return slot;
        }
}

static void set_grow(TallySet *set, Arena *arena)
{
        const TallySet old = *set;
        set->capacity = MAX_OF(2 * old.capacity, (size_t)16);
        set->slots = arena_array(arena, Tally, set->capacity);
        for (size_t i = 0; i < old.capacity; i++)
                if (old.slots[i].name.data)
                        *slot_find(set, &old.slots[i]) = old.slots[i];
}

void tally_set_add(TallySet *set, const Tally *more, Arena *arena)
{
        must(more->name.data != NULL);
        if (2 * set->count >= set->capacity)
                set_grow(set, arena);
        Tally *slot = slot_find(set, more);
        if (!slot->name.data) {
                *slot = (Tally){ more->kind, arena_text(arena, more->name), more->day };
                set->count++;
        }
        slot->answers += more->answers;
        slot->unhappy += more->unhappy;
        slot->messages += more->messages;
        slot->acts += more->acts;
}
