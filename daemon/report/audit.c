/* audit.c - keeps a basis of all equations between the cells' sums that hold whatever the cases' values are, such as
 * "South - Ana - Rui = 0", with factors modulo a prime.
 *
 * A new sum brings the equation "it = 0". A case that breaks some equations takes one of them away, which mends the others.
 * That happens at most once for each sum; whether it does is seen from one random mixture of all equations, so that most
 * cases cost one addition for each of their cells.
 *
 * In the end each equation is solved for one sum, in terms of sums that we would rather show. These do not follow from each
 * other, so a solved sum can be worked out exactly if all others of its equation are shown. */
#include "report/audit.h"

#include <stdlib.h>

#include "base/beside.h"

enum {
        PRIME = INT32_MAX,
        SOLVED = 1 << 30, /* an equation has the number of the sum that brought it; in the end this plus its place */
        STEPS_AT_A_TIME = 32 << 10,
};

typedef struct AuditTerm {
        uint32_t equation, factor;
} AuditTerm;

typedef struct AuditTerms {
        AuditTerm *items; /* by equation; no factor is 0 */
        uint32_t count, capacity;
} AuditTerms;

typedef struct AuditLinks {
        AuditTerms terms;  /* of this sum, in all equations */
        uint32_t *members; /* the sums of the equation that it brought; also some that have left it, and some twice */
        uint32_t member_count, member_capacity;
        bool is_shown;
} AuditLinks;

typedef struct AuditSum {
        uint32_t cases, mixed; /* its factor in the mixture */
} AuditSum;

/* The number of a sum is 8 times that of its cell, plus its measure. */
typedef struct AuditCell {
        uint64_t key;
        AuditSum sums[AUDIT_MEASURES];
        AuditLinks *links[AUDIT_MEASURES];
        AuditTier tier;
} AuditCell;

struct Audit {
        Arena *arena;
        size_t bytes, bytes_max, steps;
        AuditCell *cells;
        uint32_t count, capacity;
        uint32_t *slots;           /* four times the capacity; 1 more than a cell's number, or 0 */
        AuditTerms broken, merged; /* scratch */
};

bool audit_has_given_up(const Audit *a)
{
        return a->bytes > a->bytes_max || a->steps > 2 * a->bytes_max;
}

static void *room_make(Audit *a, void *items, uint32_t *capacity, uint32_t needed, size_t item_bytes)
{
        if (needed <= *capacity)
                return items;
        const size_t before = *capacity * item_bytes;
        *capacity = MAX_OF(needed, MAX_OF(2 * *capacity, 4U));
        a->bytes += *capacity * item_bytes;
        return arena_stretch(a->arena, items, before, *capacity * item_bytes);
}

/* ---- cells ------------------------------------------------------------------------------------------------------ */

static uint32_t *slot_of(const Audit *a, uint64_t key)
{
        const size_t last = 4 * (size_t)a->capacity - 1;
        size_t slot = key & last;
        while (a->slots[slot] != 0 && a->cells[a->slots[slot] - 1].key != key)
                slot = (slot + 1) & last;
        return &a->slots[slot];
}

static void cells_grow(Audit *a)
{
        a->cells = room_make(a, a->cells, &a->capacity, MAX_OF(a->count + 1, 256U), sizeof(AuditCell));
        a->slots = arena_array(a->arena, uint32_t, 4 * (size_t)a->capacity);
        for (uint32_t i = 0; i < a->count; i++)
                *slot_of(a, a->cells[i].key) = i + 1;
}

Audit *audit_new(Arena *arena, size_t bytes_max)
{
        Audit *a = arena_new_of(arena, Audit);
        *a = (Audit){ .arena = arena, .bytes_max = bytes_max };
        cells_grow(a);
        return a;
}

uint32_t audit_cell(Audit *a, uint64_t key, AuditTier tier)
{
        const uint32_t known = *slot_of(a, key);
        if (known != 0 || audit_has_given_up(a))
                return known - 1;
        if (a->count == a->capacity)
                cells_grow(a);
        a->cells[a->count] = (AuditCell){ .key = key, .tier = tier };
        *slot_of(a, key) = a->count + 1;
        return a->count++;
}

static AuditSum *sum_of(const Audit *a, uint32_t sum)
{
        return &a->cells[sum / 8].sums[sum % 8];
}

static AuditLinks *links_of(const Audit *a, uint32_t sum)
{
        return a->cells[sum / 8].links[sum % 8];
}

/* ---- equations -------------------------------------------------------------------------------------------------- */

static uint32_t times_plus(uint64_t x, uint64_t y, uint64_t more)
{
        return (uint32_t)((x * y + more) % PRIME);
}

