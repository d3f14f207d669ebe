/* audit.c - keeps a basis of all equations between the cells' sums that hold whatever the cases' values are, such as
 * "South - Ana - Rui = 0", with factors modulo a prime.
 *
 * A new sum brings the equation "it = 0". A case that breaks some equations takes one of them away, which mends the others.
 * That happens at most once for each sum; whether it does is seen from one random mixture of all equations, so that most
 * cases cost one addition for each of their cells.
 *
 * In the end each equation is solved for one sum, in terms of sums that we would rather show. These do not follow from each
 * other, so a solved sum can be worked out exactly if all others of its equation are shown. That is done once more for each
 * table, with its own small sums as the last to be solved for: what remains of them are the sets that can be worked out. */
#include "report/audit.h"

#include <stdlib.h>

#include "base/beside.h"

enum {
        PRIME = INT32_MAX,
        BROKEN = 7, /* the number of no sum */
        STEPS_AT_A_TIME = 32 << 10,
};

typedef struct AuditTerm {
        uint32_t equation, factor;
} AuditTerm;

typedef struct AuditTerms {
        AuditTerm *items; /* by equation; no factor is 0 */
        uint32_t count, capacity;
} AuditTerms;

typedef struct AuditEquation {
        uint32_t *members; /* its sums; also some that have left it, and some twice */
        uint32_t count, capacity;
        bool is_solved;
        uint32_t hidden;   /* cases of its hidden sums, once all are solved */
        uint32_t cheapest; /* the place of one of the others; 0: none */
} AuditEquation;

typedef struct AuditLinks {
        AuditTerms terms; /* of a sum, in all equations */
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
        int table;
} AuditCell;

struct Audit {
        Arena *arena;
        size_t bytes, bytes_max, steps;
        AuditCell *cells;
        uint32_t count, capacity;
        uint32_t *slots;          /* four times the capacity; 1 more than a cell's number, or 0 */
        AuditEquation *equations; /* also those that are gone */
        uint32_t equation_count, equation_capacity;
        void *spare[64];           /* a list for each power */
        AuditTerms broken, merged; /* scratch */
};

bool audit_has_given_up(const Audit *a)
{
        return a->bytes > a->bytes_max || a->steps > 4 * a->bytes_max;
}

/* Room comes in powers of two, and what is given back is used again. */
static int power_of(size_t at_least)
{
        return 64 - __builtin_clzll(at_least - 1);
}

static void room_free(Audit *a, void *items, uint32_t *capacity, size_t item_bytes)
{
        if (*capacity > 0) {
                void **spare = &a->spare[power_of(*capacity * item_bytes)];
                memcpy(items, spare, sizeof(*spare));
                *spare = items;
        }
        *capacity = 0;
}

