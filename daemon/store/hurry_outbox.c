/* The deliveries and gates of a store in a hurry. Each statement is told here as in statement_tbl.h: where its rows are looked
 * for, its WHERE, its ORDER BY, its LIMIT. */
#include "hurry.h"

#include <errno.h>
#include <stdlib.h>

typedef struct Selection {
        enum {
                NOT_KNOWN,
                OF_NUMBER,
                OF_CASE,
                OF_MESSAGE, /* by the marks case, epoch, rung, occurrence */
                OF_LIST,    /* its own rows */
                ON_LIST,    /* its entries */
                OF_CHANNEL, /* those that have a time */
        } among;
        int key; /* marks are counted from 0 */
        int (*order)(const void *, const void *);
        int limit, skip; /* counted from 1; 0: it has none */
        size_t member;   /* 1 more than where the one number stands that it gives; 0: whole rows */
} Selection;

/* ---- orders ----------------------------------------------------------------------------------------------------- */

#define HELD(pointer) (&(*(HeldDelivery *const *)(pointer))->d)
#define ORDER(a, b) (((a) > (b)) - ((a) < (b)))

static int oldest_first(const void *a, const void *b)
{
        return ORDER(HELD(a)->row, HELD(b)->row);
}

static int newest_first(const void *a, const void *b)
{
        return oldest_first(b, a);
}

static int by_rank(const void *a, const void *b)
{
        return HELD(a)->rank != HELD(b)->rank ? ORDER(HELD(a)->rank, HELD(b)->rank) : oldest_first(a, b);
}

static int by_time(const void *a, const void *b)
{
        return HELD(a)->next_at.us != HELD(b)->next_at.us ? ORDER(HELD(a)->next_at.us, HELD(b)->next_at.us)
                                                          : oldest_first(a, b);
}

/* ---- the statements --------------------------------------------------------------------------------------------- */

#define GIVES(name) .member = offsetof(Delivery, name) + 1
static const Selection SELECTIONS[STATEMENT_MAX] = {
        [STATEMENT_DELIVERY_LOAD] = { OF_NUMBER },
        [STATEMENT_DELIVERY_DROP] = { OF_NUMBER, 1 },
        [STATEMENT_DELIVERY_DROP_OTHERS] = { OF_MESSAGE, 1 },
        [STATEMENT_DELIVERIES_PENDING] = { OF_CASE, GIVES(row) },
        [STATEMENT_ALERT] = { OF_CASE },
        [STATEMENT_DELIVERIES_OF_CASE] = { OF_CASE, 1, newest_first, 1 },
        [STATEMENT_ENTRIES_OF_CASE] = { OF_CASE, 0, oldest_first },
        [STATEMENT_DELIVERIES_DUE] = { OF_CHANNEL, 0, by_time, 3, 4, GIVES(row) },
        [STATEMENT_DELIVERY_NEXT] = { OF_CHANNEL, 0, by_time, GIVES(next_at) },
        [STATEMENT_LIST] = { OF_LIST, 0, oldest_first },
        [STATEMENT_LIST_COUNTS] = { ON_LIST, 0, oldest_first },
        [STATEMENT_LIST_CASES] = { ON_LIST, 0, by_rank, 2, GIVES(case_number) },
        [STATEMENT_ENTRIES] = { ON_LIST, 0, by_rank, 3, 4 },
        [STATEMENT_SWEEP_ENTRIES] = { ON_LIST, 0, oldest_first, 4 },
};

static bool is_same_message(const Delivery *d, int64_t case_number, int64_t epoch, int64_t rung, int64_t occurrence)
{
        return d->case_number == case_number && d->epoch == epoch && d->rung == rung && d->occurrence == occurrence;
}

static bool is_selected(StatementId id, const Delivery *d, const BoundValue *v)
{
        const bool is_pending = d->state == DELIVERY_PENDING, is_dropped = d->state == DELIVERY_DROPPED;
        switch ((int)id) {
        case STATEMENT_DELIVERY_DROP:
                return is_pending;
        case STATEMENT_DELIVERY_DROP_OTHERS:
                return is_pending && is_same_message(d, v[1].integer, v[2].integer, v[3].integer, v[4].integer) &&
                       text_equal(d->recipient, v[5].text) && !text_equal(d->channel, v[6].text);
        case STATEMENT_DELIVERIES_PENDING:
                return is_pending && d->message < MESSAGE_COMMITMENT;
        case STATEMENT_ALERT:
                return d->epoch == v[1].integer && is_owner_alert(d->message, d->why) && !is_dropped;
        case STATEMENT_DELIVERIES_OF_CASE:
                return !v[2].integer || d->state == DELIVERY_FAILED;
        case STATEMENT_ENTRIES_OF_CASE:
                return is_pending && d->list != 0;
        case STATEMENT_DELIVERIES_DUE:
                return d->next_at.us <= v[1].integer && text_equal(d->channel, v[0].text);
        case STATEMENT_DELIVERY_NEXT:
                return d->next_at.us > v[1].integer && text_equal(d->channel, v[0].text);
        case STATEMENT_LIST:
                return is_same_message(d, 0, EPOCH_OF_LISTS, -1, v[0].integer);
        case STATEMENT_LIST_CASES:
                return is_pending && d->case_number != 0;
        case STATEMENT_ENTRIES:
                return is_pending || (!v[1].integer && !is_dropped);
        case STATEMENT_SWEEP_ENTRIES:
                return d->state == v[1].integer && d->row > v[2].integer;
        default:
                return true;
        }
}