/* By Fermat. */
static uint32_t inverse_of(uint32_t x)
{
        uint32_t inverse = 1;
        for (uint32_t power = PRIME - 2; power > 0; power >>= 1, x = times_plus(x, x, 0))
                inverse = power & 1 ? times_plus(inverse, x, 0) : inverse;
        return inverse;
}

static void term_append(Audit *a, AuditTerms *to, AuditTerm term)
{
        to->items = room_make(a, to->items, &to->capacity, to->count + 1, sizeof(term));
        to->items[to->count++] = term;
}

static void member_add(Audit *a, uint32_t equation, uint32_t sum)
{
        AuditLinks *l = links_of(a, equation);
        l->members = room_make(a, l->members, &l->member_capacity, l->member_count + 1, sizeof(sum));
        l->members[l->member_count++] = sum;
}

/* Adds factor * more to the terms of a sum; for SOLVED, to a->broken. */
static void terms_add(Audit *a, uint32_t sum, uint32_t factor, AuditTerms more)
{
        AuditTerms *to = sum == SOLVED ? &a->broken : &links_of(a, sum)->terms;
        const uint32_t most = to->count + more.count;
        AuditTerm *merged = a->merged.items = room_make(a, a->merged.items, &a->merged.capacity, most, sizeof(*merged));
        uint32_t had = 0, count = 0;
        for (uint32_t i = 0; i < more.count; i++) {
                const uint32_t equation = more.items[i].equation;
                while (had < to->count && to->items[had].equation < equation)
                        merged[count++] = to->items[had++];
                const bool is_new = had == to->count || to->items[had].equation != equation;
                merged[count] = (AuditTerm){ equation, times_plus(factor, more.items[i].factor,
                                                                  is_new ? 0 : to->items[had++].factor) };
                count += merged[count].factor != 0;
                if (is_new && sum != SOLVED && equation < SOLVED)
                        member_add(a, equation, sum);
        }
        while (had < to->count)
                merged[count++] = to->items[had++];
        to->items = room_make(a, to->items, &to->capacity, count, sizeof(*merged));
        to->count = count;
        if (count > 0)
                memcpy(to->items, merged, count * sizeof(*merged));
        if (a->steps % STEPS_AT_A_TIME + most >= STEPS_AT_A_TIME)
                give_way();
        a->steps += most;
}

static int term_order(const void *equation, const void *term)
{
        const uint32_t x = *(const uint32_t *)equation, y = ((const AuditTerm *)term)->equation;
        return (x > y) - (x < y);
}

/* a->broken says by how much each equation is off, and `mixed` the mixture. The shortest that is not solved goes, after so much
 * of it was taken from the others that they are off no more. */
static void equation_drop(Audit *a, uint32_t mixed)
{
        const AuditTerm *gone = NULL;
        for (const AuditTerm *t = a->broken.items; t < a->broken.items + a->broken.count && t->equation < SOLVED; t++)
                if (!gone || links_of(a, t->equation)->member_count <= links_of(a, gone->equation)->member_count)
                        gone = t;
        if (!gone)
                return;
        const AuditLinks *l = links_of(a, gone->equation);
        const uint32_t share = PRIME - inverse_of(gone->factor);
        for (uint32_t i = 0; i < l->member_count && !audit_has_given_up(a); i++) {
                const uint32_t sum = l->members[i];
                const AuditTerms *terms = &links_of(a, sum)->terms;
                const AuditTerm *t = bsearch(&gone->equation, terms->items, terms->count, sizeof(*t), term_order);
                if (!t)
                        continue;
                const uint32_t factor = times_plus(t->factor, share, 0);
                sum_of(a, sum)->mixed = times_plus(factor, mixed, sum_of(a, sum)->mixed);
                terms_add(a, sum, factor, a->broken);
        }
}

static void equation_new(Audit *a, uint32_t sum)
{
        AuditCell *c = &a->cells[sum / 8];
        a->bytes += sizeof(AuditLinks);
        c->links[sum % 8] = arena_new_of(a->arena, AuditLinks);
        c->sums[sum % 8].mixed = (uint32_t)(c->key % PRIME);
        terms_add(a, sum, 1, (AuditTerms){ &(AuditTerm){ sum, 1 }, 1 });
}

void audit_case_add(Audit *a, int measure, const uint32_t *cells, size_t count)
{
        uint64_t mixed = 0;
        if (audit_has_given_up(a))
                return;
        for (size_t i = 0; i < count; i++) {
                AuditSum *sum = &a->cells[cells[i]].sums[measure];
                if (sum->cases++ == 0)
                        equation_new(a, 8 * cells[i] + (uint32_t)measure);
                mixed += sum->mixed;
        }
        if (mixed % PRIME == 0)
                return;
        a->broken.count = 0;
        for (size_t i = 0; i < count; i++)
                terms_add(a, SOLVED, 1, a->cells[cells[i]].links[measure]->terms);
        equation_drop(a, (uint32_t)(mixed % PRIME));
}

