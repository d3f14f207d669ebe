/* The store of a rehearsal. Nothing is rolled back and nobody else looks, so cases, responses and deliveries are kept here, and
 * their rows are written only when a statement is about to read them. What a turn asks all the time is known without, and many
 * a rehearsal never needs a row. */
#include "sqlite.h"

#include <errno.h>
#include <stdlib.h>

#include "base/heap.h"
#include "table.h"

typedef struct HeldCase {
        Arena *memory; /* its own, while it is not closed */
        Case c;
        int32_t stored;  /* the sequence that its row has; 0: it has none */
        bool is_written; /* as it is here */
} HeldCase;

typedef struct HashedNumber {
        uint64_t hash;
        int64_t number; /* 0: the slot is free */
} HashedNumber;

typedef struct HashedNumbers {
        HashedNumber *slots;
        size_t count, capacity;
} HashedNumbers;

struct Hurry {
        Driver driver;
        Arena *memory, *scratch;
        bool needs_cases[STATEMENT_MAX], needs_responses[STATEMENT_MAX], needs_deliveries[STATEMENT_MAX];
        Arena *delivery_memory;
        Delivery **deliveries; /* of each case from first_case on, none of which has a row; see hurry_deliveries() */
        size_t case_count, case_capacity;
        int64_t first_case, last_delivery;
        HeldCase **cases; /* by their numbers */
        size_t held_capacity;
        int64_t *unwritten; /* their numbers */
        size_t unwritten_count, unwritten_capacity;
        Heap due;             /* of CasePlace; also where they were before */
        HashedNumbers newest; /* case of each customer of a source */
        Arena *response_memory;
        ResponseRow **responses; /* that have no row */
        size_t response_count, response_capacity;
        int64_t last_response;
        HashedNumbers response_keys; /* both of each that was added */
        bool has_other_keys;         /* a statement has changed some */
};
_Static_assert(offsetof(CasePlace, number) == offsetof(HeapKey, number), "they are items of a heap");

/* ---- by a hash -------------------------------------------------------------------------------------------------- */

static uint64_t pair_hash(Text first, Text second)
{
        return (text_hash(first) * 31 + text_hash(second)) * 0x9e3779b97f4a7c15;
}

/* Its own, or the free one that would be. */
static HashedNumber *slot_of(const HashedNumbers *table, uint64_t hash)
{
        size_t at = hash >> 32;
        while (table->slots[at &= table->capacity - 1].number != 0 && table->slots[at].hash != hash)
                at++;
        return &table->slots[at];
}

static void hashed_grow(HashedNumbers *table)
{
        const HashedNumbers old = *table;
        table->capacity = MAX_OF(2 * old.capacity, (size_t)1024);
        table->slots = calloc(table->capacity, sizeof(HashedNumber));
        must(table->slots);
        for (size_t i = 0; i < old.capacity; i++)
                if (old.slots[i].number != 0)
                        *slot_of(table, old.slots[i].hash) = old.slots[i];
        free(old.slots);
}

/* False: it had one. */
static bool hashed_put(HashedNumbers *table, uint64_t hash, int64_t number)
{
        if (2 * table->count >= table->capacity)
                hashed_grow(table);
        HashedNumber *slot = slot_of(table, hash);
        const bool is_new = slot->number == 0;
        table->count += is_new;
        *slot = (HashedNumber){ hash, number };
        return is_new;
}

/* ---- writing behind --------------------------------------------------------------------------------------------- */

/* The marks of the statement that waits for this are in the store's own scratch. */
static void late_write(Store *store, StatementId id, const void *row, const BoundValue *values)
{
        Arena *scratch = store->scratch;
        store->scratch = store->hurry->scratch;
        int r = statement_run(store, id, row, values);
        store->scratch = scratch;
        if (r < 0) /* there is no memory left, and who has asked cannot be told */
                store_leave(store, -EIO);
}

static void cases_write(Store *store)
{
        Hurry *h = store->hurry;
        for (size_t i = 0; i < h->unwritten_count; i++) {
                HeldCase *held = h->cases[h->unwritten[i]];
                if (held->stored == 0)
                        late_write(store, STATEMENT_CASE_ADD, &held->c, NULL);
                else
                        late_write(store, STATEMENT_CASE_SAVE, &held->c,
                                   VALUES(V_INTEGER(held->c.number), V_INTEGER(held->stored)));
                held->stored = held->c.sequence;
                held->is_written = true;
        }
        h->unwritten_count = 0;
}

static void responses_write(Store *store)
{
        Hurry *h = store->hurry;
        for (size_t i = 0; i < h->response_count; i++)
                late_write(store, STATEMENT_RESPONSE_ADD, h->responses[i], NULL);
        h->response_count = h->response_capacity = 0;
        h->responses = NULL;
        arena_reset(h->response_memory);
}