static void *room_make(Audit *a, void *items, uint32_t *capacity, uint32_t needed, size_t item_bytes)
{
        if (needed <= *capacity)
                return items;
        const uint32_t larger = 1U << power_of(MAX_OF(needed, 4U));
        const int power = power_of(larger * item_bytes);
        void **spare = &a->spare[power], *room = *spare;
        if (room) {
                memcpy(spare, room, sizeof(*spare));
        } else {
                room = arena_stretch(a->arena, NULL, 0, (size_t)1 << power);
                a->bytes += (size_t)1 << power;
        }
        if (*capacity > 0)
                memcpy(room, items, *capacity * item_bytes);
        room_free(a, items, capacity, item_bytes);
        *capacity = larger;
        return room;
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

uint32_t audit_cell(Audit *a, uint64_t key, AuditTier tier, int table)
{
        const uint32_t known = *slot_of(a, key);
        if (known != 0 || audit_has_given_up(a))
                return known - 1;
        if (a->count == a->capacity)
                cells_grow(a);
        a->cells[a->count] = (AuditCell){ .key = key, .tier = tier, .table = table };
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

static void member_add(Audit *a, AuditEquation *e, uint32_t sum)
{
        e->members = room_make(a, e->members, &e->capacity, e->count + 1, sizeof(sum));
        e->members[e->count++] = sum;
}

static uint32_t equation_add(Audit *a)
{
        a->equations = room_make(a, a->equations, &a->equation_capacity, a->equation_count + 1, sizeof(AuditEquation));
        a->equations[a->equation_count] = (AuditEquation){ 0 };
        return a->equation_count++;
}

/* Adds factor * more to the terms of a sum; for BROKEN, to a->broken. */
static void terms_add(Audit *a, uint32_t sum, uint32_t factor, AuditTerms more)
{
        AuditTerms *to = sum == BROKEN ? &a->broken : &links_of(a, sum)->terms;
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
                if (is_new && sum != BROKEN)
                        member_add(a, &a->equations[equation], sum);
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

/* Of those that are not solved; NULL: there is none. */
static const AuditTerm *term_of_shortest(const Audit *a, AuditTerms terms)
{
        const AuditTerm *found = NULL;
        for (uint32_t i = 0; i < terms.count; i++) {
                const AuditEquation *e = &a->equations[terms.items[i].equation];
                if (!e->is_solved && (!found || e->count <= a->equations[found->equation].count))
                        found = &terms.items[i];
        }
        return found;
}

/* a->broken says by how much each equation is off, and `mixed` the mixture. One of them goes, after so much of it was taken from
 * the others that they are off no more. */
static void equation_drop(Audit *a, AuditTerm gone, uint32_t mixed)
{
        AuditEquation *e = &a->equations[gone.equation];
        const uint32_t share = PRIME - inverse_of(gone.factor);
        for (uint32_t i = 0; i < e->count && !audit_has_given_up(a); i++) {
                const uint32_t sum = e->members[i];
                const AuditTerms *terms = &links_of(a, sum)->terms;
                const AuditTerm *t = bsearch(&gone.equation, terms->items, terms->count, sizeof(*t), term_order);
                if (!t)
                        continue;
                const uint32_t factor = times_plus(t->factor, share, 0);
                sum_of(a, sum)->mixed = times_plus(factor, mixed, sum_of(a, sum)->mixed);
                terms_add(a, sum, factor, a->broken);
        }
        room_free(a, e->members, &e->capacity, sizeof(uint32_t));
}

static void sum_begin(Audit *a, uint32_t sum)
{
        AuditCell *c = &a->cells[sum / 8];
        a->bytes += sizeof(AuditLinks);
        c->links[sum % 8] = arena_new_of(a->arena, AuditLinks);
        c->sums[sum % 8].mixed = (uint32_t)(c->key % PRIME);
        terms_add(a, sum, 1, (AuditTerms){ &(AuditTerm){ equation_add(a), 1 }, 1 });
}

void audit_case_add(Audit *a, int measure, const uint32_t *cells, size_t count)
{
        uint64_t mixed = 0;
        if (audit_has_given_up(a))
                return;
        for (size_t i = 0; i < count; i++) {
                AuditSum *sum = &a->cells[cells[i]].sums[measure];
                if (sum->cases++ == 0)
                        sum_begin(a, 8 * cells[i] + (uint32_t)measure);
                mixed += sum->mixed;
        }
        if (mixed % PRIME == 0)
                return;
        a->broken.count = 0;
        for (size_t i = 0; i < count; i++)
                terms_add(a, BROKEN, 1, a->cells[cells[i]].links[measure]->terms);
        equation_drop(a, *term_of_shortest(a, a->broken), (uint32_t)(mixed % PRIME));
}

/* So far it was the sum of the other cases: in each equation, that is now itself less the next. */
static void sum_widen(Audit *a, uint32_t sum)
{
        if (!links_of(a, sum + 1))
                return;
        if (!links_of(a, sum))
                sum_begin(a, sum);
        terms_add(a, sum + 1, PRIME - 1, links_of(a, sum)->terms);
        sum_of(a, sum)->cases += sum_of(a, sum + 1)->cases;
}

/* ---- what is hidden --------------------------------------------------------------------------------------------- */

typedef struct AuditPlace {
        uint64_t worth, key; /* of two alike, the key decides */
        uint32_t cases;
        int table;
        AuditLinks *links;
        bool is_solved;
        uint32_t equation; /* that is solved for it */
} AuditPlace;

/* By their worth, in four ranges: small extra sums, other extra ones, the other tiers' small ones, the rest. */
typedef struct AuditOrder {
        AuditPlace *places;
        uint32_t begins[5];
        int64_t at_least;
} AuditOrder;

static int place_order(const void *one, const void *another)
{
        const AuditPlace *x = one, *y = another;
        return x->worth != y->worth ? (x->worth > y->worth ? 1 : -1) : (x->key > y->key) - (x->key < y->key);
}

static void place_add(Audit *a, AuditOrder *o, uint32_t sum)
{
        const AuditCell *c = &a->cells[sum / 8];
        const uint32_t cases = sum_of(a, sum)->cases;
        links_of(a, sum)->is_shown = cases >= o->at_least;
        const uint32_t range = 2U * (c->tier != TIER_EXTRA) + (cases >= o->at_least);
        o->places[o->begins[4]] =
                (AuditPlace){ (uint64_t)(4 * range + TIER_EXTRA - c->tier) << 32 | cases, c->key + sum % 8, cases,
                              2 * c->table + (int)(sum % 2), links_of(a, sum) };
        for (uint32_t i = range + 1; i < COUNT_OF(o->begins); i++)
                o->begins[i]++;
}

/* To drop an equation with one more term leaves it standing under that term's number. */
static void place_solve(Audit *a, AuditPlace *p)
{
        const AuditTerm *own = term_of_shortest(a, p->links->terms);
        p->is_solved = own && !audit_has_given_up(a);
        if (!p->is_solved)
                return;
        p->equation = own->equation;
        if (p->links->terms.count > 1) {
                a->broken.count = 0;
                terms_add(a, BROKEN, 1, p->links->terms);
                p->equation = equation_add(a);
                term_append(a, &a->broken, (AuditTerm){ p->equation, 1 });
                equation_drop(a, *own, 0);
        }
        a->equations[p->equation].is_solved = true;
}

static void place_note(Audit *a, const AuditOrder *o, uint32_t place)
{
        const AuditPlace *p = &o->places[place];
        for (uint32_t i = 0; i < p->links->terms.count; i++) {
                AuditEquation *e = &a->equations[p->links->terms.items[i].equation];
                if (p->links->is_shown)
                        e->cheapest = place;
                else
                        e->hidden = (uint32_t)MIN_OF((int64_t)e->hidden + p->cases, o->at_least);
        }
}

static void equations_weigh(Audit *a, const AuditOrder *o)
{
        give_way();
        for (uint32_t i = 0; i < o->begins[4]; i++)
                if (o->places[i].is_solved)
                        a->equations[o->places[i].equation].hidden = a->equations[o->places[i].equation].cheapest = 0;
        for (uint32_t i = o->begins[4]; i-- > 0;)
                place_note(a, o, i);
}

/* Where an equation has too few hidden cases, a sum of the next range is hidden, too. Returns whether one was. */
static bool range_protect(Audit *a, const AuditOrder *o, int range)
{
        bool has_hidden = false;
        if (audit_has_given_up(a))
                return false;
        equations_weigh(a, o);
        for (uint32_t i = o->begins[range + 1]; i-- > o->begins[range];) {
                const AuditEquation *e = o->places[i].is_solved ? &a->equations[o->places[i].equation] : NULL;
                if (e && e->hidden < o->at_least && e->cheapest >= o->begins[range + 1] &&
                    e->cheapest < o->begins[range + 2]) {
                        o->places[e->cheapest].links->is_shown = false;
                        place_note(a, o, e->cheapest);
                        has_hidden = true;
                }
        }
        return has_hidden;
}

static bool has_few_together(const AuditOrder *o, int range, int table)
{
        int64_t least[2] = { o->at_least, o->at_least };
        for (const AuditPlace *p = o->places + o->begins[range]; p < o->places + o->begins[range + 1]; p++)
                if (p->table == table && p->cases < least[1]) {
                        least[1] = MAX_OF(least[0], (int64_t)p->cases);
                        least[0] = MIN_OF(least[0], (int64_t)p->cases);
                }
        return least[0] + least[1] < o->at_least;
}

/* Solves for the hidden sums anew, for the table's small ones last. */
static void table_solve(Audit *a, const AuditOrder *o, int range, int table)
{
        AuditPlace *first = o->places + o->begins[range], *end = o->places + o->begins[4];
        for (AuditPlace *p = first; p < end; p++)
                if (!p->links->is_shown && p->is_solved)
                        a->equations[p->equation].is_solved = false;
        for (int is_own = 0; is_own < 2; is_own++)
                for (AuditPlace *p = first; p < end; p++)
                        if (!p->links->is_shown &&
                            is_own == (p->table == table && p < o->places + o->begins[range + 1]))
                                place_solve(a, p);
}

void audit_decide(Audit *a, int measure, bool with_next, int64_t at_least)
{
        const size_t most = (size_t)a->count * (1U + with_next);
        CLEANUP(arena_freep) Arena *scratch = arena_new(most * sizeof(AuditPlace));
        AuditOrder o = { arena_array(scratch, AuditPlace, most), .at_least = at_least };
        for (uint32_t first = (uint32_t)measure; first < 8 * a->count && !audit_has_given_up(a); first += 8) {
                if (with_next)
                        sum_widen(a, first);
                for (uint32_t sum = first; sum <= first + with_next && links_of(a, sum); sum++)
                        place_add(a, &o, sum);
        }
        if (o.begins[1] == 0 && o.begins[2] == o.begins[3])
                return;
        qsort(o.places, o.begins[4], sizeof(AuditPlace), place_order);
        for (uint32_t i = 0; i < o.begins[4]; i++)
                place_solve(a, &o.places[i]);
        for (int range = 2; range >= 0; range -= 2) {
                (void)range_protect(a, &o, range);
                for (int table = 0; table < 2 * AUDIT_TABLES; table++)
                        for (bool is_open = has_few_together(&o, range, table); is_open;
                             is_open = range_protect(a, &o, range))
                                table_solve(a, &o, range, table);
        }
        equations_weigh(a, &o);
        for (const AuditPlace *p = o.places; p < o.places + o.begins[4]; p++) {
                AuditEquation *e = p->is_solved ? &a->equations[p->equation] : &(AuditEquation){ 0 };
                p->links->is_shown &= e->hidden == 0;
                room_free(a, e->members, &e->capacity, sizeof(uint32_t));
                room_free(a, p->links->terms.items, &p->links->terms.capacity, sizeof(AuditTerm));
        }
}

bool audit_shows(const Audit *a, int measure, uint64_t key)
{
        const uint32_t known = *slot_of(a, key);
        const AuditLinks *l = known != 0 && !audit_has_given_up(a) ? a->cells[known - 1].links[measure] : NULL;
        return l && l->is_shown;
}
