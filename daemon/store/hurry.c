/* The store of a rehearsal: its driver, its cases, responses and promoters. */
#include "hurry.h"

#include <errno.h>
#include <stdlib.h>

#include "sqlite.h"

_Static_assert(offsetof(CasePlace, number) == offsetof(HeapKey, number), "they are items of a heap");

/* ---- chains ----------------------------------------------------------------------------------------------------- */

typedef struct HashedChain {
        uint64_t hash; /* 0: the slot is free */
        Chain *head;
} HashedChain;

/* Its own, or the free one that would be. */
static HashedChain *slot_of(const Hurry *h, uint64_t hash)
{
        size_t at = hash >> 32;
        while (h->chains[at &= h->chain_capacity - 1].hash != 0 && h->chains[at].hash != hash)
                at++;
        return &h->chains[at];
}

static void chains_grow(Hurry *h)
{
        HashedChain *old = h->chains;
        const size_t count = h->chain_capacity;
        h->chain_capacity = MAX_OF(4 * count, (size_t)1024);
        h->chains = calloc(h->chain_capacity, sizeof(HashedChain));
        must(h->chains);
        for (size_t i = 0; i < count; i++)
                if (old[i].hash != 0)
                        *slot_of(h, old[i].hash) = old[i];
        free(old);
}

/* Two kinds never have one hash, and nor have two numbers beside the same text. */
Chain **chain_of(Hurry *h, ChainKind kind, Text text, int64_t number)
{
        const uint64_t hash = (16 * (text_hash(text) + (uint64_t)number) + kind + 1) * 0x9e3779b97f4a7c15;
        if (3 * h->chain_count >= 2 * h->chain_capacity)
                chains_grow(h);
        HashedChain *slot = slot_of(h, hash);
        h->chain_count += slot->hash == 0;
        slot->hash = hash;
        return &slot->head;
}

void chain_add(Hurry *h, Chain **head, void *held)
{
        Chain *link = arena_new_of(h->memory, Chain);
        *link = (Chain){ held, *head };
        *head = link;
}

void held_add(Arena *arena, HeldList *list, void *held)
{
        list->items = arena_grow(arena, list->items, list->count, &list->capacity, sizeof(void *));
        list->items[list->count++] = held;
}

OfCase *of_case(Hurry *h, int64_t number)
{
        must(number >= 0 && number < UINT32_MAX);
        while (h->cases.count <= (size_t)number)
                held_add(h->memory, &h->cases, arena_new_of(h->memory, OfCase));
        return h->cases.items[number];
}

/* As a row would, it makes the name of its source known, by which it may be asked for. */
static int added(Store *store, Text source)
{
        int r = number_for_name(store, source, &(int64_t){ 0 });
        return r < 0 ? r : 1;
}

/* ---- cases ------------------------------------------------------------------------------------------------------ */

const Case *hurry_case(const Store *store, int64_t number)
{
        const HeldList *cases = &store->hurry->cases;
        const OfCase *of = (uint64_t)number < cases->count ? cases->items[number] : NULL;
        return of && of->held ? &of->held->c : NULL;
}

static int case_put(Store *store, int64_t sequence_before, const Case *c)
{
        Hurry *h = store->hurry;
        OfCase *of = of_case(h, c->number);
        const HeldCase *old = of->held;
        if ((old ? old->c.sequence : 0) != sequence_before)
                return 0;
        if (!old || old->is_written)
                held_add(h->memory, &h->unwritten_cases, of);
        if (!old && c->customer.data)
                chain_add(h, chain_of(h, CHAIN_CUSTOMER, c->customer, 0), of);
        if (wall_is_set(c->due_at) && (!old || old->c.due_at.us != c->due_at.us))
                heap_push(&h->due, &(CasePlace){ c->due_at, c->number });
        Arena *own = c->state == CASE_CLOSED ? NULL : arena_new(2048), *memory = own ? own : h->memory;
        of->held = arena_new_of(memory, HeldCase);
        *of->held = (HeldCase){ own, case_copy(memory, c), old ? old->stored : 0 };
        if (!old)
                return added(store, c->source);
        (void)arena_free(old->memory);
        return 1;
}