/* The cases that have any keep theirs in rows from now on, and so do all older ones. */
static void deliveries_write(Store *store)
{
        Hurry *h = store->hurry;
        for (size_t i = 0; i < h->case_count; i++)
                for (const Delivery *d = h->deliveries[i]; d; d = d->next)
                        late_write(store, STATEMENT_DELIVERY_ADD, d, NULL);
        h->first_case += (int64_t)h->case_count;
        h->case_count = h->case_capacity = 0;
        h->deliveries = NULL;
        arena_reset(h->delivery_memory);
}

static void rows_bring_up(Store *store, StatementId id)
{
        Hurry *h = store->hurry;
        if (h->needs_deliveries[id] && h->case_count > 0)
                deliveries_write(store);
        if (h->needs_responses[id])
                responses_write(store);
        if (h->needs_cases[id])
                cases_write(store);
}

static HeldCase *held_of(const Hurry *h, int64_t number)
{
        return (uint64_t)number < h->held_capacity ? h->cases[number] : NULL;
}

int hurry_case_put(Store *store, int32_t sequence_before, const Case *c)
{
        Hurry *h = store->hurry;
        must(c->number > 0 && c->number < UINT32_MAX);
        const HeldCase *old = held_of(h, c->number);
        int64_t name;
        int r = old ? 0 : number_for_name(store, c->source, &name); /* by which it may be asked for */
        if (r < 0 || (old ? old->c.sequence : 0) != sequence_before)
                return MIN_OF(r, 0);
        if (!old || old->is_written) {
                h->unwritten = arena_grow(h->memory, h->unwritten, h->unwritten_count, &h->unwritten_capacity,
                                          sizeof(int64_t));
                h->unwritten[h->unwritten_count++] = c->number;
        }
        if (!old && c->customer.data)
                (void)hashed_put(&h->newest, pair_hash(c->source, c->customer), c->number);
        if (wall_is_set(c->due_at) && (!old || old->c.due_at.us != c->due_at.us))
                heap_push(&h->due, &(CasePlace){ c->due_at, c->number });
        while (h->held_capacity <= (size_t)c->number)
                h->cases = arena_grow(h->memory, h->cases, h->held_capacity, &h->held_capacity, sizeof(HeldCase *));
        Arena *own = c->state == CASE_CLOSED ? NULL : arena_new(2048), *memory = own ? own : h->memory;
        h->cases[c->number] = arena_new_of(memory, HeldCase);
        *h->cases[c->number] = (HeldCase){ own, case_copy(memory, c), old ? old->stored : 0 };
        (void)arena_free(old ? old->memory : NULL);
        return 1;
}

int hurry_response_add(Store *store, ResponseRow *row)
{
        Hurry *h = store->hurry;
        const int64_t place[] = { row->place.offset, row->place.partition, row->place.log };
        const bool is_new_id = hashed_put(&h->response_keys, pair_hash(row->source, row->id), 1),
                   is_new_place =
                           hashed_put(&h->response_keys,
                                      pair_hash(row->place.topic, (Text){ (const char *)place, sizeof(place) }), 1);
        int64_t name;
        if (!is_new_id || !is_new_place || h->has_other_keys || row->row != 0) {
                responses_write(store);
                int r = row_add(store, STATEMENT_RESPONSE_ADD, row);
                h->last_response = MAX_OF(h->last_response, r > 0 ? row->row : 0);
                return r;
        }
        row->row = ++h->last_response;
        h->responses = arena_grow(h->response_memory, h->responses, h->response_count, &h->response_capacity,
                                  sizeof(ResponseRow *));
        h->responses[h->response_count++] = response_row_copy(h->response_memory, row);
        int r = number_for_name(store, row->source, &name);
        return r < 0 ? r : 1;
}

int hurry_delivery_add(Store *store, Delivery *row)
{
        Hurry *h = store->hurry;
        Delivery *first;
        row->row = h->last_delivery + 1;
        if (!hurry_deliveries(store, row->case_number, &first)) {
                int r = row_add(store, STATEMENT_DELIVERY_ADD, row);
                h->last_delivery += r > 0;
                return r;
        }
        for (const Delivery *d = first; d; d = d->next)
                if (d->epoch == row->epoch && d->rung == row->rung && d->occurrence == row->occurrence &&
                    text_equal(d->recipient, row->recipient) && text_equal(d->channel, row->channel))
                        return 0;
        const size_t place = (size_t)(row->case_number - h->first_case);
        for (; h->case_count <= place; h->case_count++)
                h->deliveries = arena_grow(h->delivery_memory, h->deliveries, h->case_count, &h->case_capacity,
                                           sizeof(Delivery *));
        Delivery *kept = h->deliveries[place] = arena_new_of(h->delivery_memory, Delivery);
        delivery_row_copy(h->delivery_memory, row, false, kept);
        kept->next = first;
        h->last_delivery++;
        return 1;
}

int hurry_delivery_save(Store *store, Delivery *first, const Delivery *row, DeliveryState from)
{
        while (first && (first->row != row->row || first->state != from))
                first = first->next;
        if (first)
                delivery_row_copy(store->hurry->delivery_memory, row, true, first);
        return first != NULL;
}

/* ---- reading ---------------------------------------------------------------------------------------------------- */

