/* The store of a rehearsal. Nothing is rolled back and nobody else looks, so the row of a case is written only when a statement
 * is about to read the cases, or when its place is needed: most are written once, when they are closed already. What a turn
 * asks of them all the time is known here. Deliveries likewise, and many a rehearsal never needs their rows. */
#include "sqlite.h"

#include <errno.h>
#include <stdlib.h>

#include "base/heap.h"
#include "table.h"

enum {
        RECENT_CASES = 8192,
        CUSTOMER_SLOTS = 1 << 21,
};

typedef struct RecentCase {
        Arena *memory; /* NULL: none */
        Case c;
        int32_t stored;  /* the sequence that its row has; 0: it has none */
        bool is_written; /* as it is here */
        bool is_listed;  /* among those that may not be */
} RecentCase;

struct Hurry {
        Driver driver;
        Arena *memory, *scratch;
        bool needs_cases[STATEMENT_MAX], needs_deliveries[STATEMENT_MAX];
        Arena *delivery_memory;
        Delivery **deliveries; /* of each case from first_case on, none of which has a row; see hurry_deliveries() */
        size_t case_count, case_capacity;
        int64_t first_case, last_delivery;
        RecentCase recent[RECENT_CASES]; /* by their numbers, round and round */
        RecentCase *listed[RECENT_CASES];
        size_t listed_count;
        WallTime *due_at; /* of each case */
        size_t due_capacity;
        Heap due;                        /* of CasePlace; also where they were before */
        uint32_t newest[CUSTOMER_SLOTS]; /* case of all customers who have this slot; 0: none */
};
_Static_assert(offsetof(CasePlace, number) == offsetof(HeapKey, number), "they are items of a heap");

/* ---- writing behind --------------------------------------------------------------------------------------------- */

/* The marks of the statement that waits for this are in the store's own scratch. */
static int late_write(Store *store, StatementId id, const void *row, const BoundValue *values)
{
        Arena *scratch = store->scratch;
        store->scratch = store->hurry->scratch;
        int r = statement_run(store, id, row, values);
        store->scratch = scratch;
        if (r < 0) /* there is no memory left, and who has asked cannot be told */
                store_leave(store, -EIO);
        return r;
}

static int recent_write(Store *store, RecentCase *slot)
{
        if (!slot->memory || slot->is_written)
                return 0;
        int r = slot->stored == 0 ? late_write(store, STATEMENT_CASE_ADD, &slot->c, NULL)
                                  : late_write(store, STATEMENT_CASE_SAVE, &slot->c,
                                               VALUES(V_INTEGER(slot->c.number), V_INTEGER(slot->stored)));
        slot->stored = slot->c.sequence;
        slot->is_written = true;
        return r;
}

/* The cases that have any keep theirs in rows from now on, and so do all older ones. */
static void deliveries_write(Store *store)
{
        Hurry *h = store->hurry;
        for (size_t i = 0; i < h->case_count; i++)
                for (const Delivery *d = h->deliveries[i]; d; d = d->next)
                        (void)late_write(store, STATEMENT_DELIVERY_ADD, d, NULL);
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
        if (!h->needs_cases[id])
                return;
        for (size_t i = 0; i < h->listed_count; i++) {
                (void)recent_write(store, h->listed[i]);
                h->listed[i]->is_listed = false;
        }
        h->listed_count = 0;
}

/* Each has two, and seldom shares both. */
static uint32_t *newest_of(Hurry *h, Text customer, int which)
{
        return &h->newest[(text_hash(customer) * 0x9e3779b97f4a7c15 >> (which == 0 ? 43 : 22)) % CUSTOMER_SLOTS];
}

int hurry_case_put(Store *store, int32_t sequence_before, const Case *c)
{
        Hurry *h = store->hurry;
        must(c->number > 0 && c->number < UINT32_MAX);
        RecentCase *slot = &h->recent[c->number % RECENT_CASES];
        const bool is_here = slot->memory && slot->c.number == c->number;
        int r = is_here ? 0 : recent_write(store, slot);
        if (r < 0 || (is_here && slot->c.sequence != sequence_before))
                return r;
        if (!slot->memory)
                slot->memory = arena_new(512);
        if (!slot->is_listed)
                h->listed[h->listed_count++] = slot;
        arena_reset(slot->memory);
        *slot = (RecentCase){ slot->memory, case_copy(slot->memory, c), is_here ? slot->stored : sequence_before,
                              .is_listed = true };
        if (sequence_before == 0 && c->customer.data)
                *newest_of(h, c->customer, 0) = *newest_of(h, c->customer, 1) = (uint32_t)c->number;
        while (h->due_capacity <= (size_t)c->number)
                h->due_at = arena_grow(h->memory, h->due_at, h->due_capacity, &h->due_capacity, sizeof(WallTime));
        if (wall_is_set(c->due_at) && h->due_at[c->number].us != c->due_at.us)
                heap_push(&h->due, &(CasePlace){ c->due_at, c->number });
        h->due_at[c->number] = c->due_at;
        return 1;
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

bool hurry_case_get(Store *store, int64_t number, Arena *arena, Case *ret)
{
        const RecentCase *slot = &store->hurry->recent[(uint64_t)number % RECENT_CASES];
        if (!slot->memory || slot->c.number != number)
                return false;
        *ret = case_copy(arena, &slot->c);
        return true;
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

int64_t hurry_newest(Store *store, Text customer)
{
        return MIN_OF(*newest_of(store->hurry, customer, 0), *newest_of(store->hurry, customer, 1));
}

int hurry_cases_due(Store *store, WallTime now, size_t limit, Arena *arena, CasePlace **ret_rows)
{
        Hurry *h = store->hurry;
        CasePlace *rows = NULL, next;
        size_t count = 0, capacity = 0;
        while (count < limit && h->due.count > 0 && heap_next_at(&h->due).us <= now.us) {
                heap_pop(&h->due, &next);
                if (h->due_at[next.number].us != next.at.us || (count > 0 && rows[count - 1].number == next.number))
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
        return id == STATEMENT_FIGURES_SAVE ? 1 : sqlite_driver.change(store, id, marks, ret_number);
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
        for (size_t i = 0; i < RECENT_CASES; i++)
                (void)arena_free(h->recent[i].memory);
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
        h->first_case = 1;
        for (int id = 0; id < STATEMENT_MAX; id++) { /* but for those that are asked only of what has its row */
                h->needs_cases[id] = strstr(statement_texts[id], " cases") && id != STATEMENT_CASE_ADD &&
                                     id != STATEMENT_CASE_SAVE && id != STATEMENT_CASE_LOAD;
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