/* So far it was the sum of the other cases: in each equation, that is now itself less the next. */
static void sum_widen(Audit *a, uint32_t sum)
{
        if (!links_of(a, sum + 1))
                return;
        if (!links_of(a, sum))
                equation_new(a, sum);
        terms_add(a, sum + 1, PRIME - 1, links_of(a, sum)->terms);
        sum_of(a, sum)->cases += sum_of(a, sum + 1)->cases;
}

/* ---- what is hidden --------------------------------------------------------------------------------------------- */

typedef struct AuditPlace {
        uint64_t worth, key; /* of two alike, the key decides */
        uint32_t sum, cases;
        bool is_extra;
        AuditLinks *links;
        int64_t hidden;              /* cases, of the hidden sums in the equation that is solved for it */
        struct AuditPlace *cheapest; /* of the shown ones there */
} AuditPlace;

static int place_order(const void *one, const void *another)
{
        const AuditPlace *x = one, *y = another;
        return x->worth != y->worth ? (x->worth > y->worth ? 1 : -1) : (x->key > y->key) - (x->key < y->key);
}

static AuditPlace place_of(Audit *a, uint32_t sum, int64_t at_least)
{
        const AuditCell *c = &a->cells[sum / 8];
        AuditPlace p = { 0, c->key + sum % 8, sum, sum_of(a, sum)->cases, c->tier == TIER_EXTRA, links_of(a, sum) };
        p.links->is_shown = p.cases >= at_least;
        p.worth = (uint64_t)(8U * !p.is_extra + 4U * p.links->is_shown + TIER_EXTRA - c->tier) << 32 | p.cases;
        return p;
}

/* To drop an equation with one more term leaves it standing under that term's number. */
static void places_solve(Audit *a, const AuditPlace *places, uint32_t count)
{
        for (uint32_t i = 0; i < count && !audit_has_given_up(a); i++) {
                a->broken.count = 0;
                terms_add(a, SOLVED, 1, places[i].links->terms);
                term_append(a, &a->broken, (AuditTerm){ SOLVED + i, 1 });
                equation_drop(a, 0);
        }
}

static void place_note(AuditPlace *places, AuditPlace *p)
{
        for (uint32_t i = 0; i < p->links->terms.count; i++) {
                AuditPlace *solved = &places[p->links->terms.items[i].equation - SOLVED];
                if (p->links->is_shown)
                        solved->cheapest = p;
                else
                        solved->hidden += p->cases;
        }
}

static void places_hide(AuditPlace *places, uint32_t count, int64_t at_least)
{
        for (uint32_t i = count; i-- > 0;)
                place_note(places, &places[i]);
        for (uint32_t i = count; i-- > 0;) {
                AuditPlace *p = &places[i];
                if (p->hidden > 0 && p->hidden < at_least && p->cheapest && p->cheapest->is_extra == p->is_extra) {
                        p->cheapest->links->is_shown = false;
                        place_note(places, p->cheapest);
                }
        }
        for (uint32_t i = 0; i < count; i++)
                places[i].links->is_shown &= places[i].hidden == 0;
}

void audit_decide(Audit *a, int measure, bool with_next, int64_t at_least)
{
        const size_t most = (size_t)a->count * (1U + with_next);
        CLEANUP(arena_freep) Arena *scratch = arena_new(most * sizeof(AuditPlace));
        AuditPlace *places = arena_array(scratch, AuditPlace, most);
        uint32_t count = 0;
        bool has_few = false;
        for (uint32_t first = (uint32_t)measure; first < 8 * a->count && !audit_has_given_up(a); first += 8) {
                if (with_next)
                        sum_widen(a, first);
                for (uint32_t sum = first; sum <= first + with_next && links_of(a, sum); sum++) {
                        places[count++] = place_of(a, sum, at_least);
                        has_few |= !links_of(a, sum)->is_shown;
                }
        }
        if (!has_few)
                return;
        qsort(places, count, sizeof(*places), place_order);
        places_solve(a, places, count);
        if (!audit_has_given_up(a))
                places_hide(places, count, at_least);
}

bool audit_shows(const Audit *a, int measure, uint64_t key)
{
        const uint32_t known = *slot_of(a, key);
        const AuditLinks *l = known != 0 && !audit_has_given_up(a) ? a->cells[known - 1].links[measure] : NULL;
        return l && l->is_shown;
}