/* ---- finding ---------------------------------------------------------------------------------------------------- */

static bool has_time(const Delivery *d)
{
        return d->state == DELIVERY_PENDING && wall_is_set(d->next_at);
}

static HeldDelivery *held_of(const Hurry *h, int64_t number)
{
        return (uint64_t)number - 1 < h->deliveries.count ? h->deliveries.items[number - 1] : NULL;
}

static Chain **chain_of_message(Hurry *h, int64_t case_number, int64_t occurrence)
{
        return case_number == 0 ? chain_of(h, CHAIN_NO_CASE, TEXT_NONE, occurrence)
                                : &of_case(h, case_number)->deliveries;
}

static Chain **chain_among(Hurry *h, const Selection *s, const BoundValue *key)
{
        if (s->among == OF_CHANNEL)
                return chain_of(h, CHAIN_CHANNEL, key->text, 0);
        if (s->among == ON_LIST)
                return chain_of(h, CHAIN_LIST, TEXT_NONE, key->integer);
        if (s->among == OF_LIST)
                return chain_of_message(h, 0, key->integer);
        return chain_of_message(h, key->integer, s->among == OF_MESSAGE ? key[3].integer : 0);
}

/* In the scratch. False: it is not known by heart. */
static bool select_run(Hurry *h, StatementId id, const BoundValue *v, HeldList *ret)
{
        const Selection *s = &SELECTIONS[id];
        if (s->among == NOT_KNOWN || (s->among == OF_CASE && v[s->key].integer == 0))
                return false;
        const BoundValue *key = &v[s->key];
        Chain alone = { s->among == OF_NUMBER ? held_of(h, key->integer) : NULL }, *only = alone.held ? &alone : NULL;
        arena_reset(h->scratch);
        *ret = (HeldList){ 0 };
        for (Chain **at = s->among == OF_NUMBER ? &only : chain_among(h, s, key); *at;) {
                HeldDelivery *held = (*at)->held;
                if (s->among == OF_CHANNEL && !has_time(&held->d)) {
                        held->is_timed = false;
                        *at = (*at)->next;
                        continue;
                }
                if ((s->among != ON_LIST || held->d.list == key->integer) && is_selected(id, &held->d, v))
                        held_add(h->scratch, ret, held);
                at = &(*at)->next;
        }
        if (s->order && ret->count > 1)
                qsort(ret->items, ret->count, sizeof(void *), s->order);
        const size_t skip = s->skip ? MIN_OF((size_t)v[s->skip - 1].integer, ret->count) : 0;
        ret->items = skip > 0 ? ret->items + skip : ret->items;
        ret->count = MIN_OF(ret->count - skip, s->limit ? (size_t)v[s->limit - 1].integer : SIZE_MAX);
        return true;
}

static GateRow *gate_of(Hurry *h, Text recipient, Text channel, int64_t kind)
{
        for (const Chain *at = *chain_of(h, CHAIN_GATE, recipient, 0); at; at = at->next) {
                GateRow *gate = at->held;
                if (gate->kind == kind && text_equal(gate->channel, channel) && text_equal(gate->recipient, recipient))
                        return gate;
        }
        return NULL;
}

static void *one_of(Arena *arena, const void *row, size_t bytes)
{
        return memcpy(arena_alloc(arena, bytes), row, bytes);
}

static ListCounts list_counts(HeldList entries)
{
        ListCounts counts = { .entries = (int64_t)entries.count };
        for (size_t i = 0; i < entries.count; i++)
                if (HELD(&entries.items[i])->state == DELIVERY_PENDING && counts.pending++ == 0)
                        counts.since = HELD(&entries.items[i])->due_at;
        return counts;
}