const Case *hurry_case(const Store *store, int64_t number)
{
        const HeldCase *held = held_of(store->hurry, number);
        return held ? &held->c : NULL;
}

bool hurry_deliveries(Store *store, int64_t case_number, Delivery **ret_first)
{
        const Hurry *h = store->hurry;
        const int64_t place = h ? case_number - h->first_case : -1;
        *ret_first = place >= 0 && (size_t)place < h->case_count ? h->deliveries[place] : NULL;
        return place >= 0;
}

int64_t hurry_delivery_last(const Store *store)
{
        return store->hurry->last_delivery;
}

int64_t hurry_newest(Store *store, Text source, Text customer)
{
        return slot_of(&store->hurry->newest, pair_hash(source, customer))->number;
}

int hurry_cases_due(Store *store, WallTime now, size_t limit, Arena *arena, CasePlace **ret_rows)
{
        Hurry *h = store->hurry;
        CasePlace *rows = NULL, next;
        size_t count = 0, capacity = 0;
        while (count < limit && h->due.count > 0 && heap_next_at(&h->due).us <= now.us) {
                heap_pop(&h->due, &next);
                if (h->cases[next.number]->c.due_at.us != next.at.us ||
                    (count > 0 && rows[count - 1].number == next.number))
                        continue;
                rows = arena_grow(arena, rows, count, &capacity, sizeof(next));
                rows[count++] = next;
        }
        for (size_t i = 0; i < count; i++)
                heap_push(&h->due, &rows[i]);
        *ret_rows = rows;
        return (int)count;
}

/* ---- the driver ------------------------------------------------------------------------------------------------- */

static int change(Store *store, StatementId id, const BoundValue *marks, int64_t *ret_number)
{
        rows_bring_up(store, id);
        int r = id == STATEMENT_FIGURES_SAVE ? 1 : sqlite_driver.change(store, id, marks, ret_number);
        store->hurry->has_other_keys |= r > 0 && store->hurry->needs_responses[id];
        return r;
}

static Cursor *ask(Store *store, StatementId id, const BoundValue *marks, bool is_long)
{
        rows_bring_up(store, id);
        return sqlite_driver.ask(store, id, marks, is_long);
}

static int transaction_go_on(Store *store UNUSED)
{
        return 0;
}

static void transaction_stay(Store *store UNUSED)
{
}

static void hurry_close(Store *store)
{
        Hurry *h = store->hurry;
        sqlite_driver.close(store);
        for (size_t i = 0; i < h->held_capacity; i++)
                (void)arena_free(h->cases[i] ? h->cases[i]->memory : NULL);
        free(h->newest.slots);
        free(h->response_keys.slots);
        (void)arena_free(h->response_memory);
        (void)arena_free(h->memory);
        (void)arena_free(h->scratch);
        (void)arena_free(h->delivery_memory);
        free(h);
}

int store_hurry(Store *store)
{
        int64_t cases = 0, last_delivery = 0;
        must(*store_path(store) == 0 && number_find(store, STATEMENT_CASE_LAST, NULL, 0, &cases) >= 0 && cases == 0);
        must(store_delivery_last(store, &last_delivery) >= 0);
        Hurry *h = store->hurry = calloc(1, sizeof(*h));
        must(h);
        h->last_delivery = last_delivery;
        h->memory = arena_new(1 << 16);
        h->scratch = arena_new(1 << 14);
        h->due = heap_of(CasePlace, h->memory);
        h->delivery_memory = arena_new(1 << 20);
        h->response_memory = arena_new(1 << 16);
        hashed_grow(&h->newest);
        h->first_case = 1;
        for (int id = 0; id < STATEMENT_MAX; id++) { /* but for those that are asked only of what has its row */
                h->needs_cases[id] =
                        strstr(statement_texts[id], " cases") && id != STATEMENT_CASE_ADD && id != STATEMENT_CASE_SAVE;
                h->needs_responses[id] = strstr(statement_texts[id], " response") && id != STATEMENT_RESPONSE_ADD;
                h->needs_deliveries[id] = strstr(statement_texts[id], " delivery") && id != STATEMENT_DELIVERY_ADD &&
                                          id != STATEMENT_DELIVERY_SAVE && id != STATEMENT_DELIVERIES_OF_CASE &&
                                          id != STATEMENT_ALERT && id != STATEMENT_DELIVERIES_PENDING;
        }
        h->driver = sqlite_driver;
        h->driver.begin = h->driver.commit = transaction_go_on;
        h->driver.rollback = transaction_stay;
        h->driver.change = change;
        h->driver.ask = ask;
        h->driver.close = hurry_close;
        store->driver = &h->driver;
        (void)sqlite3_db_config(store->db, SQLITE_DBCONFIG_DEFENSIVE, 0, NULL);
        int code = sqlite3_exec(
                store->db, "PRAGMA journal_mode = OFF; PRAGMA cell_size_check = OFF; PRAGMA secure_delete = OFF; BEGIN",
                NULL, NULL, NULL);
        return code == SQLITE_OK ? 0 : store_failed(store, code);
}