static int cases_due(Store *store, int64_t now, size_t limit, Arena *arena, CasePlace **ret_rows)
{
        Hurry *h = store->hurry;
        CasePlace *rows = NULL, next;
        size_t count = 0, capacity = 0;
        while (count < limit && h->due.count > 0 && heap_next_at(&h->due).us <= now) {
                heap_pop(&h->due, &next);
                if (hurry_case(store, next.number)->due_at.us != next.at.us ||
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

static int next_due(Store *store, Arena *arena, int64_t **ret_rows)
{
        Heap *due = &store->hurry->due;
        while (due->count > 0 && hurry_case(store, heap_next(due).number)->due_at.us != heap_next_at(due).us)
                heap_pop(due, &(CasePlace){ 0 });
        *ret_rows = arena_new_of(arena, int64_t);
        **ret_rows = heap_next_at(due).us;
        return due->count > 0;
}

typedef struct CustomerQuestion {
        Text customer, source; /* absent: any */
        int64_t before, limit;
        bool only_in_touch;
        int64_t since;
} CustomerQuestion;

static int cases_of_customer(Hurry *h, CustomerQuestion q, Arena *arena, Case **ret_rows)
{
        size_t count = 0, capacity = 0, seen = 0;
        *ret_rows = NULL;
        for (const Chain *at = *chain_of(h, CHAIN_CUSTOMER, q.customer, 0); at && (int64_t)count < q.limit;
             at = at->next) {
                const Case *c = &((const OfCase *)at->held)->held->c;
                const WallTime reached_at = case_reached_at(c);
                const bool is_in_touch = (c->state == CASE_OPEN && c->mode == MODE_LIVE) ||
                                         (wall_is_set(reached_at) && reached_at.us > q.since);
                if (!text_equal(c->customer, q.customer) || (q.source.data && !text_equal(c->source, q.source)) ||
                    c->number >= q.before || (q.only_in_touch && (++seen > 256 || !is_in_touch)))
                        continue;
                *ret_rows = arena_grow(arena, *ret_rows, count, &capacity, sizeof(Case));
                (*ret_rows)[count++] = case_copy(arena, c);
        }
        return (int)count;
}

/* ---- responses -------------------------------------------------------------------------------------------------- */

/* source, id: absent for any. */
static const ResponseRow *response_among(const Chain *chain, Text source, Text id)
{
        for (; chain; chain = chain->next) {
                const ResponseRow *held = chain->held;
                if (held->row != 0 && (!id.data || (text_equal(held->id, id) && text_equal(held->source, source))))
                        return held;
        }
        return NULL;
}

static bool place_is_taken(const Chain *chain, const Place *place)
{
        for (; chain; chain = chain->next) {
                const ResponseRow *held = chain->held;
                const Place *its = &held->place;
                if (held->row != 0 && its->offset == place->offset && its->partition == place->partition &&
                    its->log == place->log && text_equal(its->topic, place->topic))
                        return true;
        }
        return false;
}

static int response_add(Store *store, const ResponseRow *row, int64_t *ret_number)
{
        Hurry *h = store->hurry;
        if (response_among(*chain_of(h, CHAIN_RESPONSE_ID, row->id, 0), row->source, row->id))
                return 0;
        Chain **at_place =
                chain_of(h, CHAIN_RESPONSE_PLACE, row->place.topic, row->place.offset * 64 + row->place.partition);
        if (place_is_taken(*at_place, &row->place))
                return 0;
        ResponseRow *held = arena_new_of(h->memory, ResponseRow);
        *held = response_row_copy(h->memory, row);
        held_add(h->memory, &h->responses, held);
        held->row = *ret_number = (int64_t)h->responses.count;
        chain_add(h, at_place, held);
        chain_add(h, chain_of(h, CHAIN_RESPONSE_ID, row->id, 0), held);
        if (held->case_number != 0 && !held->is_withdrawn)
                chain_add(h, &of_case(h, held->case_number)->responses, held);
        if (wall_is_set(held->settles_at))
                heap_push(&h->settling, &(HeapKey){ held->settles_at, held->row });
        return added(store, row->source);
}

static ResponseRow *response_of(const Hurry *h, int64_t number)
{
        ResponseRow *held = (uint64_t)number - 1 < h->responses.count ? h->responses.items[number - 1] : NULL;
        return held && held->row != 0 ? held : NULL;
}

/* Its row goes too, if it has one. */
static int response_remove(Hurry *h, int64_t number)
{
        ResponseRow *held = response_of(h, number);
        if (held)
                held->row = 0;
        return (size_t)number <= h->responses_written ? -ENOTSUP : held != NULL;
}

static int response_find(Store *store, StatementId id, const BoundValue *v, Arena *arena, ResponseRow **ret_rows)
{
        Hurry *h = store->hurry;
        const ResponseRow *held = NULL;
        Text source;
        if (h->responses_are_rows || (id == STATEMENT_RESPONSE_STANDING && v[0].integer == 0))
                return -ENOTSUP;
        if (id == STATEMENT_RESPONSE_STANDING)
                held = response_among(of_case(h, v[0].integer)->responses, TEXT_NONE, TEXT_NONE);
        else if (id == STATEMENT_RESPONSE_FIND && name_of_number(store, v[1].integer, NULL, &source))
                held = response_among(*chain_of(h, CHAIN_RESPONSE_ID, v[0].text, 0), source, v[0].text);
        while (id == STATEMENT_RESPONSE_WAITING && h->settling.count > 0 &&
               !(held = response_of(h, heap_next(&h->settling).number)))
                heap_pop(&h->settling, &(HeapKey){ 0 });
        *ret_rows = arena_new_of(arena, ResponseRow);
        if (held)
                **ret_rows = response_row_copy(arena, held);
        return held != NULL;
}

/* ---- promoters: they have no rows -------------------------------------------------------------------------------- */

static int promoters_age(Hurry *h, Text source, int64_t before)
{
        for (size_t i = 0; i < h->promoters.count; i++) {
                PromoterRow *held = h->promoters.items[i];
                if (held->answer.submitted_at.us < before && text_equal(held->answer.source, source)) {
                        held->customer = TEXT_NONE;
                        h->promoters.items[i--] = h->promoters.items[--h->promoters.count];
                }
        }
        return 0;
}

static Chain **promoter_of(Hurry *h, Text customer)
{
        Chain **at = chain_of(h, CHAIN_PROMOTER, customer, 0);
        while (*at && !text_equal(((const PromoterRow *)(*at)->held)->customer, customer))
                at = &(*at)->next;
        return at;
}

static int promoter_trim(Hurry *h, int64_t kept_from, Text customer)
{
        Chain **at = promoter_of(h, customer);
        if (!*at || ((const PromoterRow *)(*at)->held)->answer.submitted_at.us >= kept_from)
                return 0;
        *at = (*at)->next;
        return 1;
}

static int promoter_add(Store *store, const PromoterRow *row)
{
        Hurry *h = store->hurry;
        Chain **end = promoter_of(h, row->customer);
        if (*end)
                return 0;
        PromoterRow *held = arena_new_of(h->memory, PromoterRow);
        *held = (PromoterRow){ response_row_copy(h->memory, &row->answer), arena_text(h->memory, row->customer) };
        held_add(h->memory, &h->promoters, held);
        chain_add(h, end, held);
        chain_add(h, chain_of(h, CHAIN_PROMOTER_NUMBER, TEXT_NONE, row->answer.row), held);
        return added(store, row->answer.source);
}

/* ---- by heart --------------------------------------------------------------------------------------------------- */

static int change_held(Store *store, StatementId id, const void *row, const BoundValue *values, int64_t *ret_number)
{
        Hurry *h = store->hurry;
        if (h->is_writing)
                return -ENOTSUP;
        if (id == STATEMENT_FIGURES_SAVE || id == STATEMENT_EVENT_ADD)
                return 1;
        if (id == STATEMENT_CASE_ADD || id == STATEMENT_CASE_SAVE || id == STATEMENT_CASE_SAVE_IN_PLACE)
                return case_put(store, id == STATEMENT_CASE_ADD ? 0 : values[1].integer, row);
        if (id == STATEMENT_RESPONSE_ADD && !h->responses_are_rows && *ret_number == 0)
                return response_add(store, row, ret_number);
        if (id == STATEMENT_RESPONSE_REMOVE && !h->responses_are_rows)
                return response_remove(h, values[0].integer);
        if (id == STATEMENT_PROMOTERS_TRIM)
                return promoter_trim(h, values[0].integer, values[1].text);
        if (id == STATEMENT_AGE_PROMOTERS)
                return promoters_age(h, values[0].text, values[1].integer);
        if (id == STATEMENT_PROMOTER_ADD)
                return promoter_add(store, row);
        return outbox_change(h, id, row, values, ret_number);
}

static int of_customer_find(Store *store, StatementId id, const BoundValue *v, Arena *arena, void *ret_rows)
{
        CustomerQuestion q = { v[0].text, .before = INT64_MAX, .limit = 1 };
        if (id == STATEMENT_CUSTOMER_IN_TOUCH)
                q = (CustomerQuestion){ v[0].text, TEXT_NONE, INT64_MAX, v[2].integer, true, v[1].integer };
        else if (id == STATEMENT_CASES_OF_CUSTOMER && !v[1].text.data && !v[2].text.data && !v[4].integer &&
                 !v[5].integer)
                q = (CustomerQuestion){ v[3].text, TEXT_NONE, v[8].integer, v[7].integer };
        else if (id != STATEMENT_CASE_OF_CUSTOMER || !name_of_number(store, v[1].integer, NULL, &q.source))
                return -ENOTSUP;
        return cases_of_customer(store->hurry, q, arena, ret_rows);
}

static int find_held(Store *store, StatementId id, const BoundValue *v, Arena *arena, void *ret_rows)
{
        Hurry *h = store->hurry;
        if (id == STATEMENT_CASES_DUE && v[0].integer == 0)
                return cases_due(store, v[2].integer, (size_t)v[3].integer, arena, ret_rows);
        if (id == STATEMENT_CASE_NEXT_DUE && v[0].integer == 0)
                return next_due(store, arena, ret_rows);
        if (id == STATEMENT_CUSTOMER_IN_TOUCH || id == STATEMENT_CASES_OF_CUSTOMER || id == STATEMENT_CASE_OF_CUSTOMER)
                return of_customer_find(store, id, v, arena, ret_rows);
        if (id == STATEMENT_RESPONSE_STANDING || id == STATEMENT_RESPONSE_FIND || id == STATEMENT_RESPONSE_WAITING)
                return response_find(store, id, v, arena, ret_rows);
        if (id != STATEMENT_PROMOTER_LOAD)
                return outbox_find(h, id, v, arena, ret_rows);
        const Chain *promoter = *chain_of(h, CHAIN_PROMOTER_NUMBER, TEXT_NONE, v[0].integer);
        *(void **)ret_rows = promoter ? promoter->held : NULL;
        return promoter && ((const PromoterRow *)promoter->held)->customer.data;
}

/* ---- writing behind --------------------------------------------------------------------------------------------- */

static void late_write(Store *store, StatementId id, const void *row, const BoundValue *values)
{
        if (statement_run(store, id, row, values) < 0) /* there is no memory left, and who has asked cannot be told */
                store_leave(store, -EIO);
}

static void cases_write(Store *store, HeldList *unwritten)
{
        for (size_t i = 0; i < unwritten->count; i++) {
                HeldCase *held = ((OfCase *)unwritten->items[i])->held;
                if (held->stored == 0)
                        late_write(store, STATEMENT_CASE_ADD, &held->c, NULL);
                else
                        late_write(store, STATEMENT_CASE_SAVE, &held->c,
                                   VALUES(V_INTEGER(held->c.number), V_INTEGER(held->stored)));
                held->stored = held->c.sequence;
                held->is_written = true;
        }
        unwritten->count = 0;
}

static void deliveries_write(Store *store, HeldList *unwritten)
{
        for (size_t i = 0; i < unwritten->count; i++) {
                HeldDelivery *held = unwritten->items[i];
                if (held->stored == DELIVERY_STATE_MAX)
                        late_write(store, STATEMENT_DELIVERY_ADD, &held->d, NULL);
                else
                        late_write(store, STATEMENT_DELIVERY_SAVE, &held->d,
                                   VALUES(V_INTEGER(held->d.row), V_INTEGER(held->stored)));
                held->stored = held->d.state;
                held->is_written = true;
        }
        unwritten->count = 0;
}

/* The marks of the statement that waits for this are in the store's own scratch. */
static void rows_bring_up(Store *store, StatementId id)
{
        Hurry *h = store->hurry;
        if (h->is_writing)
                return;
        Arena *scratch = store->scratch;
        store->scratch = h->scratch;
        h->is_writing = true;
        if (h->needs_cases[id])
                cases_write(store, &h->unwritten_cases);
        while (h->needs_responses[id] && h->responses_written < h->responses.count)
                if (response_of(h, (int64_t)++h->responses_written))
                        late_write(store, STATEMENT_RESPONSE_ADD, h->responses.items[h->responses_written - 1], NULL);
        if (h->needs_deliveries[id])
                deliveries_write(store, &h->unwritten_deliveries);
        h->is_writing = false;
        store->scratch = scratch;
}

/* ---- the driver ------------------------------------------------------------------------------------------------- */

static int change(Store *store, StatementId id, const BoundValue *marks, int64_t *ret_number)
{
        Hurry *h = store->hurry;
        rows_bring_up(store, id);
        int r = sqlite_driver.change(store, id, marks, ret_number);
        h->responses_are_rows |= r > 0 && h->needs_responses[id] && !h->is_writing && id != STATEMENT_RESPONSE_REMOVE;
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
        for (size_t i = 0; i < h->cases.count; i++) {
                const OfCase *of = h->cases.items[i];
                (void)arena_free(of->held ? of->held->memory : NULL);
        }
        free(h->chains);
        (void)arena_free(h->memory);
        (void)arena_free(h->scratch);
        free(h);
}

int store_hurry(Store *store)
{
        int64_t cases = 0, deliveries = 0;
        must(*store_path(store) == 0 && number_find(store, STATEMENT_CASE_LAST, NULL, 0, &cases) >= 0 && cases == 0);
        must(store_delivery_last(store, &deliveries) >= 0 && deliveries == 0);
        Hurry *h = store->hurry = calloc(1, sizeof(*h));
        must(h);
        h->memory = arena_new(1 << 16);
        h->scratch = arena_new(1 << 14);
        h->due = heap_of(CasePlace, h->memory);
        h->settling = heap_of(HeapKey, h->memory);
        for (int id = 0; id < STATEMENT_MAX; id++) {
                h->needs_cases[id] = strstr(statement_texts[id], " cases");
                h->needs_responses[id] = strstr(statement_texts[id], " response");
                h->needs_deliveries[id] = strstr(statement_texts[id], " delivery");
        }
        h->driver = sqlite_driver;
        h->driver.begin = h->driver.commit = transaction_go_on;
        h->driver.rollback = transaction_stay;
        h->driver.change = change;
        h->driver.ask = ask;
        h->driver.change_held = change_held;
        h->driver.find_held = find_held;
        h->driver.close = hurry_close;
        store->driver = &h->driver;
        (void)sqlite3_db_config(store->db, SQLITE_DBCONFIG_DEFENSIVE, 0, NULL);
        int code = sqlite3_exec(
                store->db, "PRAGMA journal_mode = OFF; PRAGMA cell_size_check = OFF; PRAGMA secure_delete = OFF; BEGIN",
                NULL, NULL, NULL);
        return code == SQLITE_OK ? 0 : store_failed(store, code);
}