int outbox_find(Hurry *h, StatementId id, const BoundValue *v, Arena *arena, void *ret_rows)
{
        HeldList found = { .count = 1 };
        char *rows;
        if (id == STATEMENT_GATE_LOAD) {
                const GateRow *gate = gate_of(h, v[0].text, v[1].text, v[2].integer);
                rows = gate ? one_of(arena, gate, sizeof(*gate)) : NULL;
                found.count = gate != NULL;
        } else if (id == STATEMENT_DELIVERY_LAST) {
                rows = one_of(arena, &(int64_t){ (int64_t)h->deliveries.count }, sizeof(int64_t));
        } else if (!select_run(h, id, v, &found)) {
                return -ENOTSUP;
        } else if (id == STATEMENT_LIST_COUNTS) {
                const ListCounts counts = list_counts(found);
                rows = one_of(arena, &counts, sizeof(counts));
                found.count = 1;
        } else {
                const size_t member = SELECTIONS[id].member, bytes = member ? sizeof(int64_t) : sizeof(Delivery);
                rows = arena_alloc(arena, found.count * bytes);
                for (size_t i = 0; i < found.count; i++)
                        if (member)
                                memcpy(rows + i * bytes, (const char *)HELD(&found.items[i]) + member - 1, bytes);
                        else
                                delivery_row_copy(arena, HELD(&found.items[i]), false, (void *)(rows + i * bytes));
        }
        memcpy(ret_rows, &rows, sizeof(rows));
        return (int)found.count;
}

/* ---- changing --------------------------------------------------------------------------------------------------- */

static bool chain_has(const Chain *chain, const void *held)
{
        while (chain && chain->held != held)
                chain = chain->next;
        return chain != NULL;
}

/* list_before: where it was. */
static void changed(Hurry *h, HeldDelivery *held, int64_t list_before)
{
        const Delivery *d = &held->d;
        if (held->is_written)
                held_add(h->memory, &h->unwritten_deliveries, held);
        held->is_written = false;
        if (has_time(d) && !held->is_timed)
                chain_add(h, chain_of(h, CHAIN_CHANNEL, d->channel, 0), held);
        held->is_timed |= has_time(d);
        if (d->list == 0 || d->list == list_before)
                return;
        Chain **entries = chain_of(h, CHAIN_LIST, TEXT_NONE, d->list);
        if (!held->was_listed || !chain_has(*entries, held))
                chain_add(h, entries, held);
        held->was_listed = true;
}

static int delivery_add(Hurry *h, const Delivery *row, int64_t *ret_number)
{
        Chain **chain = chain_of_message(h, row->case_number, row->occurrence);
        for (const Chain *at = *chain; at; at = at->next) {
                const Delivery *d = &((const HeldDelivery *)at->held)->d;
                if (is_same_message(d, row->case_number, row->epoch, row->rung, row->occurrence) &&
                    text_equal(d->recipient, row->recipient) && text_equal(d->channel, row->channel))
                        return 0;
        }
        HeldDelivery *held = arena_new_of(h->memory, HeldDelivery);
        delivery_row_copy(h->memory, row, false, &held->d);
        held_add(h->memory, &h->deliveries, held);
        held->d.row = *ret_number = (int64_t)h->deliveries.count;
        held->stored = DELIVERY_STATE_MAX;
        held->is_written = true;
        chain_add(h, chain, held);
        changed(h, held, 0);
        return 1;
}

static int delivery_save(Hurry *h, const Delivery *row, int64_t from)
{
        HeldDelivery *held = held_of(h, row->row);
        if (!held || held->d.state != from)
                return 0;
        const int64_t list_before = held->d.list;
        delivery_row_copy(h->memory, row, true, &held->d);
        changed(h, held, list_before);
        return 1;
}

/* No other statement reads gates: they have no rows. */
static int gate_save(Hurry *h, const GateRow *row)
{
        GateRow *gate = gate_of(h, row->recipient, row->channel, row->kind);
        if (!gate) {
                gate = arena_new_of(h->memory, GateRow);
                *gate = (GateRow){ .recipient = arena_text(h->memory, row->recipient),
                                   .channel = arena_text(h->memory, row->channel),
                                   .kind = row->kind };
                chain_add(h, chain_of(h, CHAIN_GATE, row->recipient, 0), gate);
        }
        gate->passed_at = row->passed_at;
        gate->list = row->list;
        return 1;
}

int outbox_change(Hurry *h, StatementId id, const void *row, const BoundValue *v, int64_t *ret_number)
{
        HeldList dropped;
        if (id == STATEMENT_DELIVERY_ADD)
                return delivery_add(h, row, ret_number);
        if (id == STATEMENT_DELIVERY_SAVE)
                return delivery_save(h, row, v[1].integer);
        if (id == STATEMENT_GATE_SAVE)
                return gate_save(h, row);
        if (!select_run(h, id, v, &dropped))
                return -ENOTSUP;
        for (size_t i = 0; i < dropped.count; i++) {
                HeldDelivery *held = dropped.items[i];
                delivery_end(&held->d, DELIVERY_DROPPED, (WallTime){ v[0].integer });
                changed(h, held, held->d.list);
        }
        return (int)dropped.count;
}
